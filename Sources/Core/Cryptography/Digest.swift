import COpenSSL
import Codec

/// A SHA-256 digest. `Digest.zero`, 32 zero bytes, is the root of an empty list or tree.
public struct Digest: Bytes32 {
    public let words: Words32

    public init(words: Words32) {
        self.words = words
    }

    public static let zero = Digest(words: Words32(0, 0, 0, 0))

    /// `H(tag, x)`: SHA-256 of the tag's 16 bytes and `bytes`.
    public init(_ domain: Domain, _ bytes: [UInt8]) {
        self.init(domain, bytes, in: bytes.indices)
    }

    /// The same for some of the bytes.
    public init(_ domain: Domain, _ bytes: [UInt8], in range: Range<Int>) {
        // Safe because the pointer is used within the call only.
        self = unsafe bytes.withBytes(in: range) { unsafe TaggedHasher.hash(domain, $0) }
    }

    /// `H(tag, digest)`, a leaf that stands for a digest.
    public init(_ domain: Domain, _ digest: Digest) {
        // Safe because the pointer is used within the call only.
        self = unsafe digest.withBytes { unsafe TaggedHasher.hash(domain, $0) }
    }

    /// `H(tag, a ‖ b)`, the step of every Merkle tree.
    public init(_ domain: Domain, _ a: Digest, _ b: Digest) {
        // Safe because eight words without padding are the 64 bytes in order.
        self = unsafe withUnsafeBytes(of: (a.words, b.words)) {
            unsafe TaggedHasher.hash(domain, $0)
        }
    }

    /// `H(tag, value)` of the value's encoding.
    public init(_ domain: Domain, encoding value: some CanonicalCodable) {
        var writer = ByteWriter()
        writer.write(value)
        var hasher = TaggedHasher(domain)
        hasher.update(writer)
        self = hasher.finalize()
    }
}

/// `H(tag, x)` for an `x` that comes in pieces.
///
/// OpenSSL hashes: it uses the processor's instructions for SHA-256, which libsodium does not.
public struct TaggedHasher {
    private var state = SHA256_CTX()

    public init(_ domain: Domain) {
        self.init()
        // Safe because two words are 16 plain bytes.
        unsafe withUnsafeBytes(of: domain.words) { unsafe update(raw: $0) }
    }

    fileprivate init() {
        // Safe because OpenSSL keeps no pointer to the state.
        unsafe SHA256_Init(&state)
    }

    public mutating func update(_ bytes: [UInt8]) {
        // Safe because the pointer is used within the call only.
        unsafe bytes.withUnsafeBytes { unsafe update(raw: $0) }
    }

    public mutating func update(_ writer: borrowing ByteWriter) {
        // Safe because the pointer is used within the call only.
        unsafe writer.forEachPiece { unsafe update(raw: $0) }
    }

    public mutating func update(_ value: some Bytes32) {
        unsafe value.withBytes { unsafe update(raw: $0) }
    }

    /// A fixed-width integer, little-endian.
    public mutating func update(_ value: some FixedWidthInteger) {
        // Safe because an integer has no padding.
        unsafe withUnsafeBytes(of: value.littleEndian) { unsafe update(raw: $0) }
    }

    private mutating func update(raw bytes: UnsafeRawBufferPointer) {
        // Safe because OpenSSL reads `count` bytes, and none of an empty buffer.
        unsafe SHA256_Update(&state, bytes.baseAddress, bytes.count)
    }

    /// `H(tag, x)` in one piece. The trees hash twenty short inputs for each transfer, so this
    /// pads them in place (FIPS 180-4, 5.1.1), and OpenSSL takes whole blocks in one call.
    @inline(__always)
    static func hash(_ domain: Domain, _ bytes: UnsafeRawBufferPointer) -> Digest {
        let count = 16 + bytes.count
        guard count + 9 <= 128 else {
            var hasher = TaggedHasher(domain)
            unsafe hasher.update(raw: bytes)
            return hasher.finalize()
        }
        var blocks = InlineArray<16, UInt64>(repeating: 0)
        let paddedCount = count + 9 <= 64 ? 64 : 128
        (blocks[0], blocks[1]) = domain.words
        blocks[paddedCount / 8 - 1] = UInt64(8 * count).bigEndian
        var hasher = TaggedHasher()
        // Safe because the two blocks have room for the tag, the bytes, one more and the length.
        unsafe withUnsafeMutableBytes(of: &blocks) { blocks in
            unsafe UnsafeMutableRawBufferPointer(rebasing: blocks[16...]).copyMemory(from: bytes)
            unsafe blocks[count] = 0x80
            unsafe hasher.update(raw: UnsafeRawBufferPointer(rebasing: blocks[..<paddedCount]))
        }
        // After whole blocks that end with the padding, the state is the digest.
        let h = hasher.state.h
        func word(_ a: UInt32, _ b: UInt32) -> UInt64 { (UInt64(a) << 32 | UInt64(b)).byteSwapped }
        return Digest(
            words: Words32(word(h.0, h.1), word(h.2, h.3), word(h.4, h.5), word(h.6, h.7)))
    }

    public consuming func finalize() -> Digest {
        var words: (UInt64, UInt64, UInt64, UInt64) = (0, 0, 0, 0)
        // Safe because SHA-256 has 32 bytes, as four words have.
        unsafe withUnsafeMutableBytes(of: &words) {
            _ = unsafe SHA256_Final($0.baseAddress?.assumingMemoryBound(to: UInt8.self), &state)
        }
        return Digest(words: Words32(words.0, words.1, words.2, words.3))
    }
}

/// SHA-256 without a tag, for formats that others defined (BIP-39, Noise).
public func sha256(_ bytes: [UInt8]) -> [UInt8] {
    var hasher = TaggedHasher()
    hasher.update(bytes)
    return hasher.finalize().bytes
}
