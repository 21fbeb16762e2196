import Codec

/// The seats that an election fills (<doc:Committees#Elections>).
public struct ElectionPlan: CanonicalCodable, Hashable, Sendable {
    /// The committee's name.
    public let name: String
    public let seats: UInt8
    public let threshold: UInt8
    /// Milliseconds from the seating; 0 for no limit.
    public let term: UInt64

    public init(name: String, seats: UInt8, threshold: UInt8, term: UInt64 = 0) {
        (self.name, self.seats, self.threshold, self.term) = (name, seats, threshold, term)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        name = try reader.readString(limit: Committee.nameBytesMax)
        (seats, threshold, term) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(name)
        writer.write(seats, threshold, term)
    }

    /// Cumulative voting gives minorities seats, so only a majority of the seats may act.
    public var hasValidSeats: Bool {
        seats <= Roster.membersMax && threshold <= seats && threshold > seats / 2
    }
}

extension [Decision] {
    /// Nil unless these decisions are an election.
    public var election: ElectionPlan? {
        for case .committee(.elect(let plan)) in self { return plan }
        return nil
    }
}
