import Codec

/// The running count of an election (<doc:Committees#Counting>).
public struct ElectionTally: CanonicalCodable, Hashable, Sendable {
    public let seats: UInt8
    public let threshold: UInt8
    /// One counter for each candidate. They sum to the vote's Yes power.
    public private(set) var votes: [UInt64]

    public init(seats: UInt8, threshold: UInt8, votes: [UInt64]) {
        (self.seats, self.threshold, self.votes) = (seats, threshold, votes)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (seats, threshold) = try reader.read()
        votes = try reader.readList(limit: CandidateList.countMax, minimumElementSize: 8)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(seats, threshold)
        writer.writeList(votes)
    }

    /// - Precondition: the allocation `fits`, and all ballots together have at most 2^64 − 1 votes.
    public mutating func add(_ power: UInt64, by allocation: Allocation) {
        for (share, part) in zip(allocation.shares, allocation.split(power)) {
            votes[Int(share.candidate)] += part
        }
    }

    /// - Precondition: the same power and allocation were added before.
    public mutating func subtract(_ power: UInt64, by allocation: Allocation) {
        for (share, part) in zip(allocation.shares, allocation.split(power)) {
            votes[Int(share.candidate)] -= part
        }
    }

    public var total: UInt128 { votes.reduce(0) { $0 + UInt128($1) } }

    /// What a candidate needs to be seated: 1 / (4 × seats) of the Yes power, and at least 1.
    public var minimumVotes: UInt64 {
        let divisor = 4 * UInt128(max(seats, 1))
        return max(1, UInt64(clamping: (total + divisor - 1) / divisor))
    }

    /// The candidates who are seated if the election passes, most votes first. A tie goes to the
    /// earlier nomination.
    public var leaders: [Int] {
        let minimum = minimumVotes
        let ranked = votes.indices.filter { votes[$0] >= minimum }
            .sorted { (votes[$1], $0) < (votes[$0], $1) }
        return Array(ranked.prefix(Int(seats)))
    }

    /// The votes of the weakest leaders who could approve a motion together; nil if there are
    /// fewer leaders than the threshold.
    public var mandate: UInt64? {
        let weakest = leaders.suffix(Int(threshold))
        guard weakest.count == threshold else { return nil }
        return UInt64(clamping: weakest.reduce(UInt128(0)) { $0 + UInt128(votes[$1]) })
    }

    /// Without this test, a minority could take control while the majority backs few candidates.
    public func hasMandate(of totalPower: UInt64, minYes: Ratio) -> Bool {
        mandate.map { minYes.isReached(by: $0, of: totalPower) } ?? false
    }
}
