import API
import ArgumentParser
import Chain
import CommandSupport
import KeyTool
import Terminal
import Texts

extension GovernanceCommand {
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List proposals, newest first.",
            discussion: "Example:\n  althing gov list --status voting")

        @Option(
            help: "draft, nominations, deposit, voting, queued, executed, expired, rejected …")
        var status: String?

        @Option(help: "The maximum number of results.")
        var limit = 50

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let list = try await proposals(client)
            let view = ProposalView(
                chain, await options.names(in: list.map(\.value.proposer), client, chain))
            options.output.show(
                list: list, id: { "\($0.id)" },
                header: ["id", "title", "status", "track", "submitted", "proposer"]
            ) { proposal in
                [
                    "\(proposal.id)", printable(proposal.title),
                    view.line(proposal.value, isFixed: true), printable(proposal.track),
                    proposal.submittedAtMs.map { String($0.minuteText.prefix(10)) } ?? "",
                    view.names.short(proposal.proposer.text),
                ]
            }
        }

        private func proposals(_ client: Client) async throws -> [Answered<ProposalJSON>] {
            guard status == "nominations" else {
                let query = status.map { [("status", $0)] } ?? []
                return try await client.list(Routes.proposals, query: query, limit: limit)
            }
            let drafts = try await client.list(
                Routes.proposals, query: [("status", "draft")], limit: 10_000)
            return Array(drafts.filter { $0.election != nil }.prefix(max(limit, 0)))
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show a proposal, its tally and what it needs to pass.",
            discussion: "Example:\n  althing gov show 1 --account alice")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Option(
            name: [.long, .customLong("from")],
            help: "Show this account's voting power (default: all keys in the keystore).")
        var account: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let answer = try await ProposalView.present(id, client)
            let proposal = answer.value
            var view = try await ProposalView(chain, home: options.home).knowing(proposal, client)
            let weights = try await OwnWeights(proposal, account, client, chain, home: options.home)
            let isTable = options.format == .table
            let depositors =
                proposal.isOver && isTable
                ? try await client.list(Routes.deposits, id, limit: 100).map(\.value) : nil
            view.names = await view.names.adding(in: depositors ?? [], client, chain)
            let outage = isTable ? try await OutageText.line(proposal, client, chain) : nil
            let earliest = isTable ? try await EarliestVote(client, chain, for: proposal) : .none
            let documents = try await DocumentList(proposal, client)
            options.output.show(documents.adding(to: answer.json), id: String(id)) {
                var lines = view.lines(
                    proposal, depositors: depositors, voters: weights.voters,
                    documents: documents.lines, earliest)
                if let outage, let result = lines.lastIndex(where: { $0.hasPrefix("result") }) {
                    lines.insert("          \(outage)", at: result + 1)
                }
                return lines + weights.lines
            }
        }
    }

    struct Watch: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "watch",
            abstract: "Follow a proposal until it ends; the exit code is 0 if it was executed.",
            discussion: "Example:\n  althing gov watch 1")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Option(help: "Stop at this status, such as voting or queued.")
        var until: String?

        @Option(help: "Stop after this time with exit code 4, like 5m.")
        var timeout: String?

        @OptionGroup var options: ClientOptions

        func validate() throws {
            let names = ProposalStatus.allCases.map(\.name)
            guard let until, !names.contains(until) else { return }
            let near = didYouMean(until, in: names).map { ": " + $0 } ?? ""
            throw ValidationError("--until `\(until)` is not a proposal status\(near)")
        }

        func run() async throws {
            let (client, chain) = try await options.connect()
            let view = ProposalView(chain, home: options.home)
            let clock = ContinuousClock()
            let deadline = try timeout.map { text in
                clock.now
                    + .milliseconds(
                        Int64(
                            clamping: try DurationHint.parse(
                                text, "--timeout", code: "timeout.invalid")))
            }
            var shown: ProposalJSON?
            while true {
                let answer = try await client.get(Routes.proposal, id)
                let proposal = answer.value
                let status = printable(proposal.status)
                if view.isNews(proposal, since: shown) {
                    shown = proposal
                    options.output.show(answer, id: status) { [view.progress(proposal)] }
                }
                if status == until { return }
                if proposal.isOver {
                    if options.format == .table, !options.quiet {
                        try await view.knowing(proposal, client).outcome(proposal)
                            .forEach(Console.write)
                    }
                    guard proposal.status == .executed else {
                        throw CommandError(
                            "gov.\(status)",
                            "proposal \(id) \(Watch.end(status))"
                                + (view.why(proposal).map { ": \($0)" } ?? ""))
                    }
                    return
                }
                if let deadline, clock.now >= deadline {
                    throw CommandError(
                        "gov.timeout",
                        "timed out waiting for proposal \(id): " + Watch.state(status),
                        exit: .timedOut)
                }
                Console.checkReader()
                try await Task.sleep(for: .milliseconds(500))
            }
        }

        private static func state(_ status: String) -> String {
            ProposalStatus(name: status)?.standing ?? status
        }

        /// What became of a proposal that was not executed.
        private static func end(_ status: String) -> String {
            ["expired", "failed"].contains(status) ? "has \(status)" : "was \(status)"
        }
    }
}

/// The weight of one's own accounts in a vote, and how it was used.
struct OwnWeights {
    /// So many keys of the keystore are asked for.
    private static let accountsMax = 16

    let lines: [String]
    /// The key to suggest for a vote: the strongest, preferring one that has not voted, or the
    /// validators if only they have power. Nil if only another account was looked at.
    let voters: [String]?

    /// - Parameter account: the only one to look at; all keys if it is nil.
    init(
        _ proposal: ProposalJSON, _ account: String? = nil, _ client: Client, _ chain: ChainInfo,
        home: String?
    ) async throws {
        // Without its ballots everybody would seem not to have voted.
        guard !proposal.isReceipt else {
            (lines, voters) = ([], nil)
            return
        }
        let keystore = try Keystore.open(home: home)
        let all = (try? keystore.accountNames()) ?? []
        var names = NameBook(chain, home: home)
        var lines: [String] = []
        var voters: [(name: String, weight: WeightJSON)] = []
        for name in account.map({ [$0] }) ?? Array(all.prefix(OwnWeights.accountsMax)) {
            let address = chain.text(try chain.address(name, home: home))
            let weight = try await client.get(Routes.weight, proposal.id, address).value
            let others = ["representative", "candidate"].flatMap(JSON(sent: weight).values(named:))
            names = await names.adding(in: others.compactMap(\.text), client, chain)
            let text = RepresentationText(chain: chain, names: names)
            lines += text.lines(weight, as: name, labels: proposal.labels)
            if weight.power > .zero, all.contains(name) { voters.append((name, weight)) }
        }
        let heading =
            proposal.totalPower == nil
            ? "provisional: stake that is still warming up when voting opens will not count"
            : "and how it was used"
        self.lines = lines.isEmpty ? [] : ["", "weight    " + heading] + lines
        let group = "@validators"
        let groups = voters.count > 1 ? try await KeyGroups(client, chain) : .unknown
        let isGroup =
            voters.count > 1
            && (try? groups.names(of: group, in: keystore)) == voters.map(\.name)
        let isForeign = account.map { !all.contains($0) } ?? false
        let pending = voters.filter { $0.weight.ballot == nil }
        let strongest = (pending.isEmpty ? voters : pending).max {
            $0.weight.power < $1.weight.power
        }
        self.voters = isForeign ? nil : isGroup ? [group] : strongest.map { [$0.name] } ?? []
    }
}
