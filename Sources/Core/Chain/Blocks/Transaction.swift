import Codec
import Cryptography

/// What an account asks of the ledger: actions that happen in order, all or none.
public struct Transaction: CanonicalCodable, Hashable, Sendable {
    /// Which optional fields follow. Before version 3 only a fee payer could.
    private enum Flag {
        static let feePayer: UInt8 = 1, expiresAt: UInt8 = 2, rightsVersion: UInt8 = 4
    }

    public var chainID: ChainID
    public var sender: Address
    /// The next number of the sender's lane.
    public var sequence: UInt64
    /// Sequences count per (sender, lane), so that independent transactions need not wait for one
    /// another.
    public var lane: UInt16
    /// The last height at which a block may contain the transaction.
    public var validUntil: Height
    /// The fee if all of `gasLimit` is used, in native base units; their quotient is the price.
    public var maxFee: Amount
    public var gasLimit: UInt64
    /// Who pays the fee, if not the sender; signs too.
    public var feePayer: Address?
    /// No block with this header time or a later one may contain the transaction.
    public var expiresAt: Timestamp?
    /// The transaction is valid only while the sender's `Rights.version` is this one.
    public var rightsVersion: UInt64?
    /// 1 to 64.
    public var actions: [Action]
    /// At most 256 bytes.
    public var memo: [UInt8]

    public init(
        chainID: ChainID, sender: Address, sequence: UInt64, lane: UInt16 = 0, validUntil: Height,
        maxFee: Amount, gasLimit: UInt64, feePayer: Address? = nil, actions: [Action],
        memo: [UInt8] = []
    ) {
        self.chainID = chainID
        self.sender = sender
        self.sequence = sequence
        self.lane = lane
        self.validUntil = validUntil
        self.maxFee = maxFee
        self.gasLimit = gasLimit
        self.feePayer = feePayer
        self.actions = actions
        self.memo = memo
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (chainID, sender, sequence, lane) = try reader.read()
        (validUntil, maxFee, gasLimit) = try reader.read()
        let flags = try reader.readUInt8()
        guard flags < 8 else { throw .unknownTag(type: "Transaction.flags", tag: UInt64(flags)) }
        if flags & Flag.feePayer != 0 { feePayer = try Address(from: &reader) }
        if flags & Flag.expiresAt != 0 { expiresAt = try Timestamp(from: &reader) }
        if flags & Flag.rightsVersion != 0 { rightsVersion = try reader.readUInt64() }
        actions = try reader.readList(limit: Limits.transactionActionsMax)
        guard !actions.isEmpty else { throw .invalidValue(type: "Transaction.actions") }
        memo = try reader.readByteVector(limit: Limits.memoBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(chainID, sender, sequence, lane)
        var flags = feePayer == nil ? 0 : Flag.feePayer
        if expiresAt != nil { flags |= Flag.expiresAt }
        if rightsVersion != nil { flags |= Flag.rightsVersion }
        writer.write(validUntil, maxFee, gasLimit, flags)
        if let feePayer { writer.write(feePayer) }
        if let expiresAt { writer.write(expiresAt) }
        if let rightsVersion { writer.write(rightsVersion) }
        writer.writeList(actions)
        writer.writeByteVector(memo)
    }

    /// What the sender signs: `H("alt.tx.v1", genesis hash ‖ BCS(transaction))`.
    public func signBytes(genesisHash: Digest) -> [UInt8] {
        var hasher = TaggedHasher(.transaction)
        hasher.update(genesisHash)
        var writer = ByteWriter()
        writer.write(self)
        hasher.update(writer)
        return hasher.finalize().bytes
    }
}
