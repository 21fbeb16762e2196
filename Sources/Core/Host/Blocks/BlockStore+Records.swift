import Chain
import Codec
import Consensus
import Cryptography

// What the database keeps beside the blocks: of epochs, of accounts, and about itself.
extension BlockStore {
    // MARK: Epochs

    private static func seatsKey(_ epoch: Epoch) -> [UInt8] {
        Array("seats".utf8) + bigEndian(epoch.value)
    }

    /// Writes the network keys that an epoch's seats had when it began, encoded, and forgets those
    /// of the epochs before it.
    public func putSeatKeys(_ keys: [UInt8], of epoch: Epoch) {
        // A range deletion would overlap those of earlier epochs.
        let key = Self.seatsKey(epoch)
        let earlier = tables.rows(.meta, from: Self.seatsKey(.zero), to: key, limit: .max)
        tables.write(earlier.map { .delete(.meta, $0.key) } + [.put(.meta, key, keys)])
    }

    /// Nil for an epoch that is over, has not begun, or began under a program that kept none.
    public func seatKeys(of epoch: Epoch) -> [UInt8]? {
        tables.value(.meta, Self.seatsKey(epoch))
    }

    private static func powersKey(_ epoch: Epoch) -> [UInt8] {
        Array("powers".utf8) + bigEndian(epoch.value)
    }

    /// Keeps the powers of an epoch's seats, encoded, for good: the state forgets a validator set
    /// two epochs after its own, and what signed a block is shown for as long as the block is kept.
    public func putPowers(_ powers: [UInt8], of epoch: Epoch) {
        tables.write([.put(.meta, Self.powersKey(epoch), powers)])
    }

    /// Nil for an epoch that has not begun, or was over before a program kept any.
    public func powers(of epoch: Epoch) -> [UInt8]? {
        tables.value(.meta, Self.powersKey(epoch))
    }

    // MARK: Signers

    private static func signerKey(_ account: Address) -> [UInt8] {
        [UInt8(ascii: "k")] + account.bytes
    }

    /// Writes the key that an account has signed with. The state names an account's key with the
    /// first transaction in lane 0; who uses other lanes alone signs with the same key all the
    /// same.
    public func putSigner(
        _ key: PublicKey, of account: Address, in writes: inout [RowWrite]
    ) {
        writes.append(.put(.index, Self.signerKey(account), key.bytes))
    }

    /// The key of an account that has signed in another lane than 0; nil if it never did, or did
    /// under a program that kept none.
    public func signer(of account: Address) -> PublicKey? {
        tables.value(.index, Self.signerKey(account)).map { PublicKey($0) }
    }

    // MARK: Genesis

    /// The genesis that the database belongs to; nil in a new one.
    public var genesisHash: Digest? {
        tables.value(.meta, MetaKey.genesis.bytes).map { Digest($0) }
    }

    public func putGenesisHash(_ hash: Digest, in writes: inout [RowWrite]) {
        writes.append(.put(.meta, MetaKey.genesis.bytes, hash.bytes))
    }
}

// MARK: Decoded

extension BlockStore {
    /// A stored block; nil if it is not here.
    public func block(_ hash: Digest) -> Block? {
        blockBytes(hash).flatMap { try? Block(decoding: $0) }
    }

    public func blockBytes(_ hash: Digest) -> [UInt8]? {
        guard let header = header(hash), let body = body(hash) else { return nil }
        return header + body
    }

    /// What came of the transactions of a final block, in order, and what its own steps did.
    public func outcome(of block: Block) -> (receipts: [Receipt], events: [Event])? {
        guard let bytes = receipts(at: block.header.height) else { return nil }
        var reader = ByteReader(bytes.span.bytes)
        // The block's own receipt, if it has one, stands last.
        let count = block.body.transactions.count
        guard let all: [Receipt] = try? reader.readList(limit: count + 1), all.count >= count else {
            return nil
        }
        return (Array(all.prefix(count)), all.dropFirst(count).first?.events ?? [])
    }

    /// The header of a final block.
    public func header(at height: Height) -> Header? {
        hash(at: height).flatMap { header($0) }.flatMap { try? Header(decoding: $0) }
    }

    /// The block of a height with its own finalization, which every last block of an epoch has; nil
    /// where it is final through a descendant.
    public func finalizedHead(at height: Height) -> FinalizedHead? {
        guard let header = header(at: height), let stored = finalization(at: height),
            let certificate = try? Certificate(decoding: stored),
            certificate.statement.candidate?.blockHash == header.hash
        else { return nil }
        return FinalizedHead(header: header, certificate: .restored(certificate))
    }

    /// The last block of an epoch, which has this height, also where that is pruned.
    func finalizedHead(endOf epoch: Epoch, at height: Height) -> FinalizedHead? {
        finalizedHead(at: height)
            ?? epochProof(epoch)?.end.map {
                FinalizedHead(header: $0.header, certificate: .restored($0.finalization))
            }
    }
}
