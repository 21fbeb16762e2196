import Codec
import Cryptography

/// A candidate's part of a ballot. Voters sign addresses, which they can check; the state stores
/// indexes into the `CandidateList`, which are smaller.
public struct VoteShare<Identifier: CanonicalCodable & Hashable & Sendable>: CanonicalCodable,
    Hashable, Sendable
{
    public let candidate: Identifier
    /// In basis points.
    public let weight: UInt16

    public init(_ candidate: Identifier, weight: UInt16) {
        self.candidate = candidate
        self.weight = weight
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (candidate, weight) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(candidate, weight)
    }
}

extension Allocation {
    /// Whether it divides 10,000 basis points among distinct candidates, at most one per seat.
    public func fits(_ tally: ElectionTally) -> Bool {
        shares.count <= tally.seats && Set(shares.map(\.candidate)).count == shares.count
            && shares.allSatisfy { $0.weight > 0 && $0.candidate < tally.votes.count }
            && shares.reduce(0) { $0 + Int($1.weight) } == 10_000
    }

    /// The votes of each share, rounded down. The first of the largest shares gets the remainder.
    public func split(_ power: UInt64) -> [UInt64] {
        var rest = power
        var parts = shares.map { share in
            let part = min(rest, UInt64(clamping: UInt128(power) * UInt128(share.weight) / 10_000))
            rest -= part
            return part
        }
        let weights = shares.map(\.weight)
        if let largest = weights.max().flatMap(weights.firstIndex) { parts[largest] += rest }
        return parts
    }
}
