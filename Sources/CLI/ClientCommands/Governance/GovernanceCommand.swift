import API
import AlthingClient
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Ledger
import Terminal
import Texts

/// `althing gov`: what holders decide, and how it stands.
package struct GovernanceCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "gov", abstract: "DAO governance: propose, vote and follow proposals.",
        groupedSubcommands: [
            CommandGroup(
                name: "Voter",
                subcommands: [
                    List.self, Show.self, Fetch.self, Diff.self, Comments.self, Comment.self,
                    Vote.self, Votes.self, Watch.self, Petition.self,
                ]),
            CommandGroup(
                name: "Proposer",
                subcommands: [
                    QueryCommand.Parameters.self, Kinds.self, Simulate.self, ProposeCommand.self,
                    Attach.self, AddDeposit.self, Cancel.self, Execute.self, Claim.self,
                ]),
            CommandGroup(
                name: "Delegation and election",
                subcommands: [Delegates.self, RepresentCommand.self, Stand.self]),
        ])

    package static var proposalOptions: any ParsableArguments.Type { ProposeCommand.Options.self }

    package init() {}

    struct AddDeposit: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "deposit", abstract: "Add to a proposal's deposit.",
            discussion: """
                Examples:
                  althing gov deposit 1 50alt --from bob
                  althing gov deposit 1 --from bob      # all that is missing
                """)

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Argument(help: "An amount like 50alt (default: the remaining deposit).")
        var amount: String?

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let proposal = try await builder.client.get(Routes.proposal, id).value
            let missing = proposal.deposit.missing
            let amount = try amount.map { try builder.chain.amount($0, "the amount") } ?? missing
            let text = builder.chain.text(amount)
            let opening = try await EarliestVote(builder.client, builder.chain, for: proposal)
                .opening(of: proposal)
            let next =
                opening.map { "\(WhenText.print(opening: $0.time)): \($0.reason)" }
                ?? (proposal.status == .draft
                    ? "after the \(proposal.election == nil ? "discussion" : "nominations")"
                    : "if a voting slot is free")
            try await builder.send(
                [.addDeposit(proposal: ProposalID(id), amount: amount)],
                summary: "add \(text) to the deposit of proposal \(id)",
                effects: [
                    .field(
                        "at risk", "a fifth if the vote ends without a quorum, all if it is vetoed")
                ]
                    + (amount == missing ? [Line.field("next", "its vote opens \(next)")] : []))
        }
    }

    struct Vote: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "vote",
            abstract: "Vote on a proposal, or change your vote.",
            discussion: """
                Examples:
                  althing gov vote 1 yes --from alice
                  althing gov vote 1 yes=60%,no=40% --from bob --reason "good, but late"
                  althing gov vote 1 yes --from @validators
                  althing gov vote 2 --rank oak,raven,none --from bob
                  althing gov vote 2 --rank raven,none,rest --from carol
                  althing gov vote 7 --for bob=60%,carol=40% --from dave
                """)

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Argument(help: "yes, no, abstain, veto, or a split: yes=60%,no=40%.")
        var choice: String?

        @Option(
            help: """
                Rank all options, best first, like b,a=c,none. You reject those after `none`. \
                `rest` stands for all that you do not name, and #2 for the second.
                """)
        var rank: String?

        @Option(
            name: .customLong("for"),
            help: """
                For an election: candidates by number, address or contact, like 1,3,bob for equal \
                shares or 1=60%,3=40%.
                """)
        var candidates: String?

        @Option(help: "A public reason, at most 280 characters.")
        var reason = ""

        @Flag(help: "Vote yes even if the node lacks attached documents.")
        var unread = false

        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard [choice, rank, candidates].count(where: { $0 != nil }) == 1 else {
                throw ValidationError(
                    "pass either a <choice> such as yes or no, or --rank, or --for; "
                        + "quote a ranking that has spaces")
            }
            // As the ledger counts them: a flag is two.
            let length = reason.unicodeScalars.count
            guard length <= 280, reason.utf8.count <= BallotCast.reasonBytesMax else {
                throw ValidationError(
                    "--reason is limited to 280 characters, but has \(length)")
            }
        }

        func run() async throws {
            let weights = try await parsedChoice()
            let builder = try await TransactionBuilder(options)
            let proposal = try await builder.client.get(Routes.proposal, id).value
            let ballot =
                try weights.map { try plain($0, on: proposal) }
                ?? candidates.map { try allocated($0, on: proposal, builder) }
                ?? ranked(on: proposal)
            if ballot.supports, !unread, !options.dryRun, proposal.status == .voting {
                try await DocumentList(proposal, builder.client).confirmYes()
            }
            let view = try await ProposalView(builder.chain, home: options.client.home)
                .knowing(proposal, builder.client)
            var actions = view.restructuringLines(proposal)
            actions += ProposalView.excerpt(of: proposal.body ?? "") + view.actionLines(proposal)
            actions += view.sideEffectLines(proposal) + view.oversightLines(proposal)
            let results = try await builder.send(
                [ballot.action],
                summary: "vote \(ballot.text) on proposal \(id): \(printable(proposal.title))",
                effects: try await actions + ballot.lines
                    + effects(of: ballot.action, on: proposal, view, builder),
                excuse: { results in try await excuse(results, builder.client) })
            guard options.client.showsNames, !results.isEmpty else { return }
            let watch = NextCommand.text(["gov", "watch", "\(id)"])
            options.note([.sentence("to follow the vote: " + watch).hint])
        }

        /// In an election, an unknown choice is probably a candidate.
        private func parsedChoice() async throws -> BallotWeights? {
            do {
                return try choice.map(BallotText.parse)
            } catch let error as CommandError {
                let proposal = try? await options.client.client().find(Routes.proposal, id)
                guard proposal?.election != nil else { throw error }
                throw CommandError(
                    error.code, "proposal \(id) is an election", hint: Self.electionHint,
                    exit: error.exit)
            }
        }

        private static let electionHint =
            "choose candidates with --for, or vote no, abstain or veto with all your power"

        private typealias Prepared = (action: Action, supports: Bool, text: String, lines: [Line])

        private func plain(_ weights: BallotWeights, on proposal: ProposalJSON) throws -> Prepared {
            guard proposal.options == nil || max(weights.abstain, weights.veto) == 10_000 else {
                throw CommandError(
                    "gov.ranking_required",
                    "proposal \(id) is a ranked vote between "
                        + printable(proposal.labels.joined(separator: ", ")),
                    hint: "order the options with --rank; `--rank none,rest` rejects them all",
                    exit: .refused)
            }
            if proposal.election != nil, max(weights.no, weights.abstain, weights.veto) < 10_000 {
                throw CommandError(
                    Rejection.committee(.allocationRequired(proposal.id)).code,
                    "proposal \(id) is an election", hint: Self.electionHint, exit: .refused)
            }
            return (.vote(weights, on: proposal, reason: reason), weights.yes > 0, choice ?? "", [])
        }

        private func ranked(on proposal: ProposalJSON) throws -> Prepared {
            guard proposal.options != nil else {
                throw CommandError(
                    "gov.not_ranked", "proposal \(id) has no options to rank",
                    hint: proposal.election == nil
                        ? "vote yes, no, abstain or veto" : Self.electionHint, exit: .refused)
            }
            let text = RankingText(labels: proposal.labels)
            let ranking = try text.parse(rank ?? "")
            return (
                .rank(ranking, on: proposal, reason: reason), ranking.summary.yes > 0,
                printable(ranking.text(labels: proposal.labels)), text.lines(ranking)
            )
        }

        private func allocated(
            _ text: String, on proposal: ProposalJSON, _ builder: TransactionBuilder
        ) throws -> Prepared {
            let election = try proposal.requireElection()
            guard proposal.status == .voting, let seats = election.seats else {
                throw CommandError(
                    "gov.not_voting", "election \(id) is not open for voting",
                    hint: "its status: " + ProposalView(builder.chain, builder.names).line(proposal)
                )
            }
            let accounts = try election.candidates.map { try builder.chain.address($0.account) }
            let shares = try AllocationText(
                candidates: accounts, seats: Int(seats), account: builder.address(named:)
            ).parse(text)
            // Hashed here, so that a node cannot renumber or hide candidates.
            let hash = CandidateList(accounts.map { Nominee($0, deposit: .zero) }).hash
            let cast = AllocationCast(
                proposal: ProposalID(id), contentHash: proposal.contentHash, candidatesHash: hash,
                shares: shares, reason: reason)
            let summary = "for \(shares.count) of \(accounts.count) candidates"
            return (.committee(.castAllocation(cast)), true, summary, [])
        }

        /// A vote that ends as soon as it passes may be decided before all of a group have voted.
        private func excuse(
            _ results: [TransactionJSON], _ client: Client
        ) async throws -> (TransactionJSON) -> String? {
            guard GroupVote.mayBeDecided(results) else { return { _ in nil } }
            let proposal = try await client.get(Routes.proposal, id).value
            var times: Set<Timestamp> = []
            for height in GroupVote.heights(results) {
                times.insert(
                    try await client.unverified(Routes.block, height).unmarked(.advice).timeMs)
            }
            let isDecided = GroupVote.isDecided(proposal, byBlocksAt: times)
            return { GroupVote.excuse($0, isDecided: isDecided) }
        }

        /// Each sender's power, the representatives it overrides, and its effect on an election.
        private func effects(
            of ballot: Action, on proposal: ProposalJSON, _ view: ProposalView,
            _ builder: TransactionBuilder
        ) async throws -> [Line] {
            let (chain, names, isGroup) = (builder.chain, builder.names, builder.senders.count > 1)
            var (lines, voters) = ([Line](), [WeightJSON]())
            for sender in builder.senders {
                let weight = try await builder.client.get(
                    Routes.weight, id, try builder.address(of: sender)
                ).value
                voters.append(weight)
                if isGroup {
                    let power = chain.text(weight.cappedPower ?? weight.power)
                    lines.append(.more("\(sender) votes with \(power)").verbose)
                }
                let text = RepresentationText(chain: chain, names: names)
                var notes = text.exclusions(weight)
                if let earlier = weight.ballot {
                    notes.append("replaces your ballot: \(text.answer(earlier, proposal.labels))")
                }
                for part in weight.lent where weight.ballot == nil && part.power > .zero {
                    notes.append(
                        "overrides \(chain.text(part.power)) delegated to "
                            + names.short(part.representative.text))
                }
                lines += notes.map { .more(isGroup ? "\(sender): \($0)" : $0) }
            }
            let power = chain.text(voters.map { $0.cappedPower ?? $0.power }.clampedSum)
            lines.insert(.field("power", power + (isGroup ? " in total" : "")), at: 0)
            var shares: [VoteShareJSON] = []
            if case .committee(.castAllocation(_, _, _, let own, _)) = ActionJSON(
                ballot, chain.description)
            {
                shares = own
            }
            return lines + view.ballotLines(shares, by: voters, on: proposal)
        }
    }

    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel", abstract: "Withdraw your proposal.",
            discussion: "Example:\n  althing gov cancel 1 --from alice")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            try await builder.send(
                [.cancelProposal(ProposalID(id))], summary: "cancel proposal \(id)",
                details: { Self.losses(in: $0.events, builder.chain) })
        }

        /// The ledger takes the proposer's own deposit first.
        private static func losses(in events: [EventJSON], _ chain: ChainInfo) -> [Line] {
            var lines: [Line] = []
            for case .depositForfeited(_, let amount) in events {
                let owner = lines.isEmpty ? "your deposit" : "others' deposits"
                lines.append(.field("lost", "\(chain.text(amount)) of \(owner), to the treasury"))
            }
            for case .depositDestroyed(_, let amount) in events {
                lines.append(.field("burned", "\(chain.text(amount)) of others' deposits"))
            }
            return lines.isEmpty ? [Line.field("refund", "all deposits, with `gov claim`")] : lines
        }
    }

    struct Claim: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "claim",
            abstract: "Reclaim your deposit after a proposal or election has ended.",
            discussion: "Example:\n  althing gov claim 1 --from alice")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            do {
                try await claim(builder)
            } catch let error as CommandError where error.code == "gov.nothing_to_claim" {
                let hint = (try? await reason(builder)) ?? error.hint
                throw CommandError(error.code, error.message, hint: hint, exit: error.exit)
            }
        }

        private func reason(_ builder: TransactionBuilder) async throws -> String {
            let proposal = try await builder.client.get(Routes.proposal, id).value
            guard proposal.isOver else {
                return "it has not ended yet; to wait for that: "
                    + NextCommand.text(["gov", "watch", "\(id)"])
            }
            let left = try await builder.client.list(Routes.deposits, id, limit: 100).map(\.value)
            let next = NextText(view: ProposalView(builder.chain, builder.names))
            return next.refund(proposal, left).first ?? "its deposit has been refunded"
        }

        private func claim(_ builder: TransactionBuilder) async throws {
            try await builder.send(
                [.claimDeposit(ProposalID(id))], summary: "claim the deposit of proposal \(id)",
                details: { simulation in
                    let held = builder.chain.text(ModuleAccounts.deposits)
                    let proposal = try? await builder.client.find(Routes.proposal, id)
                    let penalized = proposal?.penalizedCandidates ?? []
                    return simulation.events.compactMap { event in
                        if case .transferred(let from, let to, _, let amount) = event,
                            from.text == held
                        {
                            return .field(
                                "refund",
                                "\(builder.chain.text(amount)) for your candidacy"
                                    + (penalized.contains(to) ? ", after forfeiting a fifth" : ""))
                        }
                        guard case .depositClaimed(_, _, let amount) = event else { return nil }
                        return .field("refund", builder.chain.text(amount))
                    }
                })
        }
    }
}

