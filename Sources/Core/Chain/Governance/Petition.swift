import Codec
import Cryptography

extension PetitionKind {
    /// What the signers need together, as a part of the total power.
    public var threshold: Ratio {
        switch self {
        case .reopen: Ratio(1, 10)
        case .cancel: Ratio(1, 3)
        }
    }
}

extension PetitionTally {
    public subscript(kind: PetitionKind) -> UInt64 {
        get {
            switch kind {
            case .reopen: reopen
            case .cancel: cancel
            }
        }
        set {
            switch kind {
            case .reopen: reopen = newValue
            case .cancel: cancel = newValue
            }
        }
    }
}

/// Why the ledger refuses a signature under a petition.
public enum PetitionRejection: Hashable, Sendable {
    case petitionClosed(ProposalID)
    case alreadySigned(ProposalID, PetitionKind)

    var reason: Reason {
        switch self {
        case .petitionClosed(let id): Reason("gov.petition_closed", ["proposal": .proposal(id)])
        case .alreadySigned(let id, let kind):
            Reason("gov.already_signed", ["kind": .word(kind.name), "proposal": .proposal(id)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .petitionClosed: true
        case .alreadySigned: false
        }
    }
}
