import Codec
import Cryptography
import Ledger
import Metering
import StateTree
import Synchronization

/// A state that remembers what was read of it: what an answer was made of.
final class StateRecorder: StateReader, Sendable {
    private let base: any StateReader & Sendable
    private let keys = Mutex<Set<BytesKey>>([])
    /// What the answer took from the governance archive.
    let archived = Mutex<[ArchivedProposal]>([])

    init(_ base: any StateReader & Sendable) {
        self.base = base
    }

    var root: Digest { base.root }

    var tree: StateTree { base.tree }

    func value(for key: [UInt8]) -> [UInt8]? {
        note(key)
        return base.value(for: key)
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        let entry = base.firstEntry(from: lower, to: upper)
        if let entry { note(entry.key) }
        return entry
    }

    private func note(_ key: [UInt8]) {
        keys.withLock { _ = $0.insert(BytesKey(key)) }
    }

    /// What was read, in the order of the keys, each with its proof.
    func records() -> [StateRecord] {
        // Each proof hashes a path of the tree.
        WorkMeter.charge(2 * keys.withLock { $0.count }, .item)
        return keys.withLock { $0 }.sorted { BytesKey.precedes($0.bytes, $1.bytes) }.map { key in
            StateRecord(
                key: key.bytes, value: base.value(for: key.bytes),
                proof: StateTree.prove(key.bytes, in: base))
        }
    }
}
