import Chain
import Consensus
import Ledger
import Storage
import Synchronization

/// The last committed state with the rules in it, for everybody who only reads.
final class StateView: Sendable {
    struct Published: Sendable {
        let head: BlockSummary
        let snapshot: Snapshot
        let rules: Rules
        /// The epoch that the next block belongs to.
        let instance: Instance
        /// When the node committed the head, or started.
        var since = MonotonicClock.now()
    }

    private let state: Mutex<Published>

    /// The state after the last block of each epoch; a reader that is busy finds only the newest.
    let boundaries: AsyncStream<Snapshot>
    private let boundary: AsyncStream<Snapshot>.Continuation

    init(_ published: Published) {
        state = Mutex(published)
        (boundaries, boundary) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    var current: Published { state.withLock { $0 } }

    func publish(_ published: Published) {
        state.withLock { $0 = published }
    }

    /// The next block belongs to another epoch.
    func begin(_ instance: Instance) {
        state.withLock { state in
            state = Published(
                head: state.head, snapshot: state.snapshot, rules: state.rules,
                instance: instance, since: state.since)
        }
        boundary.yield(current.snapshot)
    }
}
