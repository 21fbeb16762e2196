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
