import Chain
import Codec
import Cryptography
import Foundation
import Ledger
import LightClient
import StateTree
import Synchronization

/// Lets the ledger's queries read the part of a state that a node has proven.
final class ProvenReader: StateReader, Sendable {
    let root: Digest
    private let state: Mutex<ProvenState?>
    private let lists = Atomic(false)
    private let reportIncomplete: @Sendable () -> Void

    /// Runs a query, and returns nil as soon as it reads a record that the proof lacks.
    ///
    /// The ledger's reads cannot throw, and it may trap on any substitute value. So the query has
    /// its own thread, which ends at that read. That leaks what the query has decoded so far, but
    /// a dishonest node cannot crash the program. The query must hold no lock while it reads.
    static func read<Value: Sendable>(
        _ state: ProvenState, _ query: @escaping @Sendable (ProvenReader) async -> Value?
    ) async -> Value? {
        await withCheckedContinuation { result in
            let reader = ProvenReader(state) { result.resume(returning: nil) }
            Task.detached(executorPreference: ThreadPerJob.shared) {
                result.resume(returning: await query(reader))
            }
        }
    }

    private init(_ state: ProvenState, reportIncomplete: @escaping @Sendable () -> Void) {
        root = state.root
        self.state = Mutex(state)
        self.reportIncomplete = reportIncomplete
    }

    var hasLists: Bool { lists.load(ordering: .relaxed) }

    func value(for key: [UInt8]) -> [UInt8]? {
        if let entry = state.withLock({ $0?.entry(for: key) }) { return entry.value }
        abandon()
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        if KeyLink.isLinked(from: lower, to: upper), let key = firstLinkedKey(from: lower) {
            guard BytesKey.precedes(key, upper) else { return nil }
            return value(for: key).map { StateEntry(key: key, value: $0) }
        }
        if CountedRange(from: lower, to: upper).map(isComplete) != true {
            lists.store(true, ordering: .relaxed)
        }
        return state.withLock { $0?.firstEntry(from: lower, to: upper) }
    }

    /// False if the chain has no counts yet. A node must not withhold a key that is counted.
    private func isComplete(_ range: CountedRange) -> Bool {
        guard Rules(over: self).revision.countsOpenBusiness, CountedRange.areKept(over: self) else {
            return false
        }
        let count = State(over: self).read(range.count, as: UInt64.self) ?? 0
        let proven = state.withLock { $0?.count(in: range.keys) }
        if proven.map(UInt64.init) != count { abandon() }
        return true
    }

    /// Nil if the chain may have no link there. A node must not withhold one that exists.
    private func firstLinkedKey(from lower: [UInt8]) -> [UInt8]? {
        let record = state.withLock {
            $0?.firstEntry(from: KeyLink.recordKey(of: lower), to: KeyLink.records.upper)
        }
        let link = record.map { KeyLink(recordKey: $0.key, value: $0.value) }
        if let link, link.isFirst(from: lower) { return link.key }
        let version = state.withLock { $0?.proven(.upgrades(.version), as: ProtocolVersion.self) }
        guard version.flatMap({ Revision(version: $0.hash) })?.linksStakeKeys == true else {
            return nil
        }
        if value(for: KeyLink.recordKey(of: KeyLink.end)) != nil { abandon() }
        return nil
    }

    private func abandon() -> Never {
        state.withLock { $0 = nil }
        reportIncomplete()
        pthread_exit(nil)
    }
}

private final class ThreadPerJob: TaskExecutor {
    static let shared = ThreadPerJob()

    func enqueue(_ job: UnownedJob) {
        Thread.detachNewThread { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
