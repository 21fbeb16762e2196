import Codec
import Cryptography

extension CommitteeDecision {
    public var committee: Address {
        switch self {
        case .appoint(let appointment): appointment.committee
        case .elect(let plan): Committee.address(electedAs: plan.name)
        case .suspend(let name): Committee.address(electedAs: name)
        }
    }
}

extension Appointment {
    public var committee: Address { Committee.address(electedAs: name) }
}

extension Decision {
    /// The committee that this appoints or elects.
    public var seatedCommittee: Address? {
        guard case .committee(let decision) = self, decision.actionType != .suspendCommittee else {
            return nil
        }
        return decision.committee
    }
}
