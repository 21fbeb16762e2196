import Chain
import Codec
import Cryptography
import Foundation
import Terminal

/// Converts an SSH key and its signatures to the ledger's formats.
///
/// Source: RFC 8709, sections 4 and 6 (Ed25519); RFC 5656, section 3.1 (ECDSA).
struct SSHIdentity {
    /// The order of P-256 (NIST SP 800-186, 3.2.1.3).
    private static let order: (high: UInt128, low: UInt128) = (
        0xffff_ffff_0000_0000_ffff_ffff_ffff_ffff, 0xbce6_faad_a717_9e84_f3b9_cac2_fc63_2551
    )

    let key: AccountKey
    let blob: [UInt8]
    let comment: String

    /// Nil for a key that the ledger does not accept.
    init?(blob: [UInt8], comment: [UInt8]) {
        var fields = SSHFields(blob)
        let key: AccountKey?
        switch String(decoding: fields.string() ?? [], as: UTF8.self) {
        case "ssh-ed25519": key = AccountKey(.ed25519, bytes: fields.string() ?? [])
        case "ecdsa-sha2-nistp256":
            guard fields.string() != nil, let point = fields.string(), point.count == 65 else {
                return nil
            }
            let parity: UInt8 = point[64] & 1
            key = AccountKey(.p256, bytes: [2 | parity] + point[1...32])
        default: return nil
        }
        guard let key, key.isUsable else { return nil }
        (self.key, self.blob) = (key, blob)
        self.comment = printable(String(decoding: comment.prefix(80), as: UTF8.self))
    }

    /// As `ssh-add -l` prints it.
    var fingerprint: String {
        "SHA256:" + Data(sha256(blob)).base64EncodedString().prefix { $0 != "=" }
    }

    /// Not yet verified.
    func signature(from encoded: [UInt8]) -> TransactionSignature? {
        var fields = SSHFields(encoded)
        guard fields.string() != nil, let body = fields.string() else { return nil }
        if let key = key.ed25519 {
            return body.count == 64
                ? TransactionSignature(key: key, signature: Signature(body)) : nil
        }
        fields = SSHFields(body)
        guard let point = key.point, let r = fields.scalar(), let s = fields.scalar() else {
            return nil
        }
        return TransactionSignature(key: point, signature: Signature(r + Self.lowered(s)))
    }

    /// Both s and its negation are valid in ECDSA, but the ledger accepts only the smaller one.
    private static func lowered(_ s: [UInt8]) -> [UInt8] {
        let halves = [s[..<16], s[16...]].map { $0.reduce(UInt128(0)) { $0 << 8 | UInt128($1) } }
        let (low, borrows) = order.low.subtractingReportingOverflow(halves[1])
        let high: UInt128 = order.high &- halves[0] &- (borrows ? 1 : 0)
        let negated = [high, low].flatMap { withUnsafeBytes(of: $0.bigEndian) { Array($0) } }
        return negated.lexicographicallyPrecedes(s) ? negated : s
    }
}

/// Reads SSH's wire types (RFC 4251, section 5). Nil means that the input is too short.
struct SSHFields {
    private var rest: ArraySlice<UInt8>

    init(_ bytes: [UInt8]) { rest = bytes[...] }

    static func string(_ bytes: [UInt8]) -> [UInt8] {
        withUnsafeBytes(of: UInt32(bytes.count).bigEndian) { Array($0) } + bytes
    }

    mutating func number() -> Int? { take(4)?.reduce(0) { $0 << 8 | Int($1) } }

    mutating func string() -> [UInt8]? { number().flatMap { take($0) } }

    /// An `mpint` as exactly 32 bytes.
    mutating func scalar() -> [UInt8]? {
        guard let digits = string()?.drop(while: { $0 == 0 }), digits.count <= 32 else {
            return nil
        }
        return [UInt8](repeating: 0, count: 32 - digits.count) + digits
    }

    private mutating func take(_ count: Int) -> [UInt8]? {
        guard count <= rest.count else { return nil }
        defer { rest = rest.dropFirst(count) }
        return Array(rest.prefix(count))
    }
}
