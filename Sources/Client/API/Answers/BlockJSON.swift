import Chain
import Cryptography

/// A block as lists and the stream show it.
public struct BlockHeadJSON: Codable, Sendable {
    public let height: Height
    public let hash: Digest
    public let time: TimeJSON
    public let timeMs: Timestamp
    public let epoch: Epoch
    public let view: View
    /// The leader's index in the epoch's set.
    public let proposer: UInt16
    /// How many.
    public let transactions: Number
    public let gasUsed: Digits<UInt64>
    public let stateRoot: Digest

    public init(_ head: BlockHead) {
        let header = head.header
        height = header.height
        hash = header.hash
        (time, timeMs) = header.timestamp.told
        epoch = header.epoch
        view = header.view
        proposer = header.proposer
        transactions = Number(head.transactionCount)
        gasUsed = Digits(header.gasUsed)
        stateRoot = header.stateRoot
    }
}

/// A block with the hashes of its transactions: the fields of its head and more.
public typealias BlockJSON = Joined<BlockHeadJSON, BlockBodyJSON>

public struct BlockBodyJSON: Codable, Sendable {
    public struct Finalization: Codable, Sendable {
        public let view: View
        /// What signed of the set's power; null where this node has forgotten the set.
        @Nullable public var power: Amount?
        /// By index in the epoch's set.
        public let signers: [UInt16]
    }

    /// Notarize votes for the earlier block of this epoch and view.
    public struct RecordedVotes: Codable, Sendable {
        public let epoch: Epoch
        public let view: View
        /// By index in that epoch's set.
        public let signers: [UInt16]
    }

    public let parentHash: Digest
    public let parentView: View
    public let txRoot: Digest
    public let receiptsRoot: Digest
    public let gasLimit: Digits<UInt64>
    public let txs: [Digest]
    @Nullable public var finalization: Finalization?
    /// Includes votes that came too late for a certificate.
    public let participation: [RecordedVotes]?
}

extension BlockJSON {
    /// - Parameter power: what signed the finalization, of the set's power.
    public init(_ block: FinalizedBlock, power: UInt64?) {
        let header = block.block.header
        self.init(
            BlockHeadJSON(BlockHead(block.block)),
            BlockBodyJSON(
                parentHash: header.parentHash, parentView: header.parentView,
                txRoot: header.transactionsRoot, receiptsRoot: header.receiptsRoot,
                gasLimit: Digits(header.gasLimit), txs: block.block.body.transactions.map(\.id),
                finalization: block.finalization.map { certificate in
                    BlockBodyJSON.Finalization(
                        view: certificate.view, power: power.map { Amount($0) },
                        signers: certificate.bitmap.signers)
                },
                participation: block.block.body.participation.map(\.notarizations).map {
                    BlockBodyJSON.RecordedVotes(
                        epoch: $0.epoch, view: $0.view, signers: $0.bitmap.signers)
                }))
    }
}
