import Chain
import Cryptography
import Ledger

// Clients debate whom to give a budget, operators elect one of them, and the winner spends it.
extension World {
    /// - Returns: the keys that must sign before the client's.
    func useGovernance(by transaction: inout Transaction, at node: SimulatedNode) -> [PublicKey] {
        (transaction.gasLimit, transaction.maxFee) = (1_000_000, Amount(10_000))
        if let actions = useStream(of: transaction.sender, at: node) {
            transaction.actions = actions
            return []
        }
        guard let proposal = liveProposal(isElection: false, at: node) else {
            transaction.actions = [.community(.propose(competingBudgets(), discussion: 2_000))]
            return []
        }
        if proposal.status == .voting { return [rank(proposal, by: &transaction)] }
        let post = CommentPost(
            proposal: proposal.id, contentHash: proposal.contentHash, text: "Why?")
        let isOwn = proposal.proposer == transaction.sender
        transaction.actions = [
            .community(isOwn ? .revise(proposal.id, competingBudgets()) : .comment(post))
        ]
        return []
    }

    /// The latest proposal of its kind, unless it has ended.
    func liveProposal(isElection: Bool, at node: SimulatedNode) -> Proposal? {
        let latest = GovernanceQueries.proposals(limit: 8, over: node.published).map(\.proposal)
            .first { $0.isElection == isElection }
        return latest?.status.isFinal == false ? latest : nil
    }

    private func competingBudgets() -> ProposalSubmission {
        let budgets = (0..<2).map { _ in
            Decision.community(
                .budget(
                    manager: chances.clients.pick(cast.clients).address,
                    AssetBalance(amount: Amount(3_000)), over: 0, lifetime: 10_000))
        }
        let deposit = cast.genesis.parameters.depositBase
        return ProposalSubmission(
            ProposalDraft(title: "Who?", body: "", decisions: budgets, deposit: deposit),
            options: ["a", "b"].map { ProposalOption($0, actionCount: 1) })
    }

    private func rank(_ proposal: Proposal, by transaction: inout Transaction) -> PublicKey {
        let key = sendAsVoter(on: proposal.id, &transaction)
        let ranking = Ranking(chances.clients.pick([[1, 2, 3], [3, 1, 2], [1, 1, 2]]))
        let ballot = RankingCast(
            proposal: proposal.id, contentHash: proposal.contentHash, ranking: ranking)
        transaction.actions = [.community(.castRanking(ballot))]
        return key
    }

    /// Only operators have stake. They vote in a spare lane, and the client pays.
    func sendAsVoter(on id: ProposalID, _ transaction: inout Transaction) -> PublicKey {
        let key = chances.clients.pick(cast.members).operatorKey
        (transaction.feePayer, transaction.sender) = (transaction.sender, Address(key))
        (transaction.lane, transaction.sequence) = (UInt16(truncatingIfNeeded: id.value), 0)
        return key
    }

    private func useStream(of client: Address, at node: SimulatedNode) -> [Action]? {
        let streams = Queries.streams(limit: 100, at: node.head.timestamp, over: node.published)
        if let budget = streams.first(where: { $0.record.management?.manager == client }) {
            let payment = CommunityAction.payFromStream(
                budget.id, to: client, AssetBalance(amount: Amount(1_000)), paidBefore: nil)
            return [.community(chances.clients.chance(300) ? .closeStream(budget.id) : payment)]
        }
        guard chances.clients.chance(200),
            let vesting = streams.first(where: { $0.record.plan.recipient == client })
        else { return nil }
        guard chances.clients.chance(500) else { return [.claimStream(vesting.id)] }
        // Unbonding at once leaves the validators' powers as the plan set them.
        let validator = Address(cast.members[0].operatorKey)
        let amount = cast.genesis.parameters.minDelegation
        return [
            .community(.delegateFromStream(vesting.id, validator: validator, amount: amount)),
            .staking(.undelegate(from: .pool(validator), amount: .all)),
        ]
    }
}

extension WorldPlan {
    var usesCommunity: Bool { revision.hasCommunityFeatures && load.communityPermille > 0 }
}

extension Genesis {
    mutating func fundCommunity(_ members: [Address]) {
        let amount = Amount(1_000_000_000)
        treasury = [AssetBalance(amount: amount)]
        vesting = members.map {
            GenesisVesting(
                VestingPlan(recipient: $0, amount: amount, over: Milliseconds.hour), staked: .zero)
        }
    }
}

extension Parameters {
    /// A whole election then fits into one run.
    mutating func shorten(_ track: Track) {
        for (component, value): (TrackComponent, UInt64) in [
            (.period, 4_000), (.confirm, 1_000), (.delay, 1_000),
        ] {
            do throws(ParameterProblem) {
                try set(.track(track, component), to: .integer(value))
            } catch {
                preconditionFailure("a number fits a parameter: \(error)")
            }
        }
    }
}
