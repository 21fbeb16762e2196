import Codec
import Cryptography
import Host
import Metering
import StateTree

/// Reads the changesets of the versions in `after + 1 ... through`. The first one that names a key
/// or subtree has what it held at version `after`.
struct ChangeReader: Sendable {
    let rows: DatabaseSnapshot
    let after: UInt64
    let through: UInt64

    /// The outer nil means that the key did not change.
    func oldValue(of key: [UInt8], using index: ChangeIndex) -> [UInt8]?? {
        let shard = StateTree.keyHash(key).index(bits: TreeStore.shardBits)
        let size = Changeset.eraVersions
        let openEra = (through + 1) / size
        for era in (after + 1) / size..<openEra {
            let versions = index.versions(changing: key, era: era, shard: shard) { visit in
                reader(from: max(1, era * size), through: era * size + size - 1).scan(.shard(shard))
                {
                    version, row in
                    for place in 1..<row.count { visit(row.key(at: place), version) }
                    return true
                }
            }
            for version in versions where version > after {
                let old = reader(from: version, through: version).search(key, in: shard)
                if let old { return .some(old) }
            }
        }
        return reader(from: max(after + 1, openEra * size), through: through).search(key, in: shard)
    }

    func failMismatch() -> Never {
        rows.database.failRead("the changesets do not give block \(after)'s root")
    }

    private func reader(from first: UInt64, through last: UInt64) -> ChangeReader {
        ChangeReader(rows: rows, after: first - 1, through: last)
    }

    private func search(_ key: [UInt8], in shard: Int) -> [UInt8]?? {
        var found: [UInt8]?? = .none
        scan(.shard(shard)) { _, row in
            guard let index = (1..<row.count).first(where: { row.order(ofKeyAt: $0, to: key) == 0 })
            else { return true }
            found = .some(row.oldValue(at: index))
            return false
        }
        return found
    }

    /// Visits each changed key of a shard once, or only those of a group if the prefix names one.
    func forEachChange(
        around prefix: KeyPrefix, _ body: (_ key: [UInt8], _ old: [UInt8]?) -> Void
    ) {
        let group = prefix.bits >= HashTrie.depthMin ? Changeset.group(of: prefix) : nil
        var seen: Set<BytesKey> = []
        scan(.shard(prefix.index(bits: TreeStore.shardBits))) { _, row in
            for index in 1..<row.count where group == nil || row.group(at: index) == group {
                let key = row.key(at: index)
                if seen.insert(BytesKey(key)).inserted { body(key, row.oldValue(at: index)) }
            }
            return true
        }
    }

    /// Replaces the shards or groups that changed by buckets with their old hashes.
    func revert(_ tries: [HashTrie], by part: Changeset.Part) -> [HashTrie] {
        var (tries, pending) = (tries, Set(tries.indices))
        scan(part) { _, row in
            let (size, hashes) = (SubtreeHash.byteCount, row.value(at: 0))
            for (place, index) in row.key(at: 0).enumerated() {
                guard pending.remove(Int(index)) != nil else { continue }
                let bytes = Array(hashes.dropFirst(place * size).prefix(size))
                tries[Int(index)] = HashTrie(bucket: .read(bytes, path: rows.database))
            }
            return !pending.isEmpty
        }
        return tries
    }

    /// Visits the created or the removed keys with lower <= key < upper, each key's oldest first.
    func forEachKey(
        _ part: ([UInt8]) -> Changeset.Part, from lower: [UInt8], to upper: [UInt8],
        _ body: (_ key: BytesKey, _ version: UInt64) -> Void
    ) {
        // An upper bound that is only a kind excludes that kind.
        var last = upper
        if last.count == KnownGaps.kindBytes, last[2] > 0 { last[2] -= 1 }
        scan(part(lower), through: part(last)) { version, row in
            var index = firstIndex(of: row.count) { row.order(ofKeyAt: $0, to: lower) >= 0 }
            while index < row.count, row.order(ofKeyAt: index, to: upper) < 0 {
                body(BytesKey(row.key(at: index)), version)
                WorkMeter.charge(1, .scannedItem)
                index += 1
            }
            return true
        }
    }

    /// - Parameter body: returns whether to continue.
    private func scan(
        _ part: Changeset.Part, through last: Changeset.Part? = nil,
        _ body: (_ version: UInt64, _ row: RowList) -> Bool
    ) {
        var first = after + 1
        while first <= through {
            let start = first - first % Changeset.eraVersions
            let end = min(through, start + Changeset.eraVersions - 1)
            var iterator = rows.rows(
                .changes, from: part.rowKey(first), to: (last ?? part).rowKey(end) + [0],
                cache: .pass)
            while let (key, value) = iterator.next() {
                let version = start + UInt64(key[key.count - 1])
                guard (first...end).contains(version) else { continue }
                guard let row = RowList(packed: value), row.count > 0 else {
                    rows.database.failRead("the changeset of block \(version) does not decode")
                }
                guard body(version, row) else { return }
            }
            first = end + 1
        }
    }
}

// In a shard's row, each value starts with a byte for the key's group and whether it existed.
extension RowList {
    fileprivate func group(at index: Int) -> Int { Int(bytes[places[index].value.lowerBound] >> 1) }

    fileprivate func oldValue(at index: Int) -> [UInt8]? {
        let value = places[index].value
        return bytes[value.lowerBound] & 1 == 1 ? bytes.copy(value.dropFirst()) : nil
    }
}
