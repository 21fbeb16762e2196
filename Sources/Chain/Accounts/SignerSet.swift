import Codec
import Cryptography

/// Keys with weights, of which a threshold must sign (<doc:StateAndEncoding#Several-keys>).
public struct SignerSet: CanonicalCodable, Hashable, Sendable {
    public let keys: [WeightedKey]
    public let threshold: UInt32

    public init(keys: [WeightedKey], threshold: UInt32) {
        self.keys = keys
        self.threshold = threshold
    }

    public init(_ key: PublicKey) {
        self.init(keys: [WeightedKey(key: key, weight: 1)], threshold: 1)
    }

    /// A tag before each key names its kind; 0 is Ed25519.
    public init(from reader: inout ByteReader) throws(DecodeError) {
        var keys: [WeightedKey] = []
        for _ in 0..<(try reader.readLength(limit: Authority.keysMax, minimumElementSize: 37)) {
            try reader.readZero(of: "Key")
            keys.append(try reader.read())
        }
        self.init(keys: keys, threshold: try reader.read())
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeLength(keys.count)
        for key in keys { writer.write(Tag(0), key) }
        writer.write(threshold)
    }

    /// Whether the keys ascend, each has a weight, and together they reach a threshold above 0.
    public var isWellFormed: Bool {
        keys.count <= Authority.keysMax && keys.allSatisfy { $0.weight > 0 }
            && zip(keys, keys.dropFirst()).allSatisfy { $0.key < $1.key }
            && isReached(by: keys.map(\.key))
    }

    public func isReached(by signers: [PublicKey]) -> Bool {
        let weight = keys.reduce(UInt64(0)) {
            signers.contains($1.key) ? $0 + UInt64($1.weight) : $0
        }
        return threshold > 0 && weight >= threshold
    }

    /// The keys that a transaction carries, out of those that have signed: each once, in the order
    /// of the sets, and none that could be left out. So no stranger can give it another id.
    ///
    /// - Returns: nil if they miss a threshold.
    public static func choose(from signers: [PublicKey], for sets: [SignerSet]) -> [PublicKey]? {
        var chosen: [PublicKey] = []
        for key in sets.flatMap(\.keys).map(\.key) where signers.contains(key) {
            if !chosen.contains(key) { chosen.append(key) }
        }
        guard sets.allSatisfy({ $0.isReached(by: chosen) }) else { return nil }
        for key in chosen.reversed() {
            let rest = chosen.filter { $0 != key }
            if sets.allSatisfy({ $0.isReached(by: rest) }) { chosen = rest }
        }
        return chosen
    }
}

/// What the state keeps of an account that has changed its keys.
public struct Rights: CanonicalCodable, Hashable, Sendable {
    /// Four empty fields follow the signers; they are reserved for the recovery of an account.
    private static let reservedBytes = 4

    public let signers: SignerSet

    public init(_ signers: SignerSet) {
        self.signers = signers
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        signers = try reader.read()
        for _ in 0..<Rights.reservedBytes { try reader.readZero(of: "Rights") }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(signers)
        writer.writeBytes([UInt8](repeating: 0, count: Rights.reservedBytes))
    }
}

/// What an account changes about itself.
public enum AccountAction: CanonicalCodable, Hashable, Sendable {
    /// An empty field follows the signers; it is reserved for guardians.
    case setAuthority(SignerSet)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        try reader.readZero(of: "AccountAction")
        self = .setAuthority(try reader.read())
        try reader.readZero(of: "Guardians")
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .setAuthority(let signers): writer.write(Tag(0), signers, Tag(0))
        }
    }
}

public enum AccountEvent: CanonicalCodable, Hashable, Sendable {
    case changed(Address)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 2: self = .changed(try reader.read())
        case let tag: throw .unknownTag(type: "AccountEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .changed(let account): writer.write(Tag(2), account)
        }
    }
}

extension Transaction {
    /// The keys that the sender names for itself. They sign along, so that a mistyped one locks
    /// nobody out.
    public var newSigners: [SignerSet] {
        var sets: [SignerSet] = []
        for case .account(.setAuthority(let signers)) in actions { sets.append(signers) }
        return sets
    }
}

extension ByteReader {
    fileprivate mutating func readZero(of type: String) throws(DecodeError) {
        let tag = try readULEB128()
        guard tag == 0 else { throw .unknownTag(type: type, tag: UInt64(tag)) }
    }
}
