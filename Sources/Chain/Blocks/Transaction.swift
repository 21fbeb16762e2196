import Codec
import Cryptography

/// What an account asks of the ledger: actions that happen in order, all or none.
public struct Transaction: CanonicalCodable, Hashable, Sendable {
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
        (validUntil, maxFee, gasLimit, feePayer) = try reader.read()
        actions = try reader.readList(limit: Limits.transactionActionsMax)
        guard !actions.isEmpty else { throw .invalidValue(type: "Transaction.actions") }
        memo = try reader.readByteVector(limit: Limits.memoBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(chainID, sender, sequence, lane)
        writer.write(validUntil, maxFee, gasLimit, feePayer)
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
