import Chain
import Cryptography

/// The lanes whose next transaction waits, by the view in which that transaction came.
///
/// What waits behind a gap is not in here, so that it costs nothing to a caller that asks whether
/// there is something for a block, however much of it there is.
struct ReadyLanes: Sendable {
    /// A transaction that is the next of its lane.
    struct Head: Sendable {
        let lane: Mempool.Lane
        let sequence: UInt64
        let id: Digest
        let deadline: Height
    }

    private var heads = LaneGroups<View, Head>()

    var count: Int { heads.count }

    /// The transaction that a lane goes on with, if it waits.
    func head(of lane: Mempool.Lane) -> Digest? { heads[lane]?.value.id }

    /// Whether a head that came in `oldest` or later meets a condition.
    ///
    /// - Complexity: O(those that do not meet it).
    func contains(since oldest: View, where condition: (Head) -> Bool) -> Bool {
        for view in heads.keys.reversed() {
            guard view >= oldest else { return false }
            if heads.group(view).contains(where: { condition($0.value) }) { return true }
        }
        return false
    }

    mutating func insert(_ head: Head, view: View) {
        heads.insert(head.lane, head, in: view)
    }

    mutating func remove(_ lane: Mempool.Lane) {
        heads.remove(lane)
    }

    /// Views begin anew: all that waits counts as if it had come in the first one.
    mutating func beginEpoch() {
        let all = heads.keys.flatMap { heads.group($0) }
        heads = LaneGroups()
        for head in all {
            heads.insert(head.lane, head.value, in: .zero)
        }
    }
}
