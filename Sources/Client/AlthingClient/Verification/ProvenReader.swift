import Chain
import Cryptography
import Foundation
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
        state.withLock { $0 = nil }
        reportIncomplete()
        pthread_exit(nil)
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        lists.store(true, ordering: .relaxed)
        return state.withLock { $0?.firstEntry(from: lower, to: upper) }
    }
}

private final class ThreadPerJob: TaskExecutor {
    static let shared = ThreadPerJob()

    func enqueue(_ job: UnownedJob) {
        Thread.detachNewThread { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
