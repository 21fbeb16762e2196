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
        let latest = GovernanceQueries.proposals(limit: 1, over: node.published).first?.proposal
        guard let proposal = latest, !proposal.status.isFinal else {
            transaction.actions = [.community(.propose(competingBudgets(), discussion: 2_000))]
            return []
        }
        if proposal.status == .voting { return [rank(proposal, by: &transaction, at: node)] }
        let post = CommentPost(
            proposal: proposal.id, contentHash: proposal.contentHash, text: "Why?")
        let isOwn = proposal.proposer == transaction.sender
        transaction.actions = [
            .community(isOwn ? .revise(proposal.id, competingBudgets()) : .comment(post))
        ]
        return []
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

    /// Only operators have stake. They vote in a spare lane, and the client pays.
    private func rank(
        _ proposal: Proposal, by transaction: inout Transaction, at node: SimulatedNode
    ) -> PublicKey {
        let key = chances.clients.pick(cast.members).operatorKey
        let ranking = Ranking(chances.clients.pick([[1, 2, 3], [3, 1, 2], [1, 1, 2]]))
        let ballot = RankingCast(
            proposal: proposal.id, contentHash: proposal.contentHash, ranking: ranking)
        (transaction.feePayer, transaction.sender) = (transaction.sender, Address(key))
        (transaction.lane, transaction.sequence) = (
            UInt16(truncatingIfNeeded: proposal.id.value), 0
        )
        transaction.actions = [.community(.castRanking(ballot))]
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
    mutating func shortenSmallSpends() {
        for (component, value): (TrackComponent, UInt64) in [
            (.period, 4_000), (.confirm, 1_000), (.delay, 1_000),
        ] {
            do throws(ParameterProblem) {
                try set(.track(.spendSmall, component), to: .integer(value))
            } catch {
                preconditionFailure("a number fits a parameter: \(error)")
            }
        }
    }
}
