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
    private static func order(_ a: [UInt8], _ b: [UInt8]) -> Int {
        // Safe because only bytes below both counts are read, and any pattern is a number.
        unsafe a.withUnsafeBytes { left in
            unsafe b.withUnsafeBytes { right in
                let common = min(left.count, right.count)
                var offset = 0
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
        }
    }
}
