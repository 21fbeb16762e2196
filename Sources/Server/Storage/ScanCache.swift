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
        fileprivate enum Kind: BitwiseCopyable { case account, prefix, range }

        fileprivate let kind: Kind
        fileprivate let key: CacheKey
        fileprivate let slot: Int

        /// - Precondition: the key is that of an account record.
        init(accountOf key: [UInt8]) {
            self.init(.account, key, AccountRecordKey.kindBytes..<AccountRecordKey.prefixBytes)
        }

        /// The records that share a key's kind and address.
        init(prefixOf key: [UInt8]) { self.init(.prefix, key, 0..<AccountRecordKey.prefixBytes) }

        /// Nil unless the range lies under one address.
        init?(from lower: [UInt8], to upper: [UInt8]) {
            guard min(lower.count, upper.count) >= prefixBytes,
                upper.order(0..<prefixBytes, to: lower, 0..<prefixBytes) == 0
            else { return nil }
            self.init(.range, upper, upper.indices)
        }

        private init(_ kind: Kind, _ bytes: [UInt8], _ range: Range<Int>) {
            (self.kind, key, slot) = (kind, CacheKey(bytes, in: range), ScanCache.slot(of: bytes))
        }
    }

    private struct Note: BitwiseCopyable {
        /// The version that was read.
        let version: UInt64
        /// Subjects of different kinds can have the same key.
        let kind: Subject.Kind
    }

    private struct Content {
        var version: UInt64?
        /// By slot: no key was written after this version.
        var written: [UInt64] = []
        var scans = RowCache<Note>(bytesMax: 4 << 20)
    }

    private let content = Mutex(Content())

    private static func slot(of key: [UInt8]) -> Int {
        let words = (key[word: prefixBytes - 16], key[word: prefixBytes - 8], UInt64(0), UInt64(0))
        return QuickHash(words).value(seed: 0) & (slotCount - 1)
    }

    /// Lends the cached scan, if it holds at this version.
    func withScan<Result>(of subject: Subject, at version: UInt64, _ body: (Scan) -> Result)
        -> Result?
    {
        var result: Result?
        content.withLock { content in
            guard let newest = content.version else { return }
            let written = content.written[subject.slot]
            _ = content.scans.withRow(for: subject.key) { note, bytes, range in
                guard note.kind == subject.kind, written <= min(note.version, version),
                    max(note.version, version) <= newest
                else { return }
                result = body(Scan(bytes: bytes, range: range))
            }
        }
        return result
    }

    func found(_ scan: Scan, of subject: Subject, at version: UInt64) {
        let note = Note(version: version, kind: subject.kind)
        content.withLock { $0.scans.put(subject.key, note, scan.bytes, scan.range) }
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
