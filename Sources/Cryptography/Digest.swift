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
        var hasher = TaggedHasher(domain)
        hasher.update(bytes)
        self = hasher.finalize()
    }

    /// `H(tag, digest)`, a leaf that stands for a digest.
    public init(_ domain: Domain, _ digest: Digest) {
        var hasher = TaggedHasher(domain)
        hasher.update(digest)
        self = hasher.finalize()
    }

    /// `H(tag, a ‖ b)`, the step of every Merkle tree.
    public init(_ domain: Domain, _ a: Digest, _ b: Digest) {
        self = TaggedHasher.hash(domain, a.words, b.words)
    }

    /// `H(tag, value)` of the value's encoding.
    public init(_ domain: Domain, encoding value: some CanonicalCodable) {
        // A receipt fits, so that a block's many grow no array.
        var writer = ByteWriter(capacity: 256)
        writer.write(value)
        self.init(domain, writer.bytes)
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

    /// `H(tag, a ‖ b)` in one piece, which is faster than in three.
    static func hash(_ domain: Domain, _ a: Words32, _ b: Words32) -> Digest {
        var hasher = TaggedHasher()
        // Safe because ten words without padding are the 80 bytes in order.
        unsafe withUnsafeBytes(of: (domain.words, a, b)) { unsafe hasher.update(raw: $0) }
        return hasher.finalize()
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
