import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

/// `althing events`: what happened in finalized blocks.
package struct EventsCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "events", abstract: "Follow chain events.", subcommands: [Tail.self])

    package init() {}

    struct Tail: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "tail",
            abstract: "Stream the events of finalized blocks until interrupted.",
            discussion: """
                Each line has a cursor. Pass it to --since to resume without a gap.

                Example:
                  althing events tail --since 120.0
                """)

        @Option(help: "Start after this cursor (default: now).")
        var since: String?

        @Option(help: "Stop after this many events.")
        var limit: Int?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            var cursor: String
            if let since {
                cursor = since
            } else {
                cursor =
                    "\(try await client.unverified(Routes.status).marked.height.advanced(by: 1)).0"
            }
            var left = limit ?? .max
            while left > 0 {
                let page = try await client.unverified(
                    Routes.events, query: [("since", cursor), ("limit", String(min(left, 100)))]
                ).marked
                let names =
                    page.items.isEmpty ? nil : await options.names(in: page.items, client, chain)
                let text = ActionText(chain: chain, names: names)
                for event in page.each(\.items) {
                    switch options.format {
                    case .json: Console.write(event.json.compact)
                    case .table:
                        Console.write("\(event.cursor.text)  \(text.fields(of: event.value))")
                    }
                }
                left -= page.items.count
                // How far the page looked, also through blocks without events.
                cursor = page.cursor.text
                if page.items.isEmpty && page.next == nil {
                    Console.checkReader()
                    try await Task.sleep(for: .milliseconds(250))
                }
            }
        }
    }
}
