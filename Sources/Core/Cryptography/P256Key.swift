import COpenSSL
import Codec

/// A public key of the curve P-256, which phones, smart cards and passkeys have: a compressed point
/// of 33 bytes (SEC 1, 2.3.3).
public struct P256Key: CanonicalCodable, Hashable, Comparable, Sendable {
    private let isOdd: Bool
    private let x: Digest

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let form = try reader.readUInt8()
        guard form == 2 || form == 3 else { throw .invalidValue(type: "P256Key") }
        (isOdd, x) = (form == 3, try reader.read())
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(UInt8(isOdd ? 3 : 2), x)
    }

    /// The key from 66 lower-case hexadecimal digits.
    public init?(hex: String) {
        guard let bytes = [UInt8](hex: hex), let key = try? P256Key(decoding: bytes) else {
            return nil
        }
        self = key
    }

    /// Compares as the encodings do.
    public static func < (a: P256Key, b: P256Key) -> Bool {
        a.isOdd == b.isOdd ? a.x < b.x : b.isOdd
    }

    /// Whether the bytes are the one encoding of a point of the curve.
    public var isPoint: Bool { withPoint { _ in true } }

    /// Whether `signature`, r ‖ s, is this key's ECDSA signature over the SHA-256 of `message`.
    ///
    /// Of s and n − s only the lower one is valid: else a stranger could give a transaction another
    /// id. The project checks the ranges itself, so that no library's habits decide them.
    public func isValid(_ signature: Signature, for message: [UInt8]) -> Bool {
        let (r, s) = (Digest(words: signature.r), Digest(words: signature.s))
        guard r != .zero, r < Self.order, s != .zero, !(Self.halfOrder < s) else { return false }
        let digest = sha256(message)
        return withPoint { key in
            // Safe because each number has 32 bytes, and `parts` owns both until it is freed.
            guard let parts = unsafe ECDSA_SIG_new(),
                unsafe ECDSA_SIG_set0(
                    parts, BN_bin2bn(r.bytes, 32, nil), BN_bin2bn(s.bytes, 32, nil)) == 1
            else { preconditionFailure("OpenSSL has memory for a signature") }
            defer { unsafe ECDSA_SIG_free(parts) }
            return unsafe ECDSA_do_verify(digest, 32, parts, key) == 1
        }
    }

    /// What `body` says of the key as OpenSSL holds it; false if it is no point.
    private func withPoint(_ body: (OpaquePointer) -> Bool) -> Bool {
        guard x < Self.prime else { return false }
        // Safe because the key is used within this call only, and the group is only read.
        guard let key = unsafe EC_KEY_new(), unsafe EC_KEY_set_group(key, Self.group) == 1 else {
            preconditionFailure("OpenSSL has the curve P-256, and memory for a key")
        }
        defer {
            unsafe EC_KEY_free(key)
            // OpenSSL would show what it refused here to the thread's next user.
            ERR_clear_error()
        }
        return unsafe EC_KEY_oct2key(key, encoded(), 33, nil) == 1 && body(key)
    }

    // Safe because nobody changes the group after it is made.
    nonisolated(unsafe) private static let group = unsafe EC_GROUP_new_by_curve_name(
        NID_X9_62_prime256v1)

    // NIST SP 800-186, 3.2.1.3. A digest compares as a big-endian number does.
    private static let prime = number(
        "ffffffff00000001000000000000000000000000ffffffffffffffffffffffff")
    private static let order = number(
        "ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551")
    private static let halfOrder = number(
        "7fffffff800000007fffffffffffffffde737d56d38bcf4279dce5617e3192a8")

    private static func number(_ hex: String) -> Digest {
        guard let number = Digest(hex: hex) else { preconditionFailure("32 bytes: \(hex)") }
        return number
    }
}
