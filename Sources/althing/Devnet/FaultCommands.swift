import ArgumentParser
import Chain
import Foundation
import Terminal
import Texts

extension DevnetCommand {
    struct Kill: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "kill", abstract: "End validators as a power cut does.",
            discussion: "Example:\n  althing devnet kill 2")

        @Argument(help: "Their numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Start: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "start", abstract: "Start validators again that were killed.",
            discussion: "Example:\n  althing devnet start 2")

        @Argument(help: "Their numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Pause: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "pause",
            abstract: "Stop validators in the middle of what they do, as a machine that sleeps.",
            discussion: "Example:\n  althing devnet pause 3")

        @Argument(help: "Their numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Resume: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume", abstract: "Let paused validators go on.",
            discussion: "Example:\n  althing devnet resume 3")

        @Argument(help: "Their numbers, or all.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Partition: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "partition",
            abstract: "Cut the network: validators of different groups do not hear each other.",
            discussion: """
                Validators that are named in no group are in one more.

                Examples:
                  althing devnet partition 1,2
                  althing devnet partition '1 | 2 | 3,4'
                """)

        @Argument(help: "Groups of validators, like 1,2 3,4.") var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Heal: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "heal", abstract: "End partitions and delays.",
            discussion: "Example:\n  althing devnet heal")

        var words: [String] { [] }
        @OptionGroup var options: DevnetOptions
    }

    struct Delay: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "delay",
            abstract: "Make all messages take longer, or those from and to some validators.",
            discussion: """
                Examples:
                  althing devnet delay 200ms
                  althing devnet delay 1s 4
                """)

        @Argument(help: "How much longer, and the validators; all if none is named.")
        var words: [String]
        @OptionGroup var options: DevnetOptions
    }

    struct Warp: DevnetFaultCommand {
        static let configuration = CommandConfiguration(
            commandName: "warp",
            abstract: "Move the time of the chain and of all validators forward.",
            discussion: "Example:\n  althing devnet warp 7d")

        @Argument(help: "By how much, like 7d.") var words: [String]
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
        Console.note(outlook.text)
        try watch.check()
        let height = outlook.quorum.isEmpty ? nil : try await devnet.awaitBlock(on: outlook.quorum)
        let json = JSON.object([
            "expected": .string(outlook.text),
            "quorum": .array(outlook.quorum.map { .number($0) }),
            "height": height.map { .number($0.value) } ?? .null,
            "time": .string(TimeText.print(watch.time)),
        ])
        options.output.show(json, id: height.map { "\($0)" } ?? "") {
            height.map { ["block \($0) has come since, at \(TimeText.print(watch.time))"] } ?? []
        }
    }
}
