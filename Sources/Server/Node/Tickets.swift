import Chain
import Synchronization

/// The answers that one request waits for: for each transaction a refusal, or nil if the pool has
/// taken it.
final class TicketBatch: Sendable {
    private struct State {
        var refusals: [Refusal?]
        /// The indices that have no answer yet.
        var missing: Set<Int>
        var continuation: CheckedContinuation<[Refusal?], Never>?
    }

    private let first: UInt64
    private let state: Mutex<State>

    fileprivate init(first: UInt64, count: Int) {
        self.first = first
        state = Mutex(State(refusals: .init(repeating: nil, count: count), missing: Set(0..<count)))
    }

    func ticket(at index: Int) -> UInt64 { first + UInt64(index) }

    fileprivate func index(of ticket: UInt64) -> Int { Int(ticket - first) }

    func resolve(at index: Int, _ refusal: Refusal?) {
        let ready = state.withLock { state -> (CheckedContinuation<[Refusal?], Never>?) in
            guard state.missing.remove(index) != nil else { return nil }
            state.refusals[index] = refusal
            guard state.missing.isEmpty else { return nil }
            defer { state.continuation = nil }
            return state.continuation
        }
        ready?.resume(returning: refusals)
    }

    private var refusals: [Refusal?] { state.withLock { $0.refusals } }

    /// Waits for the last answer.
    func all() async -> [Refusal?] {
        await withCheckedContinuation { continuation in
            let isReady = state.withLock { state in
                guard !state.missing.isEmpty else { return true }
                state.continuation = continuation
                return false
            }
            if isReady {
                continuation.resume(returning: refusals)
            }
        }
    }
}

/// Who waits for which admission.
final class TicketOffice: Sendable {
    private struct State {
        var next: UInt64 = 0
        var open: [UInt64: TicketBatch] = [:]
        var isClosed = false
    }

    private let state = Mutex(State())

    /// How many transactions wait for their admission.
    var openCount: Int { state.withLock { $0.open.count } }

    func open(count: Int) -> TicketBatch {
        let (batch, isClosed) = state.withLock { state in
            let batch = TicketBatch(first: state.next, count: count)
            state.next += UInt64(count)
            if !state.isClosed {
                for index in 0..<count {
                    state.open[batch.ticket(at: index)] = batch
                }
            }
            return (batch, state.isClosed)
        }
        if isClosed {
            for index in 0..<count {
                batch.resolve(at: index, .stopping)
            }
        }
        return batch
    }

    func resolve(_ ticket: UInt64, _ refusal: Refusal?) {
        let batch = state.withLock { $0.open.removeValue(forKey: ticket) }
        guard let batch else { return }
        batch.resolve(at: batch.index(of: ticket), refusal)
    }

    /// Forgets the tickets of a batch that was answered otherwise.
    func close(_ batch: TicketBatch, count: Int) {
        state.withLock { state in
            for index in 0..<count {
                state.open[batch.ticket(at: index)] = nil
            }
        }
    }

    /// Answers everybody who still waits.
    func closeAll() {
        let open = state.withLock { state in
            state.isClosed = true
            defer { state.open = [:] }
            return state.open
        }
        for (ticket, batch) in open {
            batch.resolve(at: batch.index(of: ticket), .stopping)
        }
    }
}
