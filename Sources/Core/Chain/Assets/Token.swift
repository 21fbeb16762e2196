import Codec
import Cryptography

/// What an account does with an asset that needs no vote (<doc:Contracts#Tokens>).
public indirect enum TokenAction: CanonicalCodable, Hashable, Sendable {
    /// The sender gets the first supply.
    case create(name: String, Asset, minter: Address?, supply: Amount)
    case mint(AssetID, Amount, to: Address)
    case burn(AssetID, Amount)
    /// Without a minter the supply never grows again.
    case setMinter(AssetID, Address?)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0:
            self = .create(
                name: try reader.readString(limit: AssetCreation.nameBytesMax), try reader.read(),
                minter: try reader.read(), supply: try reader.read())
        case 1: self = try reader.read(Self.mint)
        case 2: self = try reader.read(Self.burn)
        case 3: self = try reader.read(Self.setMinter)
        case let tag: throw .unknownTag(type: "TokenAction", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .create(let name, let asset, let minter, let supply):
            writer.write(Tag(0))
            writer.writeString(name)
            writer.write(asset, minter, supply)
        case .mint(let id, let amount, let recipient): writer.write(Tag(1), id, amount, recipient)
        case .burn(let id, let amount): writer.write(Tag(2), id, amount)
        case .setMinter(let id, let minter): writer.write(Tag(3), id, minter)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .create: .createToken
        case .mint: .mintToken
        case .burn: .burnToken
        case .setMinter: .setMinter
        }
    }

    public var name: String { actionType.rawValue }
}

/// What the state keeps of an asset that an account or a contract made, besides its symbol and
/// decimals.
public struct TokenRecord: CanonicalCodable, Hashable, Sendable {
    public let name: String
    public let creator: Address
    public var minter: Address?
    public let deposit: Amount

    public init(name: String, creator: Address, minter: Address?, deposit: Amount) {
        self.name = name
        self.creator = creator
        self.minter = minter
        self.deposit = deposit
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        name = try reader.readString(limit: AssetCreation.nameBytesMax)
        (creator, minter, deposit) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(name)
        writer.write(creator, minter, deposit)
    }
}

/// What an account or a contract did to an asset.
public indirect enum TokenEvent: CanonicalCodable, Hashable, Sendable {
    case created(AssetID, Asset, creator: Address)
    case minted(AssetID, Amount, to: Address)
    case burned(AssetID, Amount, by: Address)
    case minterChanged(AssetID, minter: Address?)
    /// Nothing is left and nobody can mint, so the state forgets the token.
    case closed(AssetID)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.created)
        case 1: self = try reader.read(Self.minted)
        case 2: self = try reader.read(Self.burned)
        case 3: self = try reader.read(Self.minterChanged)
        case 4: self = .closed(try reader.read())
        case let tag: throw .unknownTag(type: "TokenEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .created(let id, let asset, let creator): writer.write(Tag(0), id, asset, creator)
        case .minted(let id, let amount, let owner): writer.write(Tag(1), id, amount, owner)
        case .burned(let id, let amount, let owner): writer.write(Tag(2), id, amount, owner)
        case .minterChanged(let id, let minter): writer.write(Tag(3), id, minter)
        case .closed(let id): writer.write(Tag(4), id)
        }
    }

    var accounts: [Address] {
        switch self {
        case .created(_, _, let account), .minted(_, _, let account), .burned(_, _, let account):
            [account]
        case .minterChanged(_, let minter): minter.map { [$0] } ?? []
        case .closed: []
        }
    }
}

extension Asset {
    /// A token as people see and type it, `gold-17`: anybody may choose any symbol, so only the
    /// number tells one from its imitations.
    public func numbered(_ id: AssetID) -> Asset {
        Asset(symbol: "\(symbol)-\(id)", decimals: decimals)
    }
}
