import ArgumentParser
import Foundation
import KeyTool
import Terminal

/// `althing devnet`: a whole network on this machine, to try things on.
package struct DevnetCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "devnet", abstract: "Run a local test network and inject faults.",
        discussion: """
            Each validator is a separate process. While the devnet is running, commands use it \
            unless you specify a home or a node.

            Example:
              althing devnet up
            """,
        groupedSubcommands: [
            CommandGroup(
                name: "Everyday",
                subcommands: [
                    Up.self, Status.self, Environment.self, Logs.self, Faucet.self, Warp.self,
                    Save.self, Restore.self, Down.self,
                ]),
            CommandGroup(
                name: "Fault testing",
                subcommands: [
                    Kill.self, Start.self, Pause.self, Resume.self, Partition.self, Delay.self,
                    Heal.self, Run.self, Guard.self,
                ]),
        ])

    package init() {}
}

/// Which devnet a command is about.
struct DevnetOptions: ParsableArguments {
    @Option(
        help: """
            The devnet's directory (default: $ALTHING_HOME if it is a devnet, then the last devnet \
            started, then ~/.althing/devnet).
            """)
    var home: String?

    @OptionGroup var output: OutputOptions

    var path: String {
        DevnetOptions.path(home) ?? DevnetLinks().all.first(where: DevnetDirectory.exists)
            ?? DevnetOptions.usual
    }

    func devnet() throws -> Devnet { try Devnet(path) }

    /// Where a devnet is that nobody gave a place.
    static var usual: String { Home.expanded("~/.althing/devnet") }

    /// The folder that the flag names, or the environment if that is a devnet's.
    static func path(_ home: String?) -> String? {
        if let home, !home.isEmpty {
            return URL(fileURLWithPath: Home.expanded(home)).standardizedFileURL.path
        }
        let named = ProcessInfo.processInfo.environment["ALTHING_HOME"].map { Home.expanded($0) }
        return named.flatMap { DevnetDirectory.exists($0) ? $0 : nil }
    }
}
