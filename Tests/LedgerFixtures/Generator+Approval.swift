import Chain
import Cryptography
import Ledger

extension Generator {
    func approvalPoll() -> ApprovalPoll {
        let options = labels().map { PollOption($0) }
        return ApprovalPoll(options: options, winners: UInt8(clamping: dice.number(1, 2)))
    }

    func fundingRound() -> FundingRound {
        let first = payment()
        let bids = labels().map {
            Bid(
                $0, recipient: dice.oneIn(4) ? payment().recipient : first.recipient,
                amount: dice.oneIn(20) ? amount() : first.amount,
                over: dice.oneIn(3) ? duration() : 0)
        }
        let budget = Amount(dice.number(first.amount.value, first.amount.value &* 2))
        return FundingRound(asset: first.asset, budget: budget, bids: bids)
    }

    func castApproval() -> Action {
        let found = proposal { $0.status == .voting && $0.vote?.approval != nil }
        let view = GovernanceQueries.proposal(found.id, over: state)
        let options = 0..<UInt8(view?.proposal.vote?.approval?.options.count ?? 1)
        let garbage = dice.list(upTo: 3) { UInt8(truncatingIfNeeded: dice.number(0, 1)) }
        let cast = ApprovalCast(
            proposal: found.id, contentHash: found.hash,
            candidatesHash: dice.oneIn(20) ? .zero : view?.candidates?.hash,
            approved: dice.oneIn(6) ? garbage : options.filter { _ in !dice.oneIn(3) })
        return .community(.castApproval(cast))
    }

    private func labels() -> [String] {
        (0..<dice.pick([1, 2, 2, 3, 3, 5])).map { dice.oneIn(40) ? text() : "\($0)" }
    }
}

extension ProposalView {
    /// A ballot in an approval vote.
    func ballot(approving options: some Sequence<Int>) -> Action {
        let cast = ApprovalCast(
            proposal: proposal.id, contentHash: proposal.contentHash,
            candidatesHash: candidates?.hash, approved: options.map { UInt8($0) })
        return .community(.castApproval(cast))
    }
}
