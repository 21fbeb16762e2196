import API
import ArgumentParser
import Chain
import Foundation
import GenesisTool
import Terminal
import Texts

extension DevnetCommand {
    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "ps",
            abstract: """
                Show the validators and compare their progress with the expected behaviour.
                """,
            discussion: """
                The exit code is 70 if a check fails.

                Example:
                  althing devnet ps
                """)

        @OptionGroup var options: DevnetOptions

        func run() async throws {
            let devnet = try options.devnet()
            let watch = try await devnet.alone { try await DevnetWatch(devnet) }
            options.output.show(json(devnet, watch), id: devnet.path) {
                [
                    .table(
                        TextTable(
                            ["node", "state", "height", "peers", "api"],
                            rows: watch.seen.map { row($0, watch) })), .gap,
                ] + facts(devnet, watch)
            }
            try watch.check()
        }

        private func row(_ one: DevnetWatch.Seen, _ watch: DevnetWatch) -> [String] {
            [
                "\(one.node.number)", state(one, watch), one.status.map { "\($0.height)" } ?? "-",
                one.status.map { "\($0.peers.value)" } ?? "-", one.node.api,
            ]
        }

        private func state(_ one: DevnetWatch.Seen, _ watch: DevnetWatch) -> String {
            guard let process = one.process else {
                return watch.record.lost.contains(one.node.number)
                    ? "exited unexpectedly" : "stopped"
            }
            return process.isPaused ? "paused" : one.status == nil ? "starting" : "running"
        }

        private func facts(_ devnet: Devnet, _ watch: DevnetWatch) -> [Line] {
            var facts = [Line.field("home", devnet.path)]
            let ahead = watch.clockOffset
            facts.append(
                .field(
                    "time",
                    TimeText.print(watch.record.stopped?.moved(byMilliseconds: ahead) ?? watch.time)
                        + (watch.record.stopped == nil ? "" : ", frozen")
                        + (ahead.magnitude < 1_000
                            ? ""
                            : ", \(DurationText.print(ahead.magnitude / 1_000 * 1_000)) "
                                + (ahead > 0 ? "ahead" : "behind"))))
            if !watch.delays.isEmpty {
                let delays = watch.delays.sorted { $0.key < $1.key }.map {
                    "\($0.key) by \(DurationText.print(UInt64($0.value)))"
                }
                facts.append(.field("delayed", delays.joined(separator: ", ")))
            }
            for node in watch.record.lost where node <= devnet.nodes.count {
                facts.append(
                    .field("lost", "\(node): " + printable(devnet.nodes[node - 1].lastWords)))
            }
            facts.append(.field("expected", watch.outlook.text))
            if let agreed = watch.agreed {
                facts.append(
                    .field(
                        "agreed",
                        "on all blocks up to \(agreed.height), with state root \(agreed.stateRoot)")
                )
            }
            return facts
        }

        private func json(_ devnet: Devnet, _ watch: DevnetWatch) -> JSON {
            .object([
                "home": .string(devnet.path), "time": .string(TimeText.print(watch.time)),
                "clockOffsetMs": .string("\(watch.clockOffset)"),
                "expected": .string(watch.outlook.text),
                "quorum": .array(watch.outlook.quorum.map { .number($0) }),
                "agreedHeight": watch.agreed.map { .number($0.height.value) } ?? .null,
                "stateRoot": watch.agreed.map { .string("\($0.stateRoot)") } ?? .null,
                "violations": .array(watch.violations.map(JSON.string)),
                "nodes": .array(
                    watch.seen.map { one in
                        .object([
                            "number": .number(one.node.number), "state": .string(state(one, watch)),
                            "pid": one.process.map { .number($0.id) } ?? .null,
                            "height": one.status.map { .number($0.height.value) } ?? .null,
                            "api": .string(one.node.api), "home": .string(one.node.home.path),
                            "log": .string(one.node.log),
                        ])
                    }),
            ])
        }
    }

    struct Environment: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "env",
            abstract: "Print shell commands that select this devnet.",
            discussion: "Example:\n  eval \"$(althing devnet env)\"")

        @OptionGroup var options: DevnetOptions

        func run() throws {
            let devnet = try options.devnet()
            Console.write("export ALTHING_HOME=" + Shell.quoted(devnet.path))
            Console.write("export ALTHING_NODE=" + Shell.quoted(devnet.nodes[0].api))
        }
    }

    struct Logs: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "logs",
            abstract: "Show the validators' recent logs in chronological order.",
            discussion: """
                Examples:
                  althing devnet logs
                  althing devnet logs 2 -f
                """)

        @Argument(help: "Validator numbers (default: all).")
        var nodes: [String] = []

        @Flag(name: .shortAndLong, help: "Follow the logs until interrupted.")
        var follow = false

        @Option(help: "The number of lines per validator.")
        var lines = 20

        @OptionGroup var options: DevnetOptions

        func run() async throws {
            let devnet = try options.devnet()
            let count = devnet.nodes.count
            let numbers = nodes.isEmpty ? Array(1...count) : try DevnetFault.nodes(nodes, count)
            var files = numbers.map { ($0, LogFile(devnet.nodes[$0 - 1].log)) }
            var most = max(0, lines)
            repeat {
                var new: [(number: Int, line: String)] = []
                for index in files.indices {
                    new += files[index].1.newLines().suffix(most).map { (files[index].0, $0) }
                }
                // A line begins with its time; those without one follow the line before them.
                var time = ""
                let timed = new.map { item in
                    if item.line.first?.isNumber == true { time = String(item.line.prefix(24)) }
                    return (time: time, text: "\(item.number) | \(item.line)")
                }
                for (_, line) in timed.enumerated().sorted(by: {
                    ($0.element.time, $0.offset) < ($1.element.time, $1.offset)
                }) {
                    Console.write(line.text)
                }
                guard follow else { return }
                most = .max
                Console.checkReader()
                try await Task.sleep(for: .milliseconds(200))
            } while true
        }
    }
}
