import Codec
import StateTree
import Synchronization

/// The first entries of a key range.
struct Scan: Equatable {
    let lower: [UInt8]
    var entries: [StateEntry] = []
    /// Whether the range has no further entries.
    var isComplete = false

    /// The outer nil means that the scan does not cover `key`.
    func firstEntry(from key: [UInt8]) -> StateEntry?? {
        guard !BytesKey.precedes(key, lower) else { return nil }
        let entry = entries.first { !BytesKey.precedes($0.key, key) }
        return entry != nil || isComplete ? .some(entry) : nil
    }
}

/// Recent scans within one account's records, such as its stake history. A ballot needs four of
/// these searches, and RocksDB seeks through every level for each.
///
/// All keys in such a range share a prefix, so a scan holds until a write under that prefix.
/// Prefixes share slots; a collision only causes a miss.
final class ScanCache: Sendable {
    /// The record kind and half an address.
    private static let prefixBytes = KnownGaps.kindBytes + 16
    private static let slotCount = 1 << 18
    private static let scanBytesMax = 2_048

    private struct Content {
        var version: UInt64?
        /// By slot: no key was written after this version.
        var written: [UInt64] = []
        /// By the range's upper bound, with the version that was read.
        var scans = RowCache<UInt64>(bytesMax: 4 << 20)
    }

    private let content = Mutex(Content())

    static func covers(from lower: [UInt8], to upper: [UInt8]) -> Bool {
        lower.count >= prefixBytes && upper.starts(with: lower.prefix(prefixBytes))
    }

    private static func slot(of key: [UInt8]) -> Int {
        let words = (key[word: 0], key[word: 8], key[word: prefixBytes - 8], UInt64(0))
        return QuickHash(words).value(seed: 0) & (slotCount - 1)
    }

    /// - Precondition: the cache covers the range that ends at `upper`.
    func scan(to upper: [UInt8], at version: UInt64) -> Scan? {
        let (key, slot) = (CacheKey(upper), Self.slot(of: upper))
        let bytes = content.withLock { content -> [UInt8]? in
            guard let newest = content.version, let (read, bytes) = content.scans.row(for: key),
                content.written[slot] <= min(read, version), max(read, version) <= newest
            else { return nil }
            return bytes
        }
        return bytes.flatMap { try? Scan(decoding: $0) }
    }

    func found(_ scan: Scan, to upper: [UInt8], at version: UInt64) {
        let (key, bytes) = (CacheKey(upper), scan.encoded())
        guard upper.count + bytes.count <= Self.scanBytesMax else { return }
        content.withLock { $0.scans.put(key, version, bytes, bytes.indices) }
    }

    func begin(at version: UInt64) {
        let written = [UInt64](repeating: version, count: Self.slotCount)
        content.withLock { $0 = Content(version: version, written: written) }
    }

    func commit(_ writes: [StateWrite], at version: UInt64) {
        let slots = writes.compactMap {
            $0.key.count >= Self.prefixBytes ? Self.slot(of: $0.key) : nil
        }
        content.withLock { content in
            guard content.version != nil else { return }
            for slot in slots { content.written[slot] = version }
            content.version = version
        }
    }
}

extension Scan: CanonicalCodable {
    init(from reader: inout ByteReader) throws(DecodeError) {
        lower = try reader.readByteVector(limit: reader.remaining)
        isComplete = try reader.readBool()
        while reader.remaining > 0 {
            let key = try reader.readByteVector(limit: reader.remaining)
            let value = try reader.readByteVector(limit: reader.remaining)
            entries.append(StateEntry(key: key, value: value))
        }
    }

    func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(lower)
        writer.write(isComplete)
        for entry in entries {
            writer.writeByteVector(entry.key)
            writer.writeByteVector(entry.value)
        }
    }
}
