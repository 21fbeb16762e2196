import Codec

/// What a passkey signs besides the challenge (WebAuthn 3, 6.1 and 5.8.1).
///
/// The verifier writes the beginning of the client data itself and parses nothing, so no two
/// readers of JSON can disagree. Authenticators keep a key to its domain, so that origin, domain
/// and counter are not checked.
public struct PasskeyAssertion: CanonicalCodable, Hashable, Sendable {
    public static let authenticatorBytes = 37...256
    public static let restBytesMax = 512

    public let authenticatorData: [UInt8]
    /// The client data behind the quotation mark that ends the challenge.
    public let rest: [UInt8]

    /// Nil if a length is out of its bounds.
    public init?(authenticatorData: [UInt8], rest: [UInt8]) {
        guard Self.authenticatorBytes.contains(authenticatorData.count),
            rest.count <= Self.restBytesMax
        else { return nil }
        self.authenticatorData = authenticatorData
        self.rest = rest
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let data = try reader.readByteVector(limit: Self.authenticatorBytes.upperBound)
        let rest = try reader.readByteVector(limit: Self.restBytesMax)
        guard let assertion = PasskeyAssertion(authenticatorData: data, rest: rest) else {
            throw .invalidValue(type: "PasskeyAssertion")
        }
        self = assertion
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(authenticatorData)
        writer.writeByteVector(rest)
    }

    /// Whether `signature` is the key's over this challenge, by a person who was present and
    /// verified.
    public func isValid(_ signature: Signature, by key: P256Key, for challenge: [UInt8]) -> Bool {
        let presentAndVerified: UInt8 = 0b101
        guard authenticatorData[32] & presentAndVerified == presentAndVerified else { return false }
        let clientData =
            Array(#"{"type":"webauthn.get","challenge":""#.utf8) + challenge.base64URL
            + [UInt8(ascii: "\"")] + rest
        return key.isValid(signature, for: authenticatorData + sha256(clientData))
    }
}

extension [UInt8] {
    /// The characters of RFC 4648, section 5, without padding.
    public var base64URL: [UInt8] {
        let alphabet = [UInt8](
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
        return stride(from: 0, to: 8 * count, by: 6).map { bit in
            let next = bit / 8 + 1 < count ? self[bit / 8 + 1] : 0
            let pair = Int(self[bit / 8]) << 8 | Int(next)
            return alphabet[pair >> (10 - bit % 8) & 63]
        }
    }
}
