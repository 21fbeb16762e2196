import Chain
import Cryptography

/// What waits in one lane.
struct LaneQueue: Sendable {
    /// The next sequence that a block can contain.
    var next: UInt64
    /// The waiting sequences, ascending, with their ids.
    var waiting: [(sequence: UInt64, id: Digest)]
    /// What `ReadyLanes` has of this lane, so that the pool asks there only after a change.
    var readyID: Digest?
    /// The finalized height at which `readyID` last changed.
    var readySince = Height.genesis

    /// The transaction with a sequence, if it waits.
    func id(at sequence: UInt64) -> Digest? { waiting.first { $0.sequence == sequence }?.id }

    /// The transaction that the lane goes on with, if it waits.
    var nextID: Digest? { id(at: next) }

    /// The first sequence from the next one on that does not wait.
    var end: UInt64 {
        var expected = next
        for (sequence, _) in waiting where sequence == expected {
            expected &+= 1
        }
        return expected
    }

    /// The sequence that keeps something from being in a block; nil if nothing waits for one.
    var missing: UInt64? {
        let end = end
        return waiting.last.map { $0.sequence > end } == true ? end : nil
    }

    /// - Parameter next: the lane's next sequence, as far as the caller knows.
    mutating func insert(_ sequence: UInt64, _ id: Digest, next: UInt64) {
        self.next = max(self.next, next)
        let place = waiting.firstIndex { $0.sequence > sequence } ?? waiting.endIndex
        waiting.insert((sequence, id), at: place)
    }

    /// - Returns: what waits with a sequence that is used now.
    mutating func advance(to sequence: UInt64) -> [Digest] {
        next = max(next, sequence)
        return waiting.prefix { $0.sequence < next }.map(\.id)
    }
}
