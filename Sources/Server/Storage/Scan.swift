import Codec
import StateTree

/// The first entries of a key range, packed for the cache. Lookups copy only their result.
///
/// In each result, the outer nil means that the scan does not cover the key.
struct Scan {
    /// The range's lower bound and whether no further entries follow, then the entries.
    let bytes: [UInt8]
    /// Where the scan lies in `bytes`, which may be a whole cache.
    let range: Range<Int>

    func value(for key: [UInt8]) -> [UInt8]?? {
        guard let first = place(from: key) else { return nil }
        guard let first, bytes.order(first.key, to: key) == 0 else { return .some(nil) }
        return bytes.copy(first.value)
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry?? {
        guard let first = place(from: lower) else { return nil }
        guard let first, bytes.order(first.key, to: upper) < 0 else { return .some(nil) }
        return StateEntry(key: bytes.copy(first.key), value: bytes.copy(first.value))
    }

    private func place(from key: [UInt8]) -> RowList.Place?? {
        var rows = PackedRows(bytes, in: range)
        guard let head = rows.next(), bytes.order(head.key, to: key) <= 0 else { return nil }
        while let row = rows.next() {
            if bytes.order(row.key, to: key) >= 0 { return row }
        }
        return bytes[head.value.lowerBound] == 1 ? .some(nil) : nil
    }
}

extension Scan {
    /// Packs as many entries as are worth the memory.
    struct Builder {
        private static let bytesMax = 2_048

        private var writer = ByteWriter(capacity: 512)
        private let flagOffset: Int
        private var byteCount = 0

        init(from lower: [UInt8]) {
            writer.writeByteVector(lower)
            writer.writeLength(1)
            flagOffset = writer.count
            writer.write(false)
        }

        private var isFull: Bool { byteCount > Self.bytesMax }

        /// - Parameters:
        ///   - key: writes exactly `keyCount` bytes.
        ///   - value: writes exactly `valueCount` bytes.
        mutating func add(
            keyCount: Int, valueCount: Int, key: (inout ByteWriter) -> Void,
            value: (inout ByteWriter) -> Void
        ) {
            byteCount += keyCount + valueCount
            guard !isFull else { return }
            writer.writeLength(keyCount)
            key(&writer)
            writer.writeLength(valueCount)
            value(&writer)
        }

        mutating func finish(isComplete: Bool) -> Scan {
            var bytes = writer.take()
            bytes[flagOffset] = isComplete && !isFull ? 1 : 0
            return Scan(bytes: bytes, range: bytes.indices)
        }
    }

    init(from lower: [UInt8], _ entries: [StateEntry], isComplete: Bool) {
        var builder = Builder(from: lower)
        for entry in entries {
            builder.add(
                keyCount: entry.key.count, valueCount: entry.value.count,
                key: { $0.writeBytes(entry.key) }, value: { $0.writeBytes(entry.value) })
        }
        self = builder.finish(isComplete: isComplete)
    }
}
