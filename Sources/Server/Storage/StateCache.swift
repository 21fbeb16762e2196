import Codec
import StateTree
import Synchronization

/// Recently used values, so that a block does not ask RocksDB for what the block before it wrote.
///
/// A value is kept with the versions that it is known for, since the executor may read a state that
/// is many commits old. Values and scans take at most about 24 MiB.
final class StateCache: Sendable {
    enum Lookup {
        /// The value, or nil for a key that is known to be absent.
        case known([UInt8]?)
        case unknown
    }

    private struct Entry: BitwiseCopyable {
        /// The first version that it is known for.
        let since: UInt64
        /// Whether it holds up to the newest version, and not for that one alone.
        let isCurrent: Bool
        let isAbsent: Bool
    }

    /// Some of the values. With one lock for all, the door and the executor would wait while a
    /// commit goes through a whole block.
    private final class Shard: Sendable {
        struct Content {
            var version: UInt64?
            var entries = RowCache<Entry>(bytesMax: (4 << 20) / shardCount)
        }

        let content = Mutex(Content())
    }

    private static let shardCount = 32
    /// Larger values are not worth the memory.
    private static let valueBytesMax = 512

    /// A key without fields is one of the few records of the whole chain, like its parameters,
    /// which every block and every question reads.
    private static func isKept(valueCount: Int, keyCount: Int) -> Bool {
        keyCount == 3 || valueCount <= valueBytesMax && keyCount <= StateLimits.keyBytesMax
    }

    private let shards = (0..<shardCount).map { _ in Shard() }
    let scans = ScanCache()
    let changes = ChangeIndex()
    private let gaps = Mutex<(version: UInt64?, known: KnownGaps)>((nil, KnownGaps()))

    /// The seed is not that of the shard's own table, whose keys would else crowd into few slots.
    private static func shard(of hash: QuickHash) -> Int {
        hash.value(seed: 1) & (shardCount - 1)
    }

    func value(for key: [UInt8], at version: UInt64) -> Lookup {
        let key = CacheKey(key)
        return shards[Self.shard(of: key.hash)].content.withLock { content in
            guard let newest = content.version, let (entry, value) = content.entries.row(for: key),
                entry.since <= version, version <= (entry.isCurrent ? newest : entry.since)
            else { return .unknown }
            return .known(entry.isAbsent ? nil : value)
        }
    }

    /// Remembers what a reader of `version` found.
    func found(_ value: [UInt8]?, for key: [UInt8], at version: UInt64) {
        let (key, bytes) = (CacheKey(key), value ?? [])
        guard Self.isKept(valueCount: bytes.count, keyCount: key.range.count) else { return }
        shards[Self.shard(of: key.hash)].content.withLock { content in
            // A reader that is late takes no value away from those of the newest version.
            let isCurrent = content.entries.withRow(for: key) { note, _, _ in note.isCurrent }
            guard isCurrent != true else { return }
            let entry = Entry(
                since: version, isCurrent: version == content.version, isAbsent: value == nil)
            content.entries.put(key, entry, bytes, bytes.indices)
        }
    }

    /// Where a search for the first entry from `lower` on may begin; nil for a reader that is late,
    /// of whose version nothing is remembered.
    func searchStart(from lower: [UInt8], at version: UInt64) -> [UInt8]? {
        gaps.withLock { $0.version == version ? $0.known.start(from: lower) : nil }
    }

    /// Remembers that a reader of `version` found nothing with lower <= key < end.
    func foundNothing(from lower: [UInt8], to end: [UInt8], at version: UInt64) {
        gaps.withLock { gaps in
            guard gaps.version == version else { return }
            gaps.known.add(from: lower, to: end)
        }
    }

    /// The state at `version` is the newest, and nothing is known of it yet.
    func begin(at version: UInt64) {
        for shard in shards { shard.content.withLock { $0 = Shard.Content(version: version) } }
        scans.begin(at: version)
        changes.forget(before: .max)
        gaps.withLock { $0 = (version, KnownGaps()) }
    }

    /// Goes on to the version that was just written to the database.
    func commit(_ run: ChangeRun) {
        commit(run.newest, at: run.last.version)
        scans.commit(run.newest, at: run.last.version)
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
    }

    private func commit(_ writes: [StateWrite], at version: UInt64) {
        var parts = [[(key: CacheKey, value: [UInt8]?)]](repeating: [], count: Self.shardCount)
        for write in writes {
            let key = CacheKey(write.key)
            parts[Self.shard(of: key.hash)].append((key, write.value))
        }
        for (shard, writes) in zip(shards, parts) {
            shard.content.withLock { content in
                for (key, value) in writes {
                    let bytes = value ?? []
                    guard Self.isKept(valueCount: bytes.count, keyCount: key.range.count) else {
                        content.entries.remove(key)
                        continue
                    }
                    let entry = Entry(since: version, isCurrent: true, isAbsent: value == nil)
                    content.entries.put(key, entry, bytes, bytes.indices)
                }
                content.version = version
            }
        }
    }
}
