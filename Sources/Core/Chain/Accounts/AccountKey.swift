import Codec
import Cryptography

extension AccountKey: Comparable {
    public enum Kind: UInt8, CaseIterable, Sendable {
        case ed25519, p256, passkey

        public var name: String {
            switch self {
            case .ed25519: "ed25519"
            case .p256: "p256"
            case .passkey: "passkey"
            }
        }
    }

    public static func < (a: AccountKey, b: AccountKey) -> Bool {
        switch (a, b) {
        case (.ed25519(let a), .ed25519(let b)): a < b
        case (.p256(let a), .p256(let b)), (.passkey(let a), .passkey(let b)): a < b
        default: a.kind.rawValue < b.kind.rawValue
        }
    }

    /// Nil unless the bytes have the form of such a key.
    public init?(_ kind: Kind, bytes: [UInt8]) {
        guard let key = try? AccountKey(decoding: [kind.rawValue] + bytes) else { return nil }
        self = key
    }

    /// From `p256:HEX`, `passkey:HEX`, or the plain digits of an Ed25519 key.
    public init?(text: String) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map { String($0) }
        let kind = parts.count == 1 ? .ed25519 : Kind.allCases.first { $0.name == parts[0] }
        guard let kind, parts.count <= 2, let bytes = [UInt8](hex: parts[parts.count - 1]) else {
            return nil
        }
        self.init(kind, bytes: bytes)
    }

    public var text: String { (kind == .ed25519 ? "" : kind.name + ":") + bytes.hex }

    public var kind: Kind {
        switch self {
        case .ed25519: .ed25519
        case .p256: .p256
        case .passkey: .passkey
        }
    }

    /// Without the kind.
    public var bytes: [UInt8] { Array(encoded().dropFirst()) }

    /// Nil for a key of P-256.
    public var ed25519: PublicKey? {
        if case .ed25519(let key) = self { key } else { nil }
    }

    /// Nil for an Ed25519 key.
    public var point: P256Key? {
        switch self {
        case .ed25519: nil
        case .p256(let key), .passkey(let key): key
        }
    }

    /// Whether there is a secret for it. Most keys with a mistyped digit have none.
    public var isUsable: Bool { ed25519?.isMainSubgroupPoint ?? point?.isPoint ?? false }

    /// Whether an account belongs to this key from its first day.
    public func isFirst(of account: Address) -> Bool {
        ed25519.map { Address($0) == account } ?? false
    }
}

extension AccountKey: StateKeyField {
    public func append(to writer: inout ByteWriter) { encode(into: &writer) }
}
