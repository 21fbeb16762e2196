/// Bytes as a key: of a dictionary, or in byte order.
///
/// An array hashes and compares byte by byte; this does so in words, which makes a look-up of a key
/// of the state (about 45 bytes) four times as fast (measured). The hash is that of the standard
/// library, with the seed of the process, so that nobody can choose bytes that collide.
public struct BytesKey: Hashable, Comparable, Sendable {
    public let bytes: [UInt8]

    public init(_ bytes: [UInt8]) {
        self.bytes = bytes
    }

    public func hash(into hasher: inout Hasher) {
        // Safe because the pointer is used within the call only.
        unsafe bytes.withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
    }

    public static func == (a: BytesKey, b: BytesKey) -> Bool {
        a.bytes.count == b.bytes.count && order(a.bytes, b.bytes) == 0
    }

    /// Byte order, a prefix first.
    public static func < (a: BytesKey, b: BytesKey) -> Bool { order(a.bytes, b.bytes) < 0 }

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
