import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree

// Finds the proposals and motions that one may repeat or compete with.
extension Warnings {
    /// How many open ones, and how many executed ones, are compared. Each has up to 64 KiB.
    static let comparedMax = 50

    func related(to view: ProposalView, at now: Timestamp, over state: some StateReader) -> [String]
    {
        guard let own = view.content.map({ Commitment(view.proposal, $0) }), own.canCompete else {
            return []
        }
        let open = GovernanceQueries.unfinished(over: state)
            .filter { $0.id != view.proposal.id && $0.group == view.proposal.group }
            .prefix(Self.comparedMax).compactMap { GovernanceQueries.proposal($0.id, over: state) }
            .filter {
                $0.role != .ratification(election: view.proposal.id)
                    && view.role != .ratification(election: $0.proposal.id)
            }
        let executed = GovernanceQueries.proposals(
            status: .executed, limit: own.payments.isEmpty ? 0 : Self.comparedMax, over: state)
        WorkMeter.charge(open.count + executed.count, .request)
        let others = (open + executed.map(node.archive.restore)).compactMap { other in
            other.content.map { Commitment(other.proposal, $0) }
        }
        return own.warnings(among: others, at: now) {
            available($0, to: ModuleAccounts.treasury, at: now, over: state)
        }
    }

    func related(to motion: ReviewedMotion, after head: NodeStatus, over state: some StateReader)
        -> [String]
    {
        let (own, address) = (Commitment(motion.id, motion.content), motion.content.committee)
        guard own.canCompete,
            let committee = CommitteeQueries.committee(address, over: state)?.committee
        else { return [] }
        let ended = Set(
            committee.executed + node.archive.motions(address, MotionID(.max), Self.comparedMax))
        let ids = committee.queue.map(\.motion).suffix(Self.comparedMax) + ended.sorted(by: >)
        WorkMeter.charge(ids.count, .request)
        let others = ids.filter { $0 != motion.id }.compactMap { id -> Commitment? in
            guard let view = node.archive.view(of: id, at: head.chainTime, over: state),
                view.motion.committee == address, view.status == .open || view.status == .executed
            else { return nil }
            let content =
                view.motion.paymentsHash != nil
                    && view.motion.paymentsHash == motion.content.paymentsHash
                // The hash suffices, so an exact repetition is found without the archive.
                ? MotionContent(
                    committee: address, title: view.motion.title, actions: motion.content.actions)
                : node.archive.content(of: view.motion, over: state)
            return content.map { Commitment(id, $0, executedAt: view.motion.end?.time) }
        }
        return own.warnings(among: others, at: head.timestamp) {
            available($0, to: address, at: head.chainTime, over: state)
        }
    }

    private func available(
        _ source: Commitment.Source, to owner: Address, at now: Timestamp,
        over state: some StateReader
    ) -> Amount {
        switch source {
        case .balance(let asset): State(over: state).balance(of: owner, asset: asset)
        case .stream(let id): Queries.stream(id, at: now, over: state)?.available ?? .zero
        }
    }
}
