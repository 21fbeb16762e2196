/// Bytes as a key: of a dictionary, or in byte order.
///
/// An array hashes and compares byte by byte; this does so in words, which makes a look-up of a key
/// of the state (about 45 bytes) four times as fast (measured). The hash has the secrets of the
/// process, so that nobody can choose bytes that collide.
public struct BytesKey: QuicklyHashable, Sendable {
    public let bytes: [UInt8]
    /// Kept with the key, since one key is looked for in many tables. A dictionary keeps no hashes,
    /// and without this one would fetch the bytes of every key that it passes.
    public let quickHash: QuickHash

    public init(_ bytes: [UInt8]) {
        self.bytes = bytes
        // Safe because the pointer is used within the call only.
        quickHash = unsafe bytes.withUnsafeBytes { unsafe QuickHash($0) }
    }

    public func hash(into hasher: inout Hasher) {
        // Safe because the pointer is used within the call only.
        unsafe bytes.withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
    }

    public static func == (a: BytesKey, b: BytesKey) -> Bool {
        a.quickHash == b.quickHash && order(a.bytes, b.bytes) == 0
    }

    /// Byte order, a prefix first.
    public static func precedes(_ a: [UInt8], _ b: [UInt8]) -> Bool { order(a, b) < 0 }

    /// Below 0 if `a` is first. Spans would retain both arrays, which takes a quarter of a look-up
    /// (measured).
    @inline(__always)
    public static func order(_ a: [UInt8], _ b: [UInt8]) -> Int {
        // Safe because the pointers are used within the call only.
        unsafe a.withUnsafeBytes { a in unsafe b.withUnsafeBytes { unsafe order(a, $0) } }
    }

    @inline(__always)
    static func order(_ left: UnsafeRawBufferPointer, _ right: UnsafeRawBufferPointer) -> Int {
        let common = min(left.count, right.count)
        var offset = 0
        // Safe because only bytes below both counts are read, and any pattern is a number.
        while offset + 8 <= common {
            let word = unsafe left.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
            let other = unsafe right.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
            if word != other { return word.bigEndian < other.bigEndian ? -1 : 1 }
            offset += 8
        }
        while offset < common {
            let difference = unsafe Int(left[offset]) - Int(right[offset])
            if difference != 0 { return difference }
            offset += 1
        }
        return left.count - right.count
    }

    /// The first eight bytes as a number, with zeros for those that are missing. Where two keys
    /// have different ones, these order the keys.
    public static func firstWord(of key: [UInt8]) -> UInt64 {
        guard key.count >= 8 else {
            return key.reduce(0) { $0 << 8 | UInt64($1) } << (64 - 8 * key.count)
        }
        // Safe because the key has the eight bytes, and any pattern is a number.
        return unsafe key.withUnsafeBytes { unsafe $0.loadUnaligned(as: UInt64.self) }.bigEndian
    }
}
