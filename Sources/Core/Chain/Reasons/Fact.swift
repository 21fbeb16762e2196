import Codec
import Cryptography

/// One thing that a reason is about, by its name: what is `needed`, which `account` it is.
public struct Fact: CanonicalCodable, Hashable, Sendable {
    public static let nameBytesMax = 32

    public let name: String
    public let value: FactValue

    public init(_ name: String, _ value: FactValue) {
        self.name = name
        self.value = value
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        name = try reader.readString(limit: Fact.nameBytesMax)
        value = try FactValue(from: &reader)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(name)
        writer.write(value)
    }
}

/// The kinds of facts: a closed list, so that who does not know a reason can still show what it is
/// about, in the units of the chain.
public enum FactValue: CanonicalCodable, Hashable, Sendable {
    case number(UInt64)
    /// In base units; a sum may be above what an amount holds.
    case amount(UInt128, of: AssetID)
    case asset(AssetID)
    case account(Address)
    /// By its operator's account.
    case validator(Address)
    case key(PublicKey)
    /// Of the rules.
    case version(Digest)
    case height(Height)
    case epoch(Epoch)
    /// On the chain's own clock, which stands still with the chain.
    case deadline(Timestamp)
    /// In the calendar, as people agreed on it.
    case date(Timestamp)
    /// In milliseconds.
    case duration(UInt64)
    case ratio(Ratio)
    case proposal(ProposalID)
    case stream(StreamID)
    case escrow(EscrowID)
    case parameter(String)
    /// A value of a parameter, which gives it its unit.
    case setting(ParameterValue, of: String)
    /// A name of the chain's own that programs compare, as codes are: a status, a module, a rule.
    case word(String)
    /// What a person wrote.
    case text(String)

    /// No name or symbol that a transaction can carry is longer, and no refusal of a contract.
    public static let textBytesMax = Limits.Contract.refusalBytesMax

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .number(try reader.read())
        case 1: self = try reader.read(Self.amount)
        case 2: self = .asset(try reader.read())
        case 3: self = .account(try reader.read())
        case 4: self = .validator(try reader.read())
        case 5: self = .key(try reader.read())
        case 6: self = .version(try reader.read())
        case 7: self = .height(try reader.read())
        case 8: self = .epoch(try reader.read())
        case 9: self = .deadline(try reader.read())
        case 10: self = .date(try reader.read())
        case 11: self = .duration(try reader.read())
        case 12: self = .ratio(try reader.read())
        case 13: self = .proposal(try reader.read())
        case 14: self = .stream(try reader.read())
        case 15: self = .escrow(try reader.read())
        case 16: self = .parameter(try reader.readString(limit: FactValue.textBytesMax))
        case 17:
            self = .setting(
                try reader.read(), of: try reader.readString(limit: FactValue.textBytesMax))
        case 18: self = .word(try reader.readString(limit: FactValue.textBytesMax))
        case 19: self = .text(try reader.readString(limit: FactValue.textBytesMax))
        case let tag: throw .unknownTag(type: "FactValue", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .number(let number): writer.write(Tag(0), number)
        case .amount(let sum, let asset): writer.write(Tag(1), sum, asset)
        case .asset(let id): writer.write(Tag(2), id)
        case .account(let address): writer.write(Tag(3), address)
        case .validator(let address): writer.write(Tag(4), address)
        case .key(let key): writer.write(Tag(5), key)
        case .version(let hash): writer.write(Tag(6), hash)
        case .height(let height): writer.write(Tag(7), height)
        case .epoch(let epoch): writer.write(Tag(8), epoch)
        case .deadline(let time): writer.write(Tag(9), time)
        case .date(let time): writer.write(Tag(10), time)
        case .duration(let time): writer.write(Tag(11), time)
        case .ratio(let ratio): writer.write(Tag(12), ratio)
        case .proposal(let id): writer.write(Tag(13), id)
        case .stream(let id): writer.write(Tag(14), id)
        case .escrow(let id): writer.write(Tag(15), id)
        case .parameter(let name): write(Tag(16), name, into: &writer)
        case .setting(let value, let name):
            writer.write(Tag(17), value)
            writer.writeString(name)
        case .word(let word): write(Tag(18), word, into: &writer)
        case .text(let text): write(Tag(19), text, into: &writer)
        }
    }

    private func write(_ tag: Tag, _ text: String, into writer: inout ByteWriter) {
        writer.write(tag)
        writer.writeString(text)
    }
}

extension FactValue {
    public static func amount(_ amount: Amount) -> FactValue { .amount(amount, of: .native) }

    public static func amount(_ amount: Amount, of asset: AssetID) -> FactValue {
        .amount(UInt128(amount.value), of: asset)
    }

    /// A part in basis points.
    public static func basisPoints(_ points: UInt16) -> FactValue {
        .ratio(Ratio(UInt32(points), 10_000))
    }
}
