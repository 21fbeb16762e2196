import Codec
import StateTree
import Synchronization

/// Recently used values and tree nodes, so that a block does not ask RocksDB for what the block
/// before it wrote.
///
/// A value is kept with the versions that it is known for, since the executor may read a state that
/// is many commits old. Nodes never change under their key, so every reader may use them. At most
/// about 20 MiB.
final class StateCache: Sendable {
    enum Lookup {
        /// The value, or nil for a key that is known to be absent.
        case known([UInt8]?)
        case unknown
    }

    private struct Entry {
        let value: [UInt8]?
        /// The first version that it is known for.
        let since: UInt64
        /// Whether it holds up to the newest version, and not for that one alone.
        let isCurrent: Bool
    }

    /// Some of the values. With one lock for all, the door and the executor would wait while a
    /// commit goes through a whole block.
    private final class Shard: Sendable {
        struct Content {
            var version: UInt64?
            var entries = Generations<BytesKey, Entry>(countMax: 16_384 / shardCount)
        }

        let content = Mutex(Content())
    }

    private static let shardCount = 32
    /// Larger values are not worth the memory.
    private static let valueBytesMax = 512

    /// A key without fields is one of the few records of the whole chain, like its parameters,
    /// which every block and every question reads.
    private static func isKept(_ value: [UInt8]?, for key: [UInt8]) -> Bool {
        (value?.count ?? 0) <= valueBytesMax || key.count == 3
    }

    private let shards = (0..<shardCount).map { _ in Shard() }
    private let nodes = Mutex(Generations<NodeKey, [UInt8]>(countMax: 8_192))
    private let gaps = Mutex<(version: UInt64?, known: KnownGaps)>((nil, KnownGaps()))

    private static func shard(of key: BytesKey) -> Int {
        key.quickHash.value(seed: 0) & (shardCount - 1)
    }

    func value(for key: [UInt8], at version: UInt64) -> Lookup {
        let key = BytesKey(key)
        return shards[Self.shard(of: key)].content.withLock { content in
            guard let newest = content.version, let entry = content.entries[key],
                entry.since <= version, version <= (entry.isCurrent ? newest : entry.since)
            else { return .unknown }
            return .known(entry.value)
        }
    }

    /// Remembers what a reader of `version` found.
    func found(_ value: [UInt8]?, for key: [UInt8], at version: UInt64) {
        guard Self.isKept(value, for: key) else { return }
        let key = BytesKey(key)
        shards[Self.shard(of: key)].content.withLock { content in
            // A reader that is late takes no value away from those of the newest version.
            guard content.entries[key]?.isCurrent != true else { return }
            let entry = Entry(value: value, since: version, isCurrent: version == content.version)
            content.entries.insert(entry, for: key)
        }
    }

    /// Where a search for the first entry from `lower` on may begin.
    func searchStart(from lower: [UInt8], at version: UInt64) -> [UInt8] {
        gaps.withLock { $0.version == version ? $0.known.start(from: lower) : lower }
    }

    /// Remembers that a reader of `version` found nothing with lower <= key < end.
    func foundNothing(from lower: [UInt8], to end: [UInt8], at version: UInt64) {
        gaps.withLock { gaps in
            guard gaps.version == version else { return }
            gaps.known.add(from: lower, to: end)
        }
    }

    func node(_ key: NodeKey) -> [UInt8]? {
        nodes.withLock { $0[key] }
    }

    func found(_ node: [UInt8], for key: NodeKey) {
        nodes.withLock { $0.insert(node, for: key) }
    }

    /// The state at `version` is the newest, and nothing is known of it yet.
    func begin(at version: UInt64) {
        for shard in shards { shard.content.withLock { $0 = Shard.Content(version: version) } }
        nodes.withLock { $0.removeAll() }
        gaps.withLock { $0 = (version, KnownGaps()) }
    }

    /// Goes on to the version that was just written to the database.
    func commit(_ run: ChangeRun) {
        commit(run.newest, at: run.last.version)
        gaps.withLock { gaps in
            for write in run.newest {
                if write.value == nil {
                    gaps.known.clear(write.key)
                } else {
                    gaps.known.fill(write.key)
                }
            }
            gaps.version = run.last.version
        }
        commit(nodesOf: run)
    }

    /// Only the last node at each path is read again, and only older ones than the run are here.
    private func commit(nodesOf run: ChangeRun) {
        let first = run.versions[0].version
        var paths: Set<TreePath> = []
        let newestFirst = run.versions.reversed().map { changes in
            (0..<changes.nodeList.count).compactMap { place in
                run.versions.count == 1
                    || paths.insert(changes.nodeList.key(at: place).path).inserted
                    ? changes.nodeList[place] : nil
            }
        }
        // The newest go in last, so that older ones do not push them out.
        for (changes, new) in zip(run.versions, newestFirst.reversed()) {
            nodes.withLock { nodes in
                for key in changes.stale where key.version < first { nodes.remove(key) }
                for node in new { nodes.insert(node.bytes, for: node.key) }
            }
        }
    }

    private func commit(_ writes: [StateWrite], at version: UInt64) {
        var parts = [[(key: BytesKey, value: [UInt8]?)]](repeating: [], count: Self.shardCount)
        for write in writes {
            let key = BytesKey(write.key)
            parts[Self.shard(of: key)].append((key, write.value))
        }
        for (shard, writes) in zip(shards, parts) {
            shard.content.withLock { content in
                for (key, value) in writes {
                    guard Self.isKept(value, for: key.bytes) else {
                        content.entries.remove(key)
                        continue
                    }
                    let entry = Entry(value: value, since: version, isCurrent: true)
                    content.entries.insert(entry, for: key)
                }
                content.version = version
            }
        }
    }
}

/// The last used entries, in two generations: when the young one is full, it becomes the old one,
/// and what was not used since the last change is forgotten.
struct Generations<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private var young: [Key: Value] = [:]
    private var old: [Key: Value] = [:]
    private let countMax: Int

    /// - Parameter countMax: entries of one generation.
    init(countMax: Int) {
        self.countMax = countMax
    }

    /// Using an entry makes it young again.
    subscript(key: Key) -> Value? {
        mutating get {
            if let value = young[key] { return value }
            guard let value = old.removeValue(forKey: key) else { return nil }
            insert(value, for: key)
            return value
        }
    }

    mutating func insert(_ value: Value, for key: Key) {
        if young.count >= countMax {
            old = young
            young = [:]
        }
        young[key] = value
    }

    mutating func remove(_ key: Key) {
        young[key] = nil
        old[key] = nil
    }

    mutating func removeAll() {
        young = [:]
        old = [:]
    }

    var count: Int { young.count + old.count }
}
