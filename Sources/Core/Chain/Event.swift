import Codec
import Cryptography

/// What happened, for receipts and indexes: nothing else is an index built from.
public enum Event: CanonicalCodable, Hashable, Sendable {
    case transferred(from: Address, to: Address, asset: AssetID, amount: Amount)
    case validators(ValidatorEvent)
    case staking(StakingEvent)
    case governance(GovernanceEvent)
    case contract(ContractEvent)
    case token(TokenEvent)
    case account(AccountEvent)
    indirect case community(CommunityEvent)
    indirect case committee(CommitteeEvent)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0:
            self = .transferred(
                from: try Address(from: &reader), to: try Address(from: &reader),
                asset: try AssetID(from: &reader), amount: try Amount(from: &reader))
        case 16: self = .validators(try reader.read())
        case 17: self = .staking(try reader.read())
        case 32: self = .governance(try reader.read())
        case 48: self = .contract(try reader.read())
        case 49: self = .token(try reader.read())
        case 50: self = .account(try reader.read())
        case 51: self = .community(try reader.read())
        case 52: self = .committee(try reader.read())
        case let tag:
            throw .unknownTag(type: "Event", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .transferred(let from, let to, let asset, let amount):
            writer.write(Tag(0), from, to, asset, amount)
        case .validators(let event):
            writer.write(Tag(16), event)
        case .staking(let event): writer.write(Tag(17), event)
        case .governance(let event): writer.write(Tag(32), event)
        case .contract(let event): writer.write(Tag(48), event)
        case .token(let event): writer.write(Tag(49), event)
        case .account(let event): writer.write(Tag(50), event)
        case .community(let event): writer.write(Tag(51), event)
        case .committee(let event): writer.write(Tag(52), event)
        }
    }

    /// The accounts that an index lists the event under.
    public var accounts: [Address] {
        switch self {
        case .transferred(let from, let to, _, _): from == to ? [from] : [from, to]
        case .validators(let event): event.accounts
        case .staking(let event): event.accounts
        case .governance(let event): event.accounts
        case .contract(let event): event.accounts
        case .token(let event): event.accounts
        case .account(let event): event.accounts
        case .community(let event): event.accounts
        case .committee(let event): event.accounts
        }
    }
}
