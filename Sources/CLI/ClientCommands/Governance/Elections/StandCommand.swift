import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension GovernanceCommand {
    struct Stand: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "stand",
            abstract: "Stand in an election, raise your deposit, or withdraw.",
            discussion: """
                Voters see your public profile, which --name, --statement and --link update. \
                Reclaim your deposit with `gov claim` after the election.

                Examples:
                  althing gov stand 7 --from bob
                  althing gov stand 7 --name Carol --statement "Open books." --from carol
                  althing gov stand 7 --deposit 500alt --from bob
                  althing gov stand 7 --withdraw --from bob
                """)

        @Argument(help: "The election's proposal number.")
        var id: UInt64

        @Option(help: "Your total deposit; a larger one is harder to displace (default: minimum).")
        var deposit: String?

        @Flag(help: "Withdraw your candidacy, and get your deposit back.")
        var withdraw = false

        @OptionGroup var profile: ProfileEdits
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard !withdraw || deposit == nil && profile.isEmpty else {
                throw ValidationError("--withdraw cannot change your deposit or profile")
            }
        }

        func run() async throws {
            try options.refuseCommittee()
            let builder = try await TransactionBuilder(options)
            let chain = builder.chain
            let sender = try builder.address(of: builder.onlySender(orElse: "gov.one_account"))
            let proposal = try await builder.client.get(Routes.proposal, id).value
            let election = try proposal.requireElection()
            let subject = "election \(id): \(printable(proposal.title))"
            let held = election.candidates.first { $0.account.text == sender }?.deposit
            guard !withdraw else {
                try await builder.send(
                    [.committee(.withdrawCandidacy(proposal.id))],
                    summary: "withdraw from " + subject,
                    effects: [.field("refund", chain.text(held ?? .zero))])
                return
            }
            let isCandidate = held != nil
            if isCandidate, deposit == nil, proposal.status == .draft {
                throw CommandError(
                    "election.already_candidate", "you already stand in election \(id)",
                    hint: "raise your --deposit, or edit your profile with `account describe`",
                    exit: .refused)
            }
            let amount =
                try deposit.map { try chain.amount($0, "--deposit") }
                ?? election.minimumDeposit ?? chain.parameters.depositBase
            let shown = try profile.applied(
                to: await builder.client.get(Routes.profile, sender).value)
            try await builder.send(
                (profile.isEmpty ? [] : [.community(.setProfile(shown))])
                    + [.committee(.stand(proposal.id, deposit: amount))],
                summary: (isCandidate ? "raise your deposit in " : "stand in ") + subject,
                effects: [
                    .field("candidacy", "a deposit of \(chain.text(amount)) in total"),
                    .field("at risk", Self.risk(on: chain)),
                    .field(
                        "binding",
                        "you cannot withdraw after "
                            + WhenText.print(at: proposal.discussion?.revisableUntilMs)
                            + ", or while all places are taken"),
                ]
                    + (shown.isEmpty
                        ? [Line.warning("voters see only your address; add --name and --statement")]
                        : shown.lines),
                details: { simulation in
                    for case .candidacyEnded(_, let other, true) in simulation.events {
                        return [.field("displaces", builder.names.long(other.text))]
                    }
                    return []
                })
        }

        private static func risk(on chain: ChainInfo) -> String {
            let loss =
                chain.revision.hasApprovalVotes
                ? "a fifth of what exceeds \(chain.text(chain.parameters.depositBase)),"
                : "a fifth, if you miss the minimum share of the votes, or"
            return "\(loss) if the election fails with all \(CandidateList.countMax) places taken"
        }
    }
}

extension ProposalJSON {
    var candidates: [AddressJSON] { election?.candidates.map(\.account) ?? [] }

    /// The candidates who lost a fifth of their deposits, as far as the node still has the count.
    var penalizedCandidates: [AddressJSON] {
        guard let election, election.mandate != nil else { return [] }
        if election.candidates.contains(where: \.seated) {
            let minimum = election.minimumVotes ?? .zero
            return election.candidates.filter { $0.votes < minimum }.map(\.account)
        }
        let isFull = candidates.count == CandidateList.countMax
        return isFull && (status == .rejected || status == .vetoed) ? candidates : []
    }

    func requireElection() throws -> ElectionJSON {
        guard let election else {
            throw CommandError(
                Rejection.committee(.notElection(id)).code, "proposal \(id) is not an election",
                hint: "check its number with `gov list`", exit: .refused)
        }
        return election
    }
}
