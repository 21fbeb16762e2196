import Chain
import Codec

/// A finalized block with what came of it.
public struct FinalizedBlock: Sendable {
    public let block: Block
    /// One for each transaction, in order.
    public let receipts: [Receipt]
    /// What the block's own steps did, apart from its transactions.
    public let events: [Event]
    /// nil where only a later block carries one.
    public let finalization: Certificate?

    public init(
        block: Block, receipts: [Receipt], events: [Event], finalization: Certificate?
    ) {
        precondition(
            receipts.count == block.body.transactions.count, "each transaction has a receipt")
        self.block = block
        self.receipts = receipts
        self.events = events
        self.finalization = finalization
    }

    public var height: Height { block.header.height }
}

/// A block's header and the number of its transactions.
public struct BlockHead: Sendable {
    public let header: Header
    public let transactionCount: Int

    public init(header: Header, transactionCount: Int) {
        self.header = header
        self.transactionCount = transactionCount
    }

    public init(_ block: Block) {
        self.init(header: block.header, transactionCount: block.body.transactions.count)
    }

    /// Reads the front of an encoded block: the body begins with its number of transactions.
    public init(frontOf encodedBlock: [UInt8]) throws(DecodeError) {
        var reader = ByteReader(encodedBlock.span.bytes)
        header = try Header(from: &reader)
        // Of the transactions, only the beginning may be there.
        transactionCount = try reader.readLength(
            limit: Limits.blockTransactionsMax, minimumElementSize: 0)
    }
}

/// Where a finalized transaction is.
public struct TransactionPlace: Sendable, Equatable {
    public let height: Height
    public let index: Int

    public init(height: Height, index: Int) {
        self.height = height
        self.index = index
    }
}
