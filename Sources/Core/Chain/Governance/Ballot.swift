import Codec
import Cryptography

extension BallotAmounts {
    public static let zero = BallotAmounts()

    /// Y + N + A + V.
    public var cast: UInt128 { nonAbstaining + UInt128(abstain) }

    /// Y + N + V.
    public var nonAbstaining: UInt128 { UInt128(yes) + UInt128(no) + UInt128(veto) }
}

/// The answer of one account to one proposal, as the ledger keeps it.
public struct Ballot: CanonicalCodable, Hashable, Sendable {
    public let weights: BallotWeights
    /// The voter's own power, with what it lends to others.
    public let own: UInt64
    /// What the voter was lent, less what was taken back by who voted.
    public var received: UInt64
    /// The power split by the weights, without a remainder.
    public var amounts: BallotAmounts
    public let height: Height
    public let reason: String
    /// If present, the ranking is counted, and `weights` and `amounts` only summarize it.
    public var ranking: Ranking?
    /// How a Yes ballot in a cumulative election divides its power.
    public var allocation: Allocation?
    /// The options of a Yes ballot in an approval vote, ascending.
    public var approved: [UInt8] = []

    public init(
        weights: BallotWeights, own: UInt64, received: UInt64 = 0, amounts: BallotAmounts,
        height: Height, reason: String
    ) {
        self.weights = weights
        self.own = own
        self.received = received
        self.amounts = amounts
        self.height = height
        self.reason = reason
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (weights, own, received, amounts, height) = try reader.read()
        reason = try reader.readString(limit: BallotCast.reasonBytesMax)
        if reader.remaining > 0 { ranking = try Ranking(from: &reader) }
        if ranking?.ranks == [], reader.remaining > 0 {
            (ranking, allocation) = (nil, try Allocation(from: &reader))
        }
        if allocation?.shares == [], reader.remaining > 0 {
            (allocation, approved) = (nil, try reader.readList(limit: ApprovalTally.optionsMax))
            guard !approved.isEmpty else { throw .invalidValue(type: "Ballot.approved") }
        }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(weights, own, received, amounts, height)
        writer.writeString(reason)
        if let ranking { writer.write(ranking) }
        if let allocation { writer.write(Ranking([]), allocation) }
        guard !approved.isEmpty else { return }
        writer.write(Ranking([]), Allocation([]))
        writer.writeList(approved)
    }

    /// The power that the ballot carries.
    public var power: UInt64 { own + received }
}

extension BallotWeights {
    public var sum: UInt32 { UInt32(yes) + UInt32(no) + UInt32(abstain) + UInt32(veto) }

    public var isComplete: Bool { sum == 10_000 }
}
