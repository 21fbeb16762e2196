import Codec
import Cryptography

/// What the state keeps of a contract besides its account and its storage.
public struct ContractRecord: CanonicalCodable, Hashable, Sendable {
    /// The account of each contract has this module as its authority, so that no key signs for it.
    public static let moduleID: UInt16 = 7

    public var code: Digest
    /// The account that may change the code.
    public var keeper: Address?
    public let creator: Address
    public let height: Height
    /// On the chain's own clock. A pause ends without a write, so this may lie in the past.
    public var pausedUntil: Timestamp?

    public init(code: Digest, keeper: Address?, creator: Address, height: Height) {
        self.code = code
        self.keeper = keeper
        self.creator = creator
        self.height = height
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (code, keeper, creator, height, pausedUntil) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(code, keeper, creator, height, pausedUntil)
    }

    /// Nil unless the contract is paused at that time.
    public func pauseEnd(at now: Timestamp) -> Timestamp? {
        pausedUntil.flatMap { now < $0 ? $0 : nil }
    }
}

/// The sums over all entries of a contract's storage.
public struct ContractUsage: CanonicalCodable, Hashable, Sendable {
    public var bytes: UInt64 = 0
    public var deposit = Amount.zero

    public init() {}

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (bytes, deposit) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(bytes, deposit)
    }
}

/// One value of a contract's storage. It takes all bytes that it is decoded from.
public struct StorageEntry: CanonicalCodable, Hashable, Sendable {
    public let deposit: Amount
    public let value: [UInt8]

    public init(deposit: Amount, value: [UInt8]) {
        self.deposit = deposit
        self.value = value
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        deposit = try reader.read()
        value = try reader.readBytes(count: reader.remaining)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(deposit)
        writer.writeBytes(value)
    }
}
