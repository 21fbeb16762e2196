import API
import Chain
import Cryptography
import Synchronization

/// Carries finalized blocks from the node to all that wait for them: open streams, and requests
/// that wait for a transaction.
///
/// The node calls `publish` after each commit; it takes microseconds and never waits for a reader.
/// A reader holds no queue here, only its place: it is told that something is new (several times
/// count once) and fetches the blocks behind its place itself, the last few from memory.
public final class FinalityFeed: Sendable {
    /// How many blocks are kept in memory for readers.
    static let recentMax = 64
    /// How many transactions they may have together, beside those of the newest: those of about
    /// fifteen full blocks, for clients that ask what became of theirs. All would take 100 MiB.
    static let recentTransactionsMax = 32_768
    /// How many requests may wait for a transaction at once.
    static let waitersMax = 8_192

    private struct State {
        var head: Height?
        /// Consecutive heights, the last one is `head`.
        var recent: [FinalizedBlock] = []
        var readers: [UInt64: AsyncStream<Void>.Continuation] = [:]
        /// Those among them that hear of views as well.
        var viewReaders: Set<UInt64> = []
        var views: [ViewJSON] = []
        var waiters: [Digest: [UInt64: AsyncStream<Void>.Continuation]] = [:]
        var waiterCount = 0
        var nextID: UInt64 = 0
        var isFinished = false

        mutating func forgetOldest() {
            var count = recent.dropLast().reduce(0) { $0 + $1.receipts.count }
            while recent.count > recentMax || count > recentTransactionsMax {
                count -= recent.removeFirst().receipts.count
            }
        }
    }

    private let state = Mutex(State())

    public init() {}

    /// Announces the next finalized block. After a jump (state sync) the blocks between are not
    /// announced.
    public func publish(_ block: FinalizedBlock) {
        typealias Continuations = [AsyncStream<Void>.Continuation]
        let (readers, waiters) = state.withLock { state -> (Continuations, Continuations) in
            guard !state.isFinished else { return ([], []) }
            if let head = state.head, block.height != head.advanced(by: 1) {
                state.recent = []
            }
            state.head = block.height
            state.recent.append(block)
            state.forgetOldest()
            return (
                Array(state.readers.values),
                FinalityFeed.takeWaiters(of: block.block, from: &state)
            )
        }
        for reader in readers {
            reader.yield()
        }
        for waiter in waiters {
            waiter.yield()
            waiter.finish()
        }
    }

    private static func takeWaiters(
        of block: Block, from state: inout State
    ) -> [AsyncStream<Void>.Continuation] {
        guard !state.waiters.isEmpty else { return [] }
        var taken: [AsyncStream<Void>.Continuation] = []
        for transaction in block.body.transactions {
            guard let waiters = state.waiters.removeValue(forKey: transaction.id) else { continue }
            state.waiterCount -= waiters.count
            taken.append(contentsOf: waiters.values)
        }
        return taken
    }

    /// Nil unless all of these blocks are in memory.
    func recent(_ heights: ClosedRange<Height>) -> [FinalizedBlock]? {
        let blocks = state.withLock { $0.recent.filter { heights.contains($0.height) } }
        return blocks.first?.height == heights.lowerBound
            && blocks.last?.height == heights.upperBound
            ? blocks : nil
    }

    /// Wakes every reader, so that a stream can show that it lives and notice that nobody reads.
    func wakeReaders() {
        for reader in state.withLock({ Array($0.readers.values) }) {
            reader.yield()
        }
    }

    /// Whether somebody listens for votes.
    var isViewWanted: Bool { state.withLock { !$0.viewReaders.isEmpty } }

    /// The views that were announced last.
    var views: [ViewJSON] { state.withLock { $0.views } }

    /// Announces how the views at work stand, if that is new.
    func publish(_ views: [ViewJSON]) {
        let readers = state.withLock { state -> [AsyncStream<Void>.Continuation] in
            guard state.views != views else { return [] }
            state.views = views
            return state.viewReaders.compactMap { state.readers[$0] }
        }
        for reader in readers {
            reader.yield()
        }
    }

    /// Ends all streams and all waiting; nothing starts anew.
    func finish() {
        let all = state.withLock { state in
            state.isFinished = true
            let all = Array(state.readers.values) + state.waiters.values.flatMap(\.values)
            state.readers = [:]
            state.viewReaders = []
            state.waiters = [:]
            state.waiterCount = 0
            return all
        }
        for continuation in all {
            continuation.finish()
        }
    }

    /// The height that was announced last.
    var head: Height? { state.withLock { $0.head } }

    /// A block from memory.
    func recent(_ height: Height) -> FinalizedBlock? {
        state.withLock { state in
            guard let first = state.recent.first?.height, height >= first else { return nil }
            let index = height.value - first.value
            return index < UInt64(state.recent.count) ? state.recent[Int(index)] : nil
        }
    }

    /// Signals of one reader, each "something may be new"; ends with the feed.
    ///
    /// - Parameter hearsViews: whether it is told of votes as well, several times a second.
    func read(hearsViews: Bool = false) -> (id: UInt64, signals: AsyncStream<Void>) {
        let (signals, continuation) = AsyncStream<Void>.makeStream(
            bufferingPolicy: .bufferingNewest(1))
        let id = state.withLock { state -> UInt64 in
            state.nextID += 1
            if state.isFinished {
                continuation.finish()
            } else {
                state.readers[state.nextID] = continuation
                if hearsViews { state.viewReaders.insert(state.nextID) }
            }
            return state.nextID
        }
        return (id, signals)
    }

    func stopReading(_ id: UInt64) {
        state.withLock { state in
            _ = state.readers.removeValue(forKey: id)
            state.viewReaders.remove(id)
        }
    }

    /// One signal when the transaction is final. nil if too many wait.
    func wait(for transaction: Digest) -> (id: UInt64, signal: AsyncStream<Void>)? {
        let (signal, continuation) = AsyncStream<Void>.makeStream(
            bufferingPolicy: .bufferingNewest(1))
        let id = state.withLock { state -> UInt64? in
            guard state.waiterCount < FinalityFeed.waitersMax else { return nil }
            state.nextID += 1
            if state.isFinished {
                continuation.finish()
            } else {
                state.waiters[transaction, default: [:]][state.nextID] = continuation
                state.waiterCount += 1
            }
            return state.nextID
        }
        return id.map { ($0, signal) }
    }

    func stopWaiting(for transaction: Digest, _ id: UInt64) {
        state.withLock { state in
            guard state.waiters[transaction]?.removeValue(forKey: id) != nil else { return }
            state.waiterCount -= 1
            if state.waiters[transaction]?.isEmpty == true {
                state.waiters[transaction] = nil
            }
        }
    }
}
