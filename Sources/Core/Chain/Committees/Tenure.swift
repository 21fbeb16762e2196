import Codec

/// How an elected committee was last seated, not counting filled vacancies
/// (<doc:Committees#Membership-votes>). It is absent until a vote seats it under version 5.
public struct Tenure: CanonicalCodable, Hashable, Sendable {
    /// Resignations do not reduce this.
    public let seats: UInt8
    public let isAppointed: Bool
    public let vote: VoteOrder

    public init(seats: UInt8, isAppointed: Bool, vote: VoteOrder) {
        (self.seats, self.isAppointed, self.vote) = (seats, isAppointed, vote)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (seats, isAppointed, vote) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(seats, isAppointed, vote)
    }
}

/// Orders votes by their first opening, and then by their proposals' numbers.
public struct VoteOrder: CanonicalCodable, Comparable, Hashable, Sendable {
    public let openedHeight: Height
    public let proposal: ProposalID

    public init(openedHeight: Height, proposal: ProposalID) {
        (self.openedHeight, self.proposal) = (openedHeight, proposal)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (openedHeight, proposal) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(openedHeight, proposal)
    }

    public static func < (a: VoteOrder, b: VoteOrder) -> Bool {
        (a.openedHeight, a.proposal) < (b.openedHeight, b.proposal)
    }
}
