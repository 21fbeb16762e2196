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

extension GovernanceCommand {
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
                  althing gov vote 7 --for bob,carol --from dave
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
                All candidates, bids or options that you accept, by number or name: 1,3,bob.
                """)
        var candidates: [String] = []

        @Option(help: "A public reason, at most 280 characters.")
        var reason = ""

        @Flag(help: "Vote yes even if the node lacks attached documents.")
        var unread = false

        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard [choice, rank, candidates.first].count(where: { $0 != nil }) == 1 else {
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
                ?? (rank == nil ? approving(on: proposal, builder) : ranked(on: proposal))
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

        /// In an approval vote, an unknown choice is probably an option.
        private func parsedChoice() async throws -> BallotWeights? {
            do {
                return try choice.map(BallotText.parse)
            } catch let error as CommandError {
                let proposal = try? await options.client.client().find(Routes.proposal, id)
                guard let proposal, proposal.takesList else { throw error }
                throw listRequired(proposal, code: error.code, exit: error.exit)
            }
        }

        private static let listHint =
            "name all that you accept with --for, or vote no or abstain with all your power"

        private func listRequired(_ proposal: ProposalJSON, code: String, exit: CommandError.Exit)
            -> CommandError
        {
            CommandError(
                code, "proposal \(id) is a vote on \(proposal.optionNoun)s", hint: Self.listHint,
                exit: exit)
        }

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
            if proposal.takesList, max(weights.no, weights.abstain, weights.veto) < 10_000 {
                let rejection: Rejection =
                    proposal.election?.mandate == nil
                    ? .community(.approvalRequired(proposal.id))
                    : .committee(.allocationRequired(proposal.id))
                throw listRequired(proposal, code: rejection.code, exit: .refused)
            }
            return (.vote(weights, on: proposal, reason: reason), weights.yes > 0, choice ?? "", [])
        }

        private func ranked(on proposal: ProposalJSON) throws -> Prepared {
            guard proposal.options != nil else {
                throw CommandError(
                    "gov.not_ranked", "proposal \(id) has no options to rank",
                    hint: proposal.takesList ? Self.listHint : "vote yes, no, abstain or veto",
                    exit: .refused)
            }
            let text = RankingText(labels: proposal.labels)
            let ranking = try text.parse(rank ?? "")
            return (
                .rank(ranking, on: proposal, reason: reason), ranking.summary.yes > 0,
                printable(ranking.text(labels: proposal.labels)), text.lines(ranking)
            )
        }

        private func approving(
            on proposal: ProposalJSON, _ builder: TransactionBuilder
        ) throws -> Prepared {
            guard proposal.takesList else {
                throw CommandError(
                    Rejection.community(.notApproval(proposal.id)).code,
                    "proposal \(id) is not an approval vote",
                    hint: proposal.options == nil
                        ? "vote yes, no, abstain or veto" : "order the options with --rank",
                    exit: .refused)
            }
            guard proposal.status == .voting else {
                throw CommandError(
                    "gov.not_voting", "proposal \(id) is not open for voting",
                    hint: "its status: " + ProposalView(builder.chain, builder.names).line(proposal)
                )
            }
            let accounts = try proposal.candidates.map { try builder.chain.address($0) }
            // Hashed here, so that a node cannot renumber or hide candidates.
            let hash = CandidateList(accounts.map { Nominee($0, deposit: .zero) }).hash
            guard let count = proposal.tally.approval?.votes.count else {
                let shares = try AllocationText(
                    candidates: accounts, seats: Int(proposal.election?.seats ?? 0),
                    account: builder.address(named:)
                ).parse(candidates.joined(separator: ","))
                let cast = AllocationCast(
                    proposal: ProposalID(id), contentHash: proposal.contentHash,
                    candidatesHash: hash, shares: shares, reason: reason)
                let summary = "for \(shares.count) of \(accounts.count) candidates"
                return (.committee(.castAllocation(cast)), true, summary, [])
            }
            let approved = try ApprovalText(proposal) {
                (try? builder.address(named: $0)).map(builder.chain.text)
            }.parse(candidates)
            let cast = ApprovalCast(
                proposal: ProposalID(id), contentHash: proposal.contentHash,
                candidatesHash: proposal.election == nil ? nil : hash, approved: approved.sorted(),
                reason: reason)
            let summary = "for \(approved.count) of \(count) \(proposal.optionNoun)s"
            return (.community(.castApproval(cast)), true, summary, [])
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
                    notes.append(
                        "replaces your ballot: \(text.answer(earlier, proposal.ballotLabels))")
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
            if case .community(.castApproval(let cast)) = ballot {
                return lines + view.ballotLines(approving: Set(cast.approved), on: proposal)
            }
            var shares: [VoteShareJSON] = []
            if case .committee(.castAllocation(_, _, _, let own, _)) = ActionJSON(
                ballot, chain.description)
            {
                shares = own
            }
            return lines + view.ballotLines(shares, by: voters, on: proposal)
        }
    }
}
