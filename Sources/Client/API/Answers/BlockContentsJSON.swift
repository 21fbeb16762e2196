import Chain
import Cryptography
import Ledger

/// Everything that an indexer needs from one block.
public struct BlockContentsJSON: Codable, Sendable {
    public let block: BlockHeadJSON
    public let parentHash: Digest
    /// With their receipts. A failed transaction can have events too.
    public let transactions: [TransactionJSON]
    /// Those outside any transaction, such as rewards and proposal executions.
    public let events: [EventJSON]
    /// Every change of a balance. Null for a block that an older release has stored.
    @Nullable public var movements: [MovementJSON]?

    public init(
        _ final: FinalizedBlock, _ movements: [Movement]?, _ chain: ChainDescription,
        _ dates: DeadlineDates
    ) {
        block = BlockHeadJSON(BlockHead(final.block))
        parentHash = final.block.header.parentHash
        transactions = zip(final.block.body.transactions, final.receipts).enumerated().map {
            TransactionJSON(
                $1.0, $1.1, at: TransactionPlace(height: final.height, index: $0), chain, dates)
        }
        events = final.events.map { EventJSON($0, chain, dates) }
        self.movements = movements?.map { MovementJSON($0, in: final, chain) }
    }
}
