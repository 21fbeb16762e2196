import Codec
import Cryptography

/// How a transaction in a block ended.
public enum ReceiptStatus: CanonicalCodable, Hashable, Sendable {
    case ok
    /// Undone, its fee charged.
    case failed(StoredReason)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .ok
        case 1:
            self = .failed(
                .text(
                    code: try reader.readString(limit: Reason.codeBytesMax),
                    message: try reader.readString(limit: StoredReason.messageBytesMax)))
        case 2: self = .failed(.reason(try Reason(from: &reader)))
        case let tag: throw .unknownTag(type: "ReceiptStatus", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .ok:
            writer.writeULEB128(0)
        case .failed(.text(let code, let message)):
            writer.writeULEB128(1)
            writer.writeString(code)
            writer.writeString(message)
        case .failed(.reason(let reason)): writer.write(Tag(2), reason)
        }
    }

    public var isOK: Bool { self == .ok }

    /// Why the transaction failed; nil if it did not.
    public var failure: StoredReason? {
        switch self {
        case .ok: nil
        case .failed(let reason): reason
        }
    }

    /// `ok`, or the reason's code.
    public var code: String {
        switch self {
        case .ok: "ok"
        case .failed(let reason): reason.code
        }
    }
}

/// What became of a transaction in a block.
public struct Receipt: CanonicalCodable, Hashable, Sendable {
    public static let eventsMax = 4_096

    public let transactionID: Digest
    public let status: ReceiptStatus
    public let gasUsed: UInt64
    /// What was charged, in base units of the native asset.
    public let fee: Amount
    public let events: [Event]

    public init(
        transactionID: Digest, status: ReceiptStatus, gasUsed: UInt64, fee: Amount,
        events: [Event]
    ) {
        self.transactionID = transactionID
        self.status = status
        self.gasUsed = gasUsed
        self.fee = fee
        self.events = events
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (transactionID, status, gasUsed, fee) = try reader.read()
        events = try reader.readList(limit: Receipt.eventsMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(transactionID, status, gasUsed, fee)
        writer.writeList(events)
    }

    /// The receipt that carries what a block's own steps did, outside of any transaction. It stands
    /// last, under the id zero, and only if there were such events.
    public static func ofBlock(events: [Event]) -> Receipt {
        Receipt(
            transactionID: .zero, status: .ok, gasUsed: 0, fee: .zero,
            events: Array(events.prefix(eventsMax)))
    }

    /// What a header commits to: the receipts of a block's transactions in order, then its own.
    public static func root(of receipts: [Receipt], blockEvents: [Event]) -> Digest {
        var leaves = receipts.map { Digest(.receiptLeaf, encoding: $0) }
        if !blockEvents.isEmpty {
            leaves.append(Digest(.receiptLeaf, encoding: ofBlock(events: blockEvents)))
        }
        return MerkleTree.root(leaves: leaves, node: .receiptNode)
    }
}
