import Dispatch
import Synchronization

/// Jobs that begin in the order in which they came, a bounded number at a time. A thread goes on to
/// the next job by itself, so that no other is woken for it.
final class WorkQueue: Sendable {
    typealias Job = @Sendable () -> Void

    private struct State {
        /// The next one is last.
        var front: [Job] = []
        /// These follow them, the next one first.
        var back: [Job] = []
        var workerCount = 0
    }

    private let threads: DispatchQueue
    private let workersMax: Int
    private let state = Mutex(State())

    /// - Parameter threads: a concurrent queue.
    init(on threads: DispatchQueue, workersMax: Int) {
        precondition(workersMax > 0, "a queue has a worker")
        self.threads = threads
        self.workersMax = workersMax
    }

    func add(_ job: @escaping Job) {
        let needsWorker = state.withLock { state in
            state.back.append(job)
            guard state.workerCount < workersMax else { return false }
            state.workerCount += 1
            return true
        }
        guard needsWorker else { return }
        threads.async { [self] in
            while let job = next() { job() }
        }
    }

    /// Nil ends the worker that asks.
    private func next() -> Job? {
        state.withLock { state in
            if state.front.isEmpty { (state.front, state.back) = (state.back.reversed(), []) }
            if state.front.isEmpty { state.workerCount -= 1 }
            return state.front.popLast()
        }
    }
}
