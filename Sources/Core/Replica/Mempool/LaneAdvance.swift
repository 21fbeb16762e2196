import Chain
import Cryptography

/// How far the transactions of unfinalized blocks have moved one lane.
public struct LaneAdvance: Hashable, Sendable {
    public let sender: Address
    public let lane: UInt16
    public let nextSequence: UInt64

    public init(sender: Address, lane: UInt16, nextSequence: UInt64) {
        self.sender = sender
        self.lane = lane
        self.nextSequence = nextSequence
    }
}
