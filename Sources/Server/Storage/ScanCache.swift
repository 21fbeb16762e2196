import Codec
import StateTree
import Synchronization

/// Recent scans of what belongs to one address: all its account records, its records of one other
/// kind, or a range such as a validator's stake history. Admission loads them, and execution reuses
/// them.
///
/// A scan holds until a write under its address. Addresses share slots; a collision only causes a
/// miss.
final class ScanCache: Sendable {
    /// The record kind and half an address.
    private static let prefixBytes = KnownGaps.kindBytes + 16
    private static let slotCount = 1 << 18

    /// What was scanned.
    struct Subject {
        fileprivate let key: CacheKey
        fileprivate let slot: Int

        /// - Precondition: the key is that of an account record.
        init(accountOf key: [UInt8]) {
            self.key = CacheKey(AccountRecordKey.address(of: key) + [0])
            slot = ScanCache.slot(of: key)
        }

        /// The records that share a key's kind and address.
        init(prefixOf key: [UInt8]) {
            self.key = CacheKey(key.copy(0..<AccountRecordKey.prefixBytes) + [2])
            slot = ScanCache.slot(of: key)
        }

        /// Nil unless the range lies under one address.
        init?(from lower: [UInt8], to upper: [UInt8]) {
            guard lower.count >= prefixBytes, upper.starts(with: lower.prefix(prefixBytes)) else {
                return nil
            }
            (key, slot) = (CacheKey(upper + [1]), ScanCache.slot(of: upper))
        }
    }

    private struct Content {
        var version: UInt64?
        /// By slot: no key was written after this version.
        var written: [UInt64] = []
        /// By subject, with the version that was read.
        var scans = RowCache<UInt64>(bytesMax: 4 << 20)
    }

    private let content = Mutex(Content())

    private static func slot(of key: [UInt8]) -> Int {
        let words = (key[word: prefixBytes - 16], key[word: prefixBytes - 8], UInt64(0), UInt64(0))
        return QuickHash(words).value(seed: 0) & (slotCount - 1)
    }

    func scan(of subject: Subject, at version: UInt64) -> Scan? {
        let (key, slot) = (subject.key, subject.slot)
        let bytes = content.withLock { content -> [UInt8]? in
            guard let newest = content.version, let (read, bytes) = content.scans.row(for: key),
                content.written[slot] <= min(read, version), max(read, version) <= newest
            else { return nil }
            return bytes
        }
        return bytes.map(Scan.init(packed:))
    }

    func found(_ scan: Scan, of subject: Subject, at version: UInt64) {
        content.withLock { $0.scans.put(subject.key, version, scan.packed, scan.packed.indices) }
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
