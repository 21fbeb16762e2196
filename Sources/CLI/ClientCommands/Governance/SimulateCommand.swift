import API
import ArgumentParser
import Chain
import CommandSupport
import KeyTool
import Terminal

extension GovernanceCommand {
    /// Two commands in one, by what its first word is: a proposal's number, or a kind and what
    /// `gov propose` takes.
    struct Simulate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "simulate",
            abstract: "Show what a submitted proposal would do if it were executed now.",
            discussion: """
                To try a new proposal, add --dry-run to `gov propose`.

                Example:
                  althing gov simulate 1
                """)

        @Argument(
            parsing: .captureForPassthrough,
            help: ArgumentHelp("The proposal's number.", valueName: "id"))
        var words: [String] = []

        func run() async throws {
            guard let first = words.first, !["-h", "--help", "help"].contains(first) else {
                throw CleanExit.helpRequest(Simulate.self)
            }
            if UInt64(first) != nil {
                try await Present.parse(words).run()
                return
            }
            var command = try ProposeCommand.parseAsRoot(
                Simulate.draft(words, sender: defaultSender))
            guard var command = command as? any AsyncParsableCommand else {
                try command.run()
                return
            }
            try await command.run()
        }

        /// What `gov propose` would be given: a file has no kind of its own, and a proposal needs
        /// somebody whose deposit it would be.
        static func draft(
            _ words: [String], sender: () throws -> String
        ) rethrows -> [String] {
            let kind = words.first?.hasPrefix("--") == true ? ["custom"] : []
            let from = words.contains { $0 == "--from" || $0.hasPrefix("--from=") }
            return kind + words.filter { $0 != "--dry-run" } + ["--dry-run"]
                + (from ? [] : ["--from", try sender()])
        }

        private func defaultSender() throws -> String {
            let home = words.firstIndex(of: "--home").flatMap { index in
                words.indices.contains(index + 1) ? words[index + 1] : nil
            }
            let names = try Keystore.open(home: home).accountNames()
            guard let name = try Profile.read(home: home).from ?? names.first else {
                throw CommandError(
                    "keys.none", "no key is available to act as the proposer",
                    hint: "pass --from, or create a key: "
                        + NextCommand.text(["keys", "new", "NAME"], isOfHome: true),
                    exit: .notFound)
            }
            return name
        }

        /// `gov simulate ID`.
        struct Present: AsyncParsableCommand {
            static let configuration = CommandConfiguration(
                commandName: "simulate",
                abstract: "Show what a proposal would do if it were executed now.",
                discussion: "Example:\n  althing gov simulate 1")

            @Argument(help: "The proposal's number.")
            var id: UInt64

            @OptionGroup var options: ClientOptions

            func run() async throws {
                let (client, chain) = try await options.connect()
                var proposal = try await client.get(Routes.proposal, id).value
                guard proposal.optionDryRunCount == nil else {
                    return try await showOptions(client, chain)
                }
                let run = try await client.get(Routes.dryRun, id, query: [("now", "1")])
                proposal.dryRun = run.value
                let view = try await ProposalView(chain, home: options.home)
                    .knowing(proposal, client)
                options.output.show(run, id: run.ok ? "ok" : "failing") {
                    let when =
                        proposal.status == .executed
                        ? "was executed in block \(run.height)"
                        : "in block \(run.height), if it passed today"
                    return [Line.title("proposal \(id): \(printable(proposal.title)): \(when)")]
                        + view.actionLines(proposal)
                        + view.dryRunLines(of: proposal, isPresent: true)
                        + (proposal.isPoll
                            ? [Line.field("nothing", "a poll has no effects")] : [])
                }
                try check(run.value, view)
            }

            private func showOptions(_ client: Client, _ chain: ChainInfo) async throws {
                let answer = try await ProposalView.present(id, client, triesBids: true)
                let (proposal, runs) = (answer.value, answer.optionDryRuns ?? [])
                let view = try await ProposalView(chain, home: options.home).knowing(
                    proposal, client)
                // Once the vote has closed, only the winner's failure matters.
                let winner = proposal.status == .voting ? nil : proposal.winner
                let bids = proposal.status == .voting ? nil : proposal.winners
                let open =
                    winner.flatMap { proposal.alone(Int($0)).dryRun }.map { [$0] }
                    ?? bids?.compactMap { runs.dropFirst(Int($0)).first } ?? runs
                options.output.show(
                    JSON.object(["optionDryRuns": answer.json["optionDryRuns"]]),
                    id: open.allSatisfy(\.ok) ? "ok" : "failing"
                ) {
                    [Line.title("proposal \(id): \(printable(proposal.title))")]
                        + view.actionLines(proposal)
                }
                for run in open { try check(run, view) }
            }

            private func check(_ run: DryRunJSON, _ view: ProposalView) throws {
                let failures = [
                    (run.error, "the proposal would stay queued for retries, and eventually fail"),
                    (run.falseGuard, "it would expire"),
                ]
                for case (let reason?, let hint) in failures {
                    throw CommandError(
                        printable(reason.code), view.names.relabel(printable(reason.message)),
                        hint: hint)
                }
            }
        }
    }

    struct Kinds: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "kinds",
            abstract: "List the proposal types with their fields, topics and tracks.",
            discussion: """
                Files for `gov propose custom --file` use these types and fields.

                Examples:
                  althing gov kinds
                  althing gov kinds stream
                """)

        @Argument(help: "A single proposal type (default: all).")
        var kind: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let client = try options.client()
            let kinds = try await client.get(Routes.kinds).each(\.items)
            guard let kind else {
                options.output.show(
                    list: kinds, id: { printable($0.kind) },
                    header: ["kind", "topic", "track", "fields", "description"]
                ) { item in
                    [
                        printable(item.kind), printable(item.group),
                        item.track.map { printable($0) } ?? "depends on the action",
                        Kinds.fields(of: item.value).filter { !$0.name.hasPrefix("-") }.map(\.name)
                            .joined(separator: " "),
                        printable(item.summary),
                    ]
                }
                return
            }
            guard let found = kinds.first(where: { [$0.kind, $0.action].contains(kind) }) else {
                let names = kinds.map(\.kind)
                throw CommandError(
                    "proposal.kind", "unknown kind `\(kind)`",
                    hint: didYouMean(kind, in: names) ?? names.joined(separator: ", "),
                    exit: .usage)
            }
            options.output.show(found, id: kind) {
                [
                    Line.field(
                        "kind",
                        "\(printable(found.kind)) "
                            + "{\"type\": \"\(printable(found.action))\", …}"),
                    .field("does", printable(found.summary)),
                    .field("topic", printable(found.group)),
                    .field(
                        "track",
                        "\(found.track.map { printable($0) } ?? printable(found.trackRule))"),
                ] + Kinds.fields(of: found.value).map { .cells("field", [$0.name, $0.text]) }
            }
        }

        /// The fields as a file has them; those of a list's items start with a dash.
        static func fields(of kind: KindJSON) -> [(name: String, text: String)] {
            kind.action == "stream" ? DraftReader.streamFields : lines(kind.fields, indent: "")
        }

        /// In a file the unit of an amount names the asset.
        private static func lines(
            _ fields: [FieldJSON], indent: String
        ) -> [(name: String, text: String)] {
            fields.filter { $0.type != .asset && !$0.name.isEmpty }.flatMap { field in
                let choices = field.choices?.map(printable).joined(separator: " | ")
                let text =
                    field.type.rawValue + (field.type == .amount ? " with unit" : "")
                    + (field.required ? "" : ", optional")
                    + ": \(printable(field.description))" + (choices.map { " (\($0))" } ?? "")
                return [(indent + printable(field.name), text)]
                    + lines(field.fields ?? [], indent: indent + "- ")
            }
        }
    }
}

extension ProposalView {
    /// A proposal with what it would do now in place of what it would have done when the chain last
    /// tried it.
    ///
    /// - Parameter triesBids: whether to spend a request on each bid of a funding round.
    static func present(_ id: UInt64, _ client: Client, triesBids: Bool = false) async throws
        -> Answered<ProposalJSON>
    {
        let proposal = try await client.get(Routes.proposal, id)
        guard case .object(let members) = proposal.json, !proposal.isOver,
            triesBids || !proposal.value.isRound
        else { return proposal }
        let queries =
            proposal.value.optionDryRunCount.map { (0..<$0).map { [("option", String($0))] } } ?? [
                []
            ]
        var runs: [JSON] = []
        for query in queries {
            guard let run = try? await client.get(Routes.dryRun, id, query: [("now", "1")] + query)
            else {
                Console.note("warning: no current dry run is available; effects may be out of date")
                return proposal
            }
            runs.append(run.json)
        }
        let (name, now) =
            proposal.value.optionDryRunCount == nil
            ? ("dryRun", runs[0]) : ("optionDryRuns", .array(runs))
        return try Answered(.object(members.map { $0.name == name ? .init(name, now) : $0 }))
    }
}
