import Codec

/// The running count of a cumulative election, which opened before protocol version 7.
public struct ElectionTally: CanonicalCodable, Hashable, Sendable {
    public let seats: UInt8
    public let threshold: UInt8
    /// One counter for each candidate. They sum to the vote's Yes power.
    public private(set) var votes: [UInt64]
    /// The minimum share of a vote that opened under version 6. It is not encoded: the ledger sets
    /// it again whenever it reads the proposal.
    public var fixedMinimum: UInt64?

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

    /// What a candidate needs to be seated. Before version 6, 1 / (4 × seats) of the Yes power.
    public var minimumVotes: UInt64 {
        if let fixedMinimum { return fixedMinimum }
        let divisor = 4 * UInt128(max(seats, 1))
        return max(1, UInt64(clamping: (total + divisor - 1) / divisor))
    }

    public func isBelowMinimum(_ index: Int) -> Bool {
        votes.indices.contains(index) && votes[index] < minimumVotes
    }

    /// The candidates with the most votes and the minimum share, most votes first. A tie goes to
    /// the earlier nomination.
    public var leaders: [Int] {
        let minimum = minimumVotes
        let ranked = votes.indices.filter { votes[$0] >= minimum }
            .sorted { (votes[$1], $0) < (votes[$0], $1) }
        return Array(ranked.prefix(Int(seats)))
    }

    /// The leaders who are seated if the election passes; empty without a mandate.
    ///
    /// Any `threshold` of them hold the Minimum Yes, so that a minority cannot take control while
    /// the majority backs few candidates. The weakest seats stay empty if that achieves it:
    /// otherwise a small ballot for extra candidates could make any election fail.
    public func winners(of totalPower: UInt64, minYes: Ratio) -> [Int] {
        winners(of: totalPower, minYes: minYes, keepingAssured: false)
    }

    /// - Parameter keepingAssured: version 4's rule that no seat of a leader with a full quota of
    ///   the votes stays empty. It can make an election fail, but never selects other winners.
    public func winners(of totalPower: UInt64, minYes: Ratio, keepingAssured: Bool) -> [Int] {
        lineups(keepingAssured: keepingAssured)
            .last { minYes.isReached(by: mandate(of: $0), of: totalPower) } ?? []
    }

    /// The best mandate that leaving seats empty can achieve; nil with too few leaders.
    public var mandate: UInt64? { lineups(keepingAssured: false).first.map { mandate(of: $0) } }

    public func hasMandate(of totalPower: UInt64, minYes: Ratio) -> Bool {
        !winners(of: totalPower, minYes: minYes).isEmpty
    }

    /// The possible results, smallest first, each with its strongest member first.
    public func lineups(keepingAssured: Bool) -> [[Int]] {
        let (leaders, total) = (leaders, total)
        let assured = leaders.count {
            keepingAssured && UInt128(votes[$0]) * (UInt128(seats) + 1) > total
        }
        return stride(from: max(Int(threshold), assured), through: leaders.count, by: 1)
            .map { Array(leaders.prefix($0)) }
    }

    /// The votes of the weakest members who could approve a motion together.
    public func mandate(of lineup: [Int]) -> UInt64 {
        lineup.map { votes[$0] }.sorted().prefix(Int(threshold))
            .reduce(Amount.zero) { $0.advanced(by: $1) }.value
    }
}
