import Codec
import StateTree

/// The first entries of a key range, packed for the cache.
struct Scan: Equatable {
    private static let bytesMax = 2_048

    /// The range's lower bound and whether no further entries follow, then the entries.
    let packed: [UInt8]

    /// The outer nil means that the scan does not cover `key`.
    func firstEntry(from key: [UInt8]) -> StateEntry?? {
        guard let rows = RowList(packed: packed), rows.order(ofKeyAt: 0, to: key) <= 0 else {
            return nil
        }
        for row in 1..<rows.count where rows.order(ofKeyAt: row, to: key) >= 0 {
            return StateEntry(key: rows.key(at: row), value: rows.value(at: row))
        }
        return packed[rows.places[0].value.lowerBound] == 1 ? .some(nil) : nil
    }
}

extension Scan {
    /// Keeps as many entries as are worth the memory.
    init(from lower: [UInt8], _ entries: [StateEntry], isComplete: Bool) {
        var byteCount = 0
        let kept = entries.prefix {
            byteCount += $0.key.count + $0.value.count
            return byteCount <= Self.bytesMax
        }
        var writer = ByteWriter(capacity: 512)
        writer.pack(lower, [isComplete && kept.count == entries.count ? 1 : 0])
        for entry in kept { writer.pack(entry.key, entry.value) }
        packed = writer.take()
    }
}
