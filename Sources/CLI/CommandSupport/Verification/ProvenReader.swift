import Chain
import Cryptography
import LightClient
import StateTree
import Synchronization

/// The part of a state that a node has proven, as what answers are made of.
final class ProvenReader: StateReader, Sendable {
    private let state: ProvenState
    private let lists = Mutex(false)
    /// The ledger relies on records that every state has: where one is missing, nothing can go on.
    private let endAsIncomplete: @Sendable () -> Never

    /// - Parameter endAsIncomplete: is called for what is not proven: the node has left it out, or
    ///   is of another version.
    init(_ state: ProvenState, orElse endAsIncomplete: @Sendable @escaping () -> Never) {
        self.state = state
        self.endAsIncomplete = endAsIncomplete
    }

    /// Whether an answer has what was found by looking on from a key: no proof shows that nothing
    /// is missing there.
    var hasLists: Bool { lists.withLock { $0 } }

    var root: Digest { state.root }

    func value(for key: [UInt8]) -> [UInt8]? {
        guard let entry = state.entry(for: key) else { endAsIncomplete() }
        return entry.value
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        lists.withLock { $0 = true }
        return state.firstEntry(from: lower, to: upper)
    }
}
