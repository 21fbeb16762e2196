import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal

/// `althing gov represent`: who votes with one's stake while one does not.
struct RepresentCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "represent",
        abstract: "Delegate your voting power to representatives, by topic.",
        discussion: """
            Your own vote overrides your representative's. Representatives cannot delegate your \
            power further. The topics are default, treasury, protocol and people.
            """,
        subcommands: [Add.self, Remove.self, List.self])

    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add",
            abstract: "Add representatives, keeping the existing ones.",
            discussion: """
                Examples:
                  althing gov represent add bob=60% carol=40% --topic treasury --from alice
                  althing gov represent add bob=100% --from alice
                """)

        @Argument(help: "Shares like bob=60%, by address or key name.")
        var parts: [String]

        @OptionGroup var topics: TopicOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await RepresentDesk(options)
            let added = try parts.map { try desk.representative($0) }
            try await desk.change(topics.groups, summary: "delegate votes to representatives") {
                list in
                var list = list
                for new in added {
                    if let index = list.firstIndex(where: { $0.account == new.account }) {
                        list[index] = new
                    } else {
                        list.append(new)
                    }
                }
                return list
            }
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove", abstract: "Revoke vote delegations.",
            discussion: """
                Examples:
                  althing gov represent remove bob --topic treasury --from alice
                  althing gov represent remove all --from alice
                """)

        @Argument(help: "An address, the name of a key, or all.")
        var names: [String]

        @OptionGroup var topics: TopicOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await RepresentDesk(options)
            let all = names == ["all"]
            let removed = try all ? [] : names.map { try desk.builder.address(named: $0) }
            let known = topics.groups.flatMap { desk.lists[$0] ?? [] }.map(\.account)
            if let missing = removed.first(where: { !known.contains($0) }) {
                throw CommandError(
                    "gov.not_a_representative",
                    "\(desk.name(missing)) does not represent this account",
                    hint: "`\(desk.listCommand)` lists the representatives", exit: .notFound)
            }
            try await desk.change(topics.groups, summary: "remove representatives") { list in
                all ? [] : list.filter { !removed.contains($0.account) }
            }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "Show the voting power that an account has delegated and received.",
            discussion: "Example:\n  althing gov represent list alice")

        @Argument(help: "An address, or the name of a key.")
        var account: String

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let address = chain.text(try chain.address(account, home: options.home))
            let answer = try await client.get(Routes.representatives, address)
            let names = await options.names(in: answer.value, client, chain)
            options.output.show(answer, id: address) {
                RepresentationText(chain: chain, names: names).lines(answer.value)
            }
        }
    }
}

struct TopicOptions: ParsableArguments {
    @Option(help: "default, treasury, protocol or people (default: all topics).")
    var topic: [String] = []

    var groups: [TopicGroup] {
        topic.isEmpty
            ? TopicGroup.allCases : TopicGroup.allCases.filter { topic.contains($0.name) }
    }

    func validate() throws {
        let names = TopicGroup.allCases.map(\.name)
        for name in topic where !names.contains(name) {
            let near = didYouMean(name, in: names).map { ": " + $0 } ?? ""
            throw ValidationError(
                "--topic `\(name)` is not one of \(names.joined(separator: ", "))\(near)")
        }
    }
}

/// What the commands that change representatives share.
struct RepresentDesk {
    let builder: TransactionBuilder
    /// Who is named now.
    let lists: [TopicGroup: [Representative]]

    init(_ options: WriteOptions) async throws {
        builder = try await TransactionBuilder(options)
        let sender = try builder.onlySender(orElse: "gov.one_account")
        lists = try await builder.client.representatives(
            of: builder.account(of: sender), builder.chain)
    }

    /// Shows how it is now.
    var listCommand: String {
        NextCommand.text(["gov", "represent", "list", (try? account()) ?? "NAME"])
    }

    /// A self-governed committee's name resolves only for `--as`.
    private func account() throws -> String {
        let actor = try builder.options.actor()
        return builder.options.committee == nil ? actor : try builder.address(of: actor)
    }

    func name(_ address: Address) -> String {
        builder.names.long(builder.chain.text(address))
    }

    /// `bob=60%`.
    func representative(_ text: String) throws -> Representative {
        let pair = text.split(separator: "=", omittingEmptySubsequences: false).map(String.init)
        guard pair.count == 2 else {
            throw CommandError(
                "represent.invalid", "`\(text)` is not ACCOUNT=PERCENT",
                hint: "for example, bob=60%", exit: .usage)
        }
        return Representative(
            account: try builder.address(named: pair[0]),
            weight: try PercentText.basisPoints(pair[1], "the share of \(pair[0])"))
    }

    /// Sends one action for each topic whose list changes; what the chain would refuse it refuses
    /// in the dry run, before anything is signed.
    func change(
        _ groups: [TopicGroup], summary: String,
        _ edit: ([Representative]) -> [Representative]
    ) async throws {
        var actions: [Action] = []
        var effects: [Line] = []
        for group in groups {
            let old = lists[group] ?? []
            let new = edit(old)
            guard new != old else { continue }
            actions.append(
                .representation(RepresentationAction(group: group, representatives: new)))
            effects.append(line(group, new))
        }
        guard !actions.isEmpty else {
            throw CommandError(
                "gov.nothing_changes", "this would not change your representatives",
                hint: "`\(listCommand)` lists them", exit: .refused)
        }
        let topics =
            groups.count == TopicGroup.allCases.count ? "all topics" : "the selected topics"
        try await builder.send(
            actions, summary: "\(summary) for \(topics)",
            effects: effects + RepresentDesk.effects)
    }

    /// `treasury  bob 60 %, carol 40 %; the rest stays with you`.
    private func line(_ group: TopicGroup, _ list: [Representative]) -> Line {
        guard !list.isEmpty else {
            return .field(group.name, "nobody: you keep all your voting power")
        }
        let parts = list.map {
            name($0.account) + " " + PercentText.print(basisPoints: $0.weight)
        }
        let sum = list.reduce(0) { $0 + UInt64($1.weight) }
        let rest =
            sum < 10_000
            ? "; \(PercentText.print(basisPoints: 10_000 - sum)) stays with you" : ""
        return .field(group.name, parts.joined(separator: ", ") + rest)
    }

    /// What follows for any representative.
    static let effects = [
        Line.field(
            "applies to", "proposals whose snapshot is taken later; open votes are not affected"),
        .field(
            "to override", "vote yourself at any time; your ballot replaces theirs for your stake"),
        .field("limit", "representatives cannot delegate your votes further"),
        .field(
            "your stake",
            "stays yours, with its rewards and risks; only voting power is delegated"),
    ]
}
