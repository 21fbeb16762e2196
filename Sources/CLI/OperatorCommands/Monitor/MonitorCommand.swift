import API
import ArgumentParser
import Chain
import CommandSupport
import Foundation
import Terminal
import UnixSignals

/// `althing monitor`: how a node is, on the whole screen, until somebody ends it.
package struct MonitorCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "monitor",
        abstract: "Show a live terminal dashboard for a node.",
        discussion: """
            Press q to quit. The dashboard keeps running while the node is down. If the output is \
            not a terminal, it prints one line per update.

            Examples:
              althing monitor
              althing monitor --node http://10.0.0.2:7070 --from alice
            """)

    @Option(name: .customLong("from"), help: "The account whose governance votes to track.")
    var voter: String?

    @Option(help: "The refresh interval, like 1s.")
    var every = "1s"

    @OptionGroup var options: ClientOptions

    package init() {}

    /// What the view reacts to.
    private enum Event: Sendable {
        case facts(MonitorFacts)
        case keys([UInt8])
        case signal(UnixSignal)
    }

    package func run() async throws {
        let pause = try DurationHint.parse(every, "--every")
        guard pause >= 100 else {
            throw CommandError("duration.invalid", "--every must be at least 100ms", exit: .usage)
        }
        if try options.client().isChecked {
            Console.note("not verified: anything on the dashboard")
        }
        let client = try Client(base: options.address(), patience: 10)
        let voter = try voter ?? Profile.read(home: options.home).from
        var source = MonitorSource(client, voter: voter, home: options.home)
        guard options.output.output == nil, FullScreen.isThere else {
            while true {
                await source.refresh()
                Console.write(line(of: source.facts))
                try await Task.sleep(for: .milliseconds(Int64(pause)))
            }
        }
        let (events, sink) = AsyncStream<Event>.makeStream()
        let keys = MonitorCommand.readKeys { sink.yield(.keys($0)) }
        defer { keys.cancel() }
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [source] in
                var source = source
                while !Task.isCancelled {
                    await source.refresh()
                    sink.yield(.facts(source.facts))
                    try? await Task.sleep(for: .milliseconds(Int64(pause)))
                }
            }
            group.addTask {
                let signals = await UnixSignalsSequence(
                    trapping: .sigint, .sigterm, .sighup, .sigquit, .sigwinch, .sigcont)
                for await signal in signals { sink.yield(.signal(signal)) }
            }
            await MonitorCommand.show(events, first: source.facts)
            group.cancelAll()
        }
    }

    // MARK: The screen

    private static func show(_ events: AsyncStream<Event>, first: MonitorFacts) async {
        var screen = FullScreen()
        var facts = first
        screen.take()
        defer { screen.giveBack() }
        for await event in events {
            switch event {
            case .facts(let new): facts = new
            case .keys(let keys):
                for key in keys {
                    switch key {
                    // q, Ctrl-C, Ctrl-D, Ctrl-\.
                    case UInt8(ascii: "q"), UInt8(ascii: "Q"), 3, 4, 28: return
                    case 26:
                        // Ctrl-Z: the shell gets its terminal, and wakes the program up later.
                        screen.giveBack()
                        kill(0, SIGSTOP)
                        screen.take()
                    default: screen.forget()
                    }
                }
            case .signal(.sigwinch): break
            case .signal(.sigcont): screen.forget()
            case .signal: return
            }
            let size = FullScreen.size
            screen.draw(MonitorView(facts: facts, now: .now).rows(on: size), on: size)
        }
    }

    private static func readKeys(
        _ handle: @escaping @Sendable ([UInt8]) -> Void
    ) -> any DispatchSourceRead {
        let source = DispatchSource.makeReadSource(fileDescriptor: STDIN_FILENO)
        source.setEventHandler {
            var keys = [UInt8](repeating: 0, count: 64)
            let count = read(STDIN_FILENO, &keys, keys.count)
            // The end of the terminal is one of the program, too.
            handle(count > 0 ? Array(keys.prefix(count)) : [4])
            if count <= 0 { source.cancel() }
        }
        source.activate()
        return source
    }

    // MARK: Lines

    private func line(of facts: MonitorFacts) -> String {
        let attention = Attention.list(facts, now: .now)
        let status = facts.status
        guard options.output.output != .json else {
            return JSON.object([
                "time": .string(TimeJSON(.now).text), "answers": .bool(facts.silentSince == nil),
                "height": status.map { .number($0.height.value) },
                "view": status.map { .number($0.view.value) },
                "peers": status.map { .number($0.peers.value) },
                "finalityMs": facts.finality.map { .number($0) },
                "attention": .array(
                    attention.map {
                        .object([
                            "message": .string($0.message), "advice": $0.advice.map { .string($0) },
                        ])
                    }),
            ]).compact
        }
        let figures = status.map {
            "height \($0.height)  view \($0.view)  peers \($0.peers.value)  "
        }
        let words =
            attention.isEmpty ? "healthy" : attention.map(\.message).joined(separator: " ")
        return "\(TimeJSON(.now).text)  \(figures ?? "")\(words)"
    }
}
