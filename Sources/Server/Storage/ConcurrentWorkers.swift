import Dispatch
import StateTree
import Synchronization

/// Spreads jobs over all cores. The caller's thread takes part, so the jobs finish even while every
/// other thread is busy.
struct ConcurrentWorkers: Workers {
    func map<Result: Sendable>(_ count: Int, _ job: @Sendable (Int) -> Result) -> [Result] {
        let results = Mutex([Result?](repeating: nil, count: count))
        DispatchQueue.concurrentPerform(iterations: count) { index in
            let result = job(index)
            results.withLock { $0[index] = result }
        }
        return results.withLock { $0.compactMap(\.self) }
    }
}
