import Codec
import Cryptography

/// A proposal's number, counted from 1.
public struct ProposalID: Quantity {
    public let value: UInt64

    public init(_ value: UInt64) {
        self.value = value
    }
}

/// What a proposer submits.
public struct ProposalDraft: CanonicalCodable, Hashable, Sendable {
    /// 140 characters of at most four UTF-8 bytes.
    public static let titleBytesMax = 560
    public static let bodyBytesMax = 48 * 1024
    public static let decisionsMax = 16

    public let title: String
    /// Markdown.
    public let body: String
    public let decisions: [Decision]
    /// At most `ProposalCondition.countMax`.
    public let conditions: [ProposalCondition]
    public let deposit: Amount

    public init(
        title: String, body: String, decisions: [Decision], conditions: [ProposalCondition] = [],
        deposit: Amount
    ) {
        self.title = title
        self.body = body
        self.decisions = decisions
        self.conditions = conditions
        self.deposit = deposit
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        title = try reader.readString(limit: ProposalDraft.titleBytesMax)
        body = try reader.readString(limit: ProposalDraft.bodyBytesMax)
        decisions = try reader.readList(limit: ProposalDraft.decisionsMax)
        conditions = try reader.readList(
            limit: ProposalCondition.countMax, minimumElementSize: 9)
        deposit = try Amount(from: &reader)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(title)
        writer.writeString(body)
        writer.writeList(decisions)
        writer.writeList(conditions)
        writer.write(deposit)
    }
}

/// What must be true when a proposal is executed, besides the values that its changes expect;
/// nothing else asks for it.
public enum ProposalCondition: CanonicalCodable, Hashable, Sendable {
    /// Of one proposal.
    public static let countMax = 8

    case treasuryAtLeast(asset: AssetID, amount: Amount)
    case heightAtMost(Height)
    case executed(ProposalID)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.treasuryAtLeast)
        case 1: self = .heightAtMost(try reader.read())
        case 2: self = .executed(try reader.read())
        case let tag: throw .unknownTag(type: "ProposalCondition", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .treasuryAtLeast(let asset, let amount): writer.write(Tag(0), asset, amount)
        case .heightAtMost(let height): writer.write(Tag(1), height)
        case .executed(let id): writer.write(Tag(2), id)
        }
    }
}
