import Codec
import Cryptography

extension RecentBlock {
    /// What a notarize vote for the block says.
    public var candidate: Candidate? {
        hash.map { Candidate(parentView: parentView, blockHash: $0) }
    }
}

extension ParticipationCounts {
    /// Votes named and slots led.
    public func done(by seat: Int) -> UInt64 {
        UInt64(seats[seat].named) + UInt64(seats[seat].led)
    }

    /// What would be all: a vote for each block, and each slot led.
    public func expected(of seat: Int) -> UInt64 {
        UInt64(blocks) + UInt64(seats[seat].slots)
    }
}
