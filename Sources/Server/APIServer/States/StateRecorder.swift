import API
import Chain
import Codec
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree
import Synchronization

/// A state that remembers what was read of it: what an answer was made of.
final class StateRecorder: StateReader, Sendable {
    /// A past proof can take milliseconds, so other tasks get a turn after this much work.
    private static let sliceNanoseconds = 10_000_000
    /// A query keeps its version of the tree in memory, so it must end. Only hundreds of proofs at
    /// an old height of a busy chain are charged this much.
    static let nanosecondsMax = 20_000_000_000

    private let base: any StateReader & Sendable
    private let keys = Mutex<Set<BytesKey>>([])
    /// What the answer took from the governance archive.
    let archived = Mutex<[ArchivedProposal]>([])
    let motions = Mutex<[MotionID: ArchivedMotion]>([:])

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
        if KeyLink.isLinked(from: lower, to: upper) { noteLink(from: lower) }
        if let range = CountedRange(from: lower, to: upper) { noteAll(of: range) }
        // With the last number, a client can ask for every asset that the list lacks.
        if upper == StateKey.asset(AssetID(.max)).bytes { note(StateKey.assets(.lastAsset).bytes) }
        return entry
    }

    /// Records a range's count and all its keys, which show that a search skipped nothing.
    private func noteAll(of range: CountedRange) {
        guard CountedRange.areKept(over: base),
            keys.withLock({ $0.insert(BytesKey(range.count.bytes)).inserted })
        else { return }
        _ = range.recount(in: State(over: self))
    }

    /// Records the link which shows that a search skipped nothing, or that there is none yet.
    private func noteLink(from lower: [UInt8]) {
        let link = base.firstEntry(from: KeyLink.recordKey(of: lower), to: KeyLink.records.upper)
        if let link, KeyLink(recordKey: link.key, value: link.value).isFirst(from: lower) {
            note(link.key)
        } else {
            note(KeyLink.recordKey(of: KeyLink.end))
        }
    }

    private func note(_ key: [UInt8]) {
        keys.withLock { _ = $0.insert(BytesKey(key)) }
    }

    /// What was read, in the order of the keys, each with its proof.
    func records() async throws(Problem) -> [StateRecord] {
        // Each proof hashes a path of the tree.
        WorkMeter.charge(2 * keys.withLock { $0.count }, .item)
        var (records, pause) = ([StateRecord](), Self.sliceNanoseconds)
        for key in keys.withLock({ $0 }).map(\.bytes).sorted(by: BytesKey.precedes) {
            let proof = StateTree.prove(key, in: base)
            records.append(StateRecord(key: key, value: base.value(for: key), proof: proof))
            guard let spent = WorkMeter.current?.nanoseconds, spent > pause else { continue }
            guard spent <= Self.nanosecondsMax else {
                throw Problem(
                    .badParameter, "Proving this many records at this height takes too long.",
                    hint: "Use a smaller page or a more recent height.")
            }
            pause = spent + Self.sliceNanoseconds
            await Task.yield()
        }
        return records
    }
}
