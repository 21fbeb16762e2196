import Codec

/// The last used rows, each with a note, in two generations: when the young one is full it becomes
/// the old one, and what was not used since the last such change is forgotten.
///
/// A row's note, key and value lie together, and a new value of the same length takes the place of
/// the old. So a search fetches two places from memory, and no row is an allocation.
struct RowCache<Note: BitwiseCopyable & Sendable>: Sendable {
    private var young = Generation()
    private var old = Generation()
    private let bytesMax: Int

    /// - Parameter bytesMax: of the rows of one generation.
    init(bytesMax: Int) {
        self.bytesMax = bytesMax
    }

    var byteCount: Int { young.bytes.count + old.bytes.count }

    mutating func row(for key: CacheKey) -> (note: Note, value: [UInt8])? {
        withRow(for: key) { note, bytes, value in (note, bytes.copy(value)) }
    }

    /// Lends a row's note and where its value lies in some bytes. Keeping those bytes would make
    /// the cache copy them. Using a row makes it young again.
    mutating func withRow<Result>(
        for key: CacheKey, _ body: (Note, [UInt8], Range<Int>) -> Result
    ) -> Result? {
        if let start = young.start(of: key) {
            let head = young.head(at: start)
            return body(head.note, young.bytes, head.value(from: start))
        }
        guard let start = old.start(of: key) else { return nil }
        let head = old.head(at: start)
        let value = old.bytes.copy(head.value(from: start))
        put(key, head.note, value, value.indices)
        return body(head.note, value, value.indices)
    }

    /// - Parameter value: where it is in `bytes`.
    mutating func put(_ key: CacheKey, _ note: Note, _ bytes: [UInt8], _ value: Range<Int>) {
        let head = Head(
            note: note, keyCount: UInt16(key.range.count), valueCount: UInt32(value.count))
        if let start = young.start(of: key) {
            guard young.head(at: start).valueCount != head.valueCount else {
                return young.overwrite(at: start, head, bytes, value)
            }
            young.starts.remove(start, for: key.hash)
        }
        if young.bytes.count + head.value(from: 0).upperBound > bytesMax {
            swap(&young, &old)
            young.bytes.removeAll(keepingCapacity: true)
            young.starts = HashSlots()
        }
        // The system gives memory only for the pages that are written to.
        young.bytes.reserveCapacity(bytesMax)
        young.append(key, head, bytes, value)
    }

    mutating func remove(_ key: CacheKey) {
        if let start = young.start(of: key) { young.starts.remove(start, for: key.hash) }
        if let start = old.start(of: key) { old.starts.remove(start, for: key.hash) }
    }

    /// What a row begins with; its key and its value follow.
    private struct Head: BitwiseCopyable {
        let note: Note
        let keyCount: UInt16
        let valueCount: UInt32

        static var byteCount: Int { MemoryLayout<Head>.size }

        func key(from start: Int) -> Range<Int> {
            start + Self.byteCount..<start + Self.byteCount + Int(keyCount)
        }

        func value(from start: Int) -> Range<Int> {
            key(from: start).upperBound..<key(from: start).upperBound + Int(valueCount)
        }
    }

    private struct Generation {
        var bytes: [UInt8] = []
        var starts = HashSlots()

        func start(of key: CacheKey) -> Int? {
            starts.number(of: key.hash) {
                bytes.order(head(at: $0).key(from: $0), to: key.bytes, key.range) == 0
            }
        }

        func head(at start: Int) -> Head {
            // Safe because a head was written at each start.
            unsafe bytes.withBytes(in: start..<start + Head.byteCount) {
                unsafe $0.loadUnaligned(as: Head.self)
            }
        }

        mutating func append(_ key: CacheKey, _ head: Head, _ source: [UInt8], _ value: Range<Int>)
        {
            starts.insert(bytes.count, for: key.hash)
            // Safe because the array copies the bytes.
            unsafe withUnsafeBytes(of: head) { unsafe bytes.append(contentsOf: $0) }
            unsafe key.bytes.withBytes(in: key.range) { unsafe bytes.append(contentsOf: $0) }
            unsafe source.withBytes(in: value) { unsafe bytes.append(contentsOf: $0) }
        }

        mutating func overwrite(at start: Int, _ head: Head, _ source: [UInt8], _ value: Range<Int>)
        {
            let place = head.value(from: start)
            precondition(place.upperBound <= bytes.count, "a row is within its generation")
            // Safe because the row ends within the bytes, and its head has the value's length.
            unsafe bytes.withUnsafeMutableBytes { bytes in
                unsafe bytes.storeBytes(of: head, toByteOffset: start, as: Head.self)
                let target = unsafe UnsafeMutableRawBufferPointer(rebasing: bytes[place])
                unsafe source.withBytes(in: value) { unsafe target.copyMemory(from: $0) }
            }
        }
    }
}

/// A key of a `RowCache`, which may lie among other bytes.
struct CacheKey {
    let bytes: [UInt8]
    let range: Range<Int>
    let hash: QuickHash
}

extension CacheKey {
    init(_ bytes: [UInt8]) {
        self.init(bytes, in: bytes.indices)
    }

    init(_ bytes: [UInt8], in range: Range<Int>) {
        self.init(bytes: bytes, range: range, hash: bytes.quickHash(range))
    }
}
