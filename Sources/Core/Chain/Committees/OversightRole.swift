import Codec
import Cryptography

/// The part that a vote plays in the oversight of committees, decided when it opens. It has its own
/// record, because released clients must still decode the proposal.
public enum OversightRole: CanonicalCodable, Hashable, Sendable {
    case appointment
    case election(isRegular: Bool, ratification: ProposalID?)
    case ratification(election: ProposalID)
    case suspension(committee: Address)
    /// It only recalls streams of suspended committees.
    case recall

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .appointment
        case 1: self = .election(isRegular: try reader.read(), ratification: try reader.read())
        case 2: self = .ratification(election: try reader.read())
        case 3: self = .suspension(committee: try reader.read())
        case 4: self = .recall
        case let tag: throw .unknownTag(type: "OversightRole", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .appointment: writer.write(Tag(0))
        case .election(let isRegular, let id): writer.write(Tag(1), isRegular, id)
        case .ratification(let election): writer.write(Tag(2), election)
        case .suspension(let committee): writer.write(Tag(3), committee)
        case .recall: writer.write(Tag(4))
        }
    }

    /// A third of the votes must not keep a captured committee or its budget, or turn an objection
    /// to a regular election into a veto.
    public func countsVetoAsNo(in proposal: Proposal) -> Bool {
        // A ranked vote derives its No total from the rankings, so it cannot record a plain No.
        guard proposal.vote?.ranked == nil else { return false }
        return switch self {
        case .suspension, .recall: true
        case .ratification: proposal.vote?.row.quorum.numerator == 0
        case .appointment, .election: false
        }
    }
}

extension Proposal {
    /// No other proposal about people has a spend track.
    public var isSuspension: Bool { group == .people && track == .spendSmall }
}

extension ElectionPlan {
    /// How long before a term ends its successors can be elected, and the shortest regular term.
    public static let handoverPeriod = 90 * Milliseconds.day

    /// Whether the winners need a ratification only on demand (<doc:Committees#Ratification>).
    ///
    /// - Parameters:
    ///   - sitting: nil if the election creates the committee.
    ///   - seats: nil without a `Tenure`.
    ///   - checksTerms: false under development rules.
    public func isRegular(
        replacing sitting: Committee?, seats: UInt8?, at now: Timestamp, checksTerms: Bool
    ) -> Bool {
        guard !checksTerms || term == 0 || term > Self.handoverPeriod else { return false }
        guard let sitting else { return true }
        // Without a record, resignations may have hidden how many seats there were.
        let keepsSeats = seats.map { $0 == self.seats } ?? (self.seats >= sitting.members.count)
        let isDue = sitting.termEnd.map { $0 <= now.advanced(by: Self.handoverPeriod) } ?? false
        return keepsSeats && threshold == sitting.threshold && (isDue || !checksTerms)
    }
}
