import Codec
import Cryptography

/// A voter's order of all options and `none`.
public struct Ranking: CanonicalCodable, Hashable, Sendable {
    /// The rank of each option, then that of `none`. Rank 1 is the best; equal ranks are a tie.
    public let ranks: [UInt8]

    public init(_ ranks: [UInt8]) {
        self.ranks = ranks
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        ranks = try reader.readByteVector(limit: ProposalOption.counts.upperBound + 1)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(ranks)
    }

    /// Whether every option has a rank, no rank is skipped, and nothing ties with `none`.
    public func isComplete(optionCount: Int) -> Bool {
        ranks.count == optionCount + 1 && !ranks.dropLast().contains(ranks[optionCount])
            && ranks.allSatisfy { $0 == 1 || $0 > 1 && ranks.contains($0 - 1) }
    }

    /// How the ballot appears in lists and events: Yes if it accepts any option, otherwise No.
    public var summary: BallotWeights {
        ranks.last == 1 ? BallotWeights(no: 10_000) : BallotWeights(yes: 10_000)
    }
}

/// A ballot on a ranked proposal. Abstentions and vetoes use `BallotCast`.
public struct RankingCast: CanonicalCodable, Hashable, Sendable {
    public let proposal: ProposalID
    public let contentHash: Digest
    public let ranking: Ranking
    public let reason: String

    public init(proposal: ProposalID, contentHash: Digest, ranking: Ranking, reason: String = "") {
        self.proposal = proposal
        self.contentHash = contentHash
        self.ranking = ranking
        self.reason = reason
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (proposal, contentHash, ranking) = try reader.read()
        reason = try reader.readString(limit: BallotCast.reasonBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(proposal, contentHash, ranking)
        writer.writeString(reason)
    }
}
