import Chain
import Cryptography
import StateTree

extension Ledger {
    /// Reads records that a transaction will probably need, so that a caching reader has them when
    /// the block executes. Nobody has paid yet, so the number of reads is fixed.
    public static func prefetch(_ transaction: Transaction, over reader: some StateReader) {
        let (state, sender) = (State(over: reader), transaction.sender)
        _ = state.contains(.staking(.account(sender)))
        if case .transfer(let recipient, let asset, _) = transaction.actions.first {
            _ = state.balance(of: recipient, asset: asset)
        } else if let id = transaction.actions.first?.ballotProposal {
            prefetchBallot(of: sender, on: id, in: state)
        }
    }

    private static func prefetchBallot(of voter: Address, on id: ProposalID, in state: State) {
        guard let proposal: Proposal = state.read(.proposal(id)), proposal.phase == .voting,
            let vote = proposal.vote, !state.contains(.ballot(id, voter))
        else { return }
        _ = state.firstEntry(in: .positionTraces(of: voter))
        _ = Representation.list(of: voter, proposal.group, at: vote.snapshot, in: state)
        _ = state.contains(.representation(.receivedSlots(voter, proposal.group)))
    }
}
