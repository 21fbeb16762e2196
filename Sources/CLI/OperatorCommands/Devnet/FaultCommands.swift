import ArgumentParser
import Chain
import Foundation
import Terminal
import Texts

extension DevnetCommand {
    struct Kill: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "kill", abstract: "Kill validators without a clean shutdown.",
            discussion: "Example:\n  althing devnet kill 2")

        @Argument(help: "Validator numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Start: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "start", abstract: "Restart killed validators.",
            discussion: "Example:\n  althing devnet start 2")

        @Argument(help: "Validator numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Pause: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "pause",
            abstract: "Suspend validator processes.",
            discussion: "Example:\n  althing devnet pause 3")

        @Argument(help: "Validator numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Resume: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume", abstract: "Resume suspended validators.",
            discussion: "Example:\n  althing devnet resume 3")

        @Argument(help: "Validator numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Partition: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "partition",
            abstract: "Partition the network into isolated groups of validators.",
            discussion: """
                Unlisted validators form one more group.

                Examples:
                  althing devnet partition 1,2
                  althing devnet partition '1 | 2 | 3,4'
                """)

        @Argument(help: "Groups of validators, like 1,2 3,4.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Heal: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "heal", abstract: "Remove all partitions and delays.",
            discussion: "Example:\n  althing devnet heal")

        var words: [String] { [] }
        @OptionGroup var options: DevnetOptions
    }

    struct Delay: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "delay",
            abstract: "Add network latency for all or some validators.",
            discussion: """
                Examples:
                  althing devnet delay 200ms
                  althing devnet delay 1s 4
                """)

        @Argument(help: "The added latency, followed by validator numbers (default: all).")
        var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Warp: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "warp",
            abstract: "Advance the clocks of the chain and all validators.",
            discussion: "Example:\n  althing devnet warp 7d")

        @Argument(help: "The duration, like 7d.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }
}

/// A command that does something to the validators and says what theory expects of it.
protocol DevnetFaultCommand: AsyncParsableCommand {
    /// What stands behind the command's name.
    var words: [String] { get }
    var options: DevnetOptions { get }
}

extension DevnetFaultCommand {
    func run() async throws {
        let devnet = try options.devnet()
        let fault = try DevnetFault(Self._commandName, words, of: devnet.nodes.count)
        let watch = try await devnet.alone {
            // What was wrong before is no consequence of this.
            _ = try await DevnetWatch(devnet)
            try await devnet.perform(fault)
            return try await DevnetWatch(devnet)
        }
        let outlook = watch.outlook
        if case .warp(let milliseconds) = fault, outlook.quorum.isEmpty {
            // No block shows the new time yet.
            let rest = devnet.processes().isEmpty ? devnet.startHint : outlook.text
            Console.note("advanced the clocks by \(DurationText.print(milliseconds)); \(rest)")
        } else {
            Console.note(outlook.text)
        }
        try watch.check()
        let height = outlook.quorum.isEmpty ? nil : try await devnet.awaitBlock(on: outlook.quorum)
        let json = JSON.object([
            "expected": .string(outlook.text),
            "quorum": .array(outlook.quorum.map { .number($0) }),
            "height": height.map { .number($0.value) } ?? .null,
            "time": .string(TimeText.print(watch.time)),
        ])
        options.output.show(json, id: height.map { "\($0)" } ?? "") {
            height.map {
                [.sentence("the chain reached block \($0) at \(TimeText.print(watch.time))")]
            } ?? []
        }
    }
}
