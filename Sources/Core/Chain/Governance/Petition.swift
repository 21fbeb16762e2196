import Codec
import Cryptography

/// What signers of a petition ask for.
public enum PetitionKind: UInt8, CanonicalCodable, CaseIterable, Hashable, Sendable {
    /// The vote goes on.
    case reopen = 0
    /// The decision is dropped.
    case cancel = 1

    public var name: String {
        switch self {
        case .reopen: "reopen"
        case .cancel: "cancel"
        }
    }

    /// What the signers need together, as a part of the total power.
    public var threshold: Ratio {
        switch self {
        case .reopen: Ratio(1, 10)
        case .cancel: Ratio(1, 3)
        }
    }
}

/// A signature under a petition about a queued proposal.
public struct PetitionSignature: CanonicalCodable, Hashable, Sendable {
    public let proposal: ProposalID
    public let kind: PetitionKind

    public init(proposal: ProposalID, kind: PetitionKind) {
        self.proposal = proposal
        self.kind = kind
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (proposal, kind) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(proposal, kind)
    }
}

/// What signers of petitions have, and what became of it.
public struct PetitionTally: CanonicalCodable, Hashable, Sendable {
    /// The power of those who want the vote to go on.
    public var reopen: UInt64 = 0
    /// The power of those who want the decision dropped.
    public var cancel: UInt64 = 0
    /// When the decision would have been executed that a petition took back; nil if none did. A
    /// vote is reopened once.
    public var reopenedFrom: Timestamp?

    public init() {}

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (reopen, cancel, reopenedFrom) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(reopen, cancel, reopenedFrom)
    }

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
