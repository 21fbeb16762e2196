import API
import ArgumentParser
import Chain
import CommandSupport
import GenesisTool
import Terminal

/// Edits a public profile. Fields that are not given keep their values.
struct ProfileEdits: ParsableArguments {
    @Option(help: "The display name, at most 64 bytes.")
    var name: String?

    @Option(help: "A statement of at most 1,024 bytes.")
    var statement: String?

    @Option(help: "A file with the statement; - is standard input.")
    var statementFile: String?

    @Option(help: "An https URL.")
    var link: String?

    var isEmpty: Bool { [name, statement, statementFile, link].allSatisfy { $0 == nil } }

    func validate() throws {
        guard statement == nil || statementFile == nil else {
            throw ValidationError("pass --statement or --statement-file, not both")
        }
    }

    func applied(to old: PublicProfileJSON) throws -> PublicProfile {
        let text = try statementFile.map { try GivenText.read(fileOrInput: $0).trimmingInvisible }
        let profile = PublicProfile(
            name: name ?? old.name, statement: text ?? statement ?? old.statement,
            link: link ?? old.link)
        try profile.check()
        return profile
    }
}

struct DescriptionOptions: ParsableArguments {
    @OptionGroup var edits: ProfileEdits

    @Flag(help: "Remove the whole profile.")
    var remove = false

    func validate() throws {
        guard remove == edits.isEmpty else {
            throw ValidationError("pass --name, --statement or --link, or else --remove")
        }
    }

    func applied(to old: PublicProfileJSON) throws -> PublicProfile {
        remove ? PublicProfile() : try edits.applied(to: old)
    }
}

extension AccountCommand {
    struct Describe: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "describe",
            abstract: "Publish your profile: a name, a delegate statement and a link.",
            discussion: """
                Profiles are public, and stay in the chain's history after removal.

                Example:
                  althing account describe --name "Docs team" --link https://example.org \\
                    --from bob
                """)

        @OptionGroup var description: DescriptionOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let sender = try builder.address(of: builder.onlySender(orElse: "account.one_account"))
            let old = try await builder.client.get(Routes.profile, sender).value
            let profile = try description.applied(to: old)
            try await builder.send(
                [.community(.setProfile(profile))],
                summary: profile.isEmpty ? "remove your profile" : "publish your profile",
                effects: profile.lines)
        }
    }
}

extension ProposeCommand {
    struct Describe: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "describe", abstract: "Change the community's name, statement or link.",
            discussion: "Example:\n  althing gov propose describe --name Harbour --from alice")

        @OptionGroup var description: DescriptionOptions
        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let old = try await proposer.builder.client.get(Routes.community).value
            try await proposer.submit(
                [.community(.describe(description.applied(to: old)))],
                title: "Update the community's profile")
        }
    }
}

extension PublicProfile {
    var lines: [Line] {
        (name.isEmpty ? [] : [.field("name", "\(printable(name)) (self-declared)")])
            + [.quote(statement)] + (link.isEmpty ? [] : [.field("link", printable(link))])
    }
}
