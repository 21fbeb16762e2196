import Codec
import Cryptography

extension Ranking {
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
