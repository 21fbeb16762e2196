import Codec
import Cryptography

/// A key, carried with every signature because an address is a hash, and its signature.
public struct TransactionSignature: CanonicalCodable, Hashable, Sendable {
    /// Of an Ed25519 key and its signature, in a transaction that has no other kind.
    public static let encodedByteCount = 32 + 64

    public let key: AccountKey
    public let signature: Signature
    /// A passkey has one, and no other key.
    private let assertion: PasskeyAssertion?

    public init(key: PublicKey, signature: Signature) {
        (self.key, self.signature, assertion) = (.ed25519(key), signature, nil)
    }

    /// - Parameter assertion: makes it the signature of a passkey.
    public init(key: P256Key, signature: Signature, assertion: PasskeyAssertion? = nil) {
        self.key = assertion == nil ? .p256(key) : .passkey(key)
        self.signature = signature
        self.assertion = assertion
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (key, signature) = try reader.read()
        assertion = key.kind == .passkey ? try PasskeyAssertion(from: &reader) : nil
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(key, signature)
        assertion?.encode(into: &writer)
    }

    /// Whether it is the key's over these bytes.
    public func isValid(for signBytes: [UInt8], by check: SignatureCheck = .ed25519) -> Bool {
        switch key {
        case .ed25519(let key): check.isValid(signature, signBytes, key)
        case .p256(let key): key.isValid(signature, for: signBytes)
        case .passkey(let key): assertion?.isValid(signature, by: key, for: signBytes) ?? false
        }
    }
}

/// A transaction with its signatures: the sender's, then the fee payer's, then those of new signers
/// (<doc:Accounts#Signatures>).
public struct SignedTransaction: CanonicalCodable, Hashable, Sendable {
    /// Added to the number of signatures where each names the kind of its key. Release 0.1 refuses
    /// such a length, and does not read on.
    private static let kindsMark = 64

    /// A node keeps a transaction in a dozen lists and tables on its way. Behind one reference,
    /// each of them copies 48 bytes instead of 200 and counts one reference instead of four.
    private enum Content: Hashable, Sendable {
        indirect case boxed(Transaction, [TransactionSignature])
    }

    private let content: Content
    /// `H("alt.txid.v1", BCS(signed transaction))`; computed once.
    public let id: Digest
    /// The length of the encoding in bytes.
    public let encodedByteCount: Int

    public var transaction: Transaction {
        switch content {
        case .boxed(let transaction, _): transaction
        }
    }

    public var signatures: [TransactionSignature] {
        switch content {
        case .boxed(_, let signatures): signatures
        }
    }

    public init(transaction: Transaction, signatures: [TransactionSignature]) {
        content = .boxed(transaction, signatures)
        var writer = ByteWriter()
        writer.write(transaction)
        Self.write(signatures, into: &writer)
        id = Digest(.transactionID, writer.bytes)
        encodedByteCount = writer.count
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let start = reader.offset
        content = .boxed(try Transaction(from: &reader), try Self.readSignatures(from: &reader))
        guard reader.offset - start <= Limits.transactionBytesMax else {
            throw .lengthOutOfBounds(
                length: UInt64(reader.offset - start), limit: Limits.transactionBytesMax)
        }
        let bytes = reader.bytesRead(since: start)
        id = Digest(.transactionID, bytes)
        encodedByteCount = bytes.count
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(transaction)
        Self.write(signatures, into: &writer)
    }

    private static func namesKinds(_ signatures: [TransactionSignature]) -> Bool {
        signatures.contains { $0.key.kind != .ed25519 }
    }

    private static func readSignatures(
        from reader: inout ByteReader
    ) throws(DecodeError) -> [TransactionSignature] {
        let length = Int(try reader.readULEB128())
        let hasKinds = length >= kindsMark
        let count = hasKinds ? length - kindsMark : length
        guard count <= Limits.transactionSignaturesMax else {
            throw .lengthOutOfBounds(length: UInt64(length), limit: Limits.transactionSignaturesMax)
        }
        let least = count * TransactionSignature.encodedByteCount
        guard least <= reader.remaining else {
            throw .truncated(needed: least, available: reader.remaining)
        }
        var signatures: [TransactionSignature] = []
        signatures.reserveCapacity(count)
        for _ in 0..<count {
            signatures.append(
                hasKinds
                    ? try TransactionSignature(from: &reader)
                    : TransactionSignature(
                        key: try PublicKey(from: &reader), signature: try reader.read()))
        }
        // Else one transaction would have two encodings, and so two ids.
        guard hasKinds == namesKinds(signatures) else {
            throw .invalidValue(type: "SignedTransaction.signatures")
        }
        return signatures
    }

    private static func write(_ signatures: [TransactionSignature], into writer: inout ByteWriter) {
        let hasKinds = namesKinds(signatures)
        writer.writeLength(signatures.count + (hasKinds ? kindsMark : 0))
        for entry in signatures {
            if !hasKinds, let key = entry.key.ed25519 {
                writer.write(key, entry.signature)
            } else {
                writer.write(entry)
            }
        }
    }
}