/// The ballots of a command that votes with several accounts, as the chain answers.
enum GroupVote {
    private static let tooLate = "gov.not_voting"

    /// Whether some came too late and others did not.
    static func mayBeDecided(_ results: [TransactionJSON]) -> Bool {
        results.contains { $0.code == tooLate } && !heights(results).isEmpty
    }

    /// Where those are that count.
    static func heights(_ results: [TransactionJSON]) -> [Height] {
        Set(results.filter { $0.status == "ok" }.compactMap(\.height)).sorted()
    }

    /// Whether the vote ended with one of these blocks since it passed there: its end is then the
    /// very time of the block.
    static func isDecided(_ proposal: ProposalJSON, byBlocksAt times: Set<Timestamp>) -> Bool {
        proposal.rules.endsEarly == true && proposal.endsAtMs.map { times.contains($0) } ?? false
    }

    static func excuse(_ result: TransactionJSON, isDecided: Bool) -> String? {
        guard isDecided, result.code == tooLate else { return nil }
        return "\(printable(result.sender)): ballot not counted: the vote was already decided. "
            + "The fee was charged"
    }
}

/// What a ballot says as people write it.
enum BallotText {
    private static let options = ["yes", "no", "abstain", "veto"]

    static func parse(_ text: String) throws -> BallotWeights {
        var points: [String: UInt16] = [:]
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        // A comma parts the answers, so that it cannot stand within a number.
        guard !text.contains(/=\d+,\d/) else {
            throw invalid(
                "`\(printable(text))` contains a decimal comma",
                hint: "use a decimal point, as in yes=60.5%,no=39.5%")
        }
        for part in parts {
            let pair = part.split(separator: "=", omittingEmptySubsequences: false)
                .map(String.init)
            guard pair.count <= 2, let option = pair.first, options.contains(option) else {
                throw invalid(
                    "`\(part)` is not a vote option: use yes, no, abstain or veto",
                    hint: didYouMean(pair.first ?? "", in: options)
                        ?? "for a ranked proposal, use --rank; for an election, --for")
            }
            guard points[option] == nil else { throw invalid("`\(option)` appears twice") }
            points[option] = pair.count == 1 ? 10_000 : try basisPoints(pair[1])
        }
        let weights = BallotWeights(
            yes: points["yes"] ?? 0, no: points["no"] ?? 0, abstain: points["abstain"] ?? 0,
            veto: points["veto"] ?? 0)
        guard weights.isComplete else {
            throw invalid("the weights in `\(text)` do not sum to 100%")
        }
        return weights
    }

    private static func basisPoints(_ text: String) throws -> UInt16 {
        guard let ratio = try? RatioText.parse(text) else {
            throw invalid(
                "`\(text)` is not a valid vote weight",
                hint: UInt(text).map { "write \($0)%" } ?? "use a weight such as 60% or 3/5")
        }
        let (points, rest) = (UInt64(ratio.numerator) * 10_000)
            .quotientAndRemainder(dividingBy: UInt64(ratio.denominator))
        guard rest == 0, points <= 10_000 else {
            throw invalid("`\(text)` must be a multiple of 0.01%, up to 100%")
        }
        return UInt16(points)
    }

    private static func invalid(_ message: String, hint: String? = nil) -> CommandError {
        CommandError("vote.invalid", message, hint: hint, exit: .usage)
    }
}
