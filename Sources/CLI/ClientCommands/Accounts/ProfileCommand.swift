import ArgumentParser
import CommandSupport
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// `althing profile`: what commands take from a home when their flags do not say it.
package struct ProfileCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "profile", abstract: "Show and set your default node and signing key.",
        discussion: """
            The profile is client.toml in your Althing home directory:

              node = "http://127.0.0.1:7070"
              from = "alice"

            --node, --from and ALTHING_NODE override it. It also stores the chain's address prefix \
            if that is not alth.
            """,
        subcommands: [Show.self, SetValues.self])

    package init() {}

    struct Show: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show the current defaults.",
            discussion: "Example:\n  althing profile show")

        @OptionGroup var options: ClientOptions

        func run() throws {
            let node = try options.address().withoutPassword
            let from = try Profile.read(home: options.home).from
            let prefix = ChainPrefix.of(home: Home.path(options.home))
            let json = JSON.object([
                "home": .string(Home.path(options.home)), "node": .string(node),
                "from": from.map { .string($0) } ?? .null, "prefix": .string(prefix),
            ])
            options.output.show(json, id: node) {
                [
                    Line.field("home", Home.path(options.home)),
                    .field("node", node),
                    .field("from", from ?? "each command names it"), .field("prefix", prefix),
                ]
            }
        }
    }

    struct SetValues: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set", abstract: "Change the defaults.",
            discussion: """
                Examples:
                  althing profile set --from alice
                  althing profile set --node http://127.0.0.1:7070
                """)

        @Option(help: "The node's API, like http://127.0.0.1:7070; an empty value clears it.")
        var node: String?

        @Option(help: "The signing key's name; an empty value clears it.")
        var from: String?

        @Option(
            help: "The address prefix (default: from the node); an empty value clears it.")
        var prefix: String?

        @Option(help: "The keystore directory (default: $ALTHING_HOME or ~/.althing/default).")
        var home: String?

        @Flag(name: .shortAndLong, help: "Print nothing.")
        var quiet = false

        func validate() throws {
            guard node != nil || from != nil || prefix != nil else {
                throw ValidationError("pass --node, --from or --prefix")
            }
        }

        func run() async throws {
            // If this fails, so does the write, which reports it.
            try? DurableFile.createDirectory(Home.path(home))
            let lock = FileLock.editing(Profile.file(home: home))
            defer { lock.release() }
            var profile = try Profile.read(home: home)
            if let node {
                let client =
                    node.isEmpty
                    ? nil : try Client(base: node, patience: 5, pinnedIn: Home.path(home))
                profile.node = client?.base
                profile.prefix = await chainPrefix(client)
            }
            if let prefix { profile.prefix = try checked(prefix) }
            if let from {
                // A group is as good as a key.
                if !from.isEmpty, !from.hasPrefix("@") {
                    _ = try Keystore.open(home: home)
                        .account(
                            from, prefix: profile.prefix ?? ChainPrefix.of(home: Home.path(home)))
                }
                profile.from = from.isEmpty ? nil : from
            }
            try write(profile)
            if !quiet { report(profile) }
        }

        private func report(_ profile: Profile) {
            var lines = [Line.success("saved your defaults")]
            if node != nil { lines.append(.field("node", profile.node?.withoutPassword ?? "none")) }
            if from != nil { lines.append(.field("from", profile.from ?? "none")) }
            if prefix != nil { lines.append(.field("prefix", profile.prefix ?? "none")) }
            Console.note(lines)
        }

        /// nil if no node proves it.
        private func chainPrefix(_ client: Client?) async -> String? {
            guard let client, let chain = try? await ChainInfo(client) else { return nil }
            return try? checked(chain.prefix)
        }

        /// nil for none.
        private func checked(_ prefix: String) throws -> String? {
            guard !prefix.isEmpty else { return nil }
            guard prefix.wholeMatch(of: /[a-z]{1,16}/) != nil else {
                throw CommandError(
                    "profile.prefix", "`\(printable(prefix))` is not a valid address prefix",
                    hint: "use 1 to 16 letters from a to z", exit: .usage)
            }
            return prefix
        }

        private func write(_ profile: Profile) throws {
            let file = Profile.file(home: home)
            let before = (try? GivenText.read(file: file)) ?? ""
            try profile.written(into: before).save(as: file, access: HomeEntry.profile.access)
        }
    }
}
