import Codec
import Cryptography

/// What happened to an asset; a part of `GovernanceEvent`.
public enum AssetEvent: Hashable, Sendable {
    case assetCreated(AssetID, Asset, supply: Amount)
    case minted(AssetID, recipient: Address, amount: Amount)

    static let tags: ClosedRange<UInt32> = 35...36

    init(tag: UInt32, from reader: inout ByteReader) throws(DecodeError) {
        switch tag {
        case 35: self = try reader.read(Self.assetCreated)
        default: self = try reader.read(Self.minted)
        }
    }

    func encode(_ proposal: ProposalID, into writer: inout ByteWriter) {
        switch self {
        case .assetCreated(let id, let asset, let supply):
            writer.write(Tag(35), proposal, id, asset, supply)
        case .minted(let id, let recipient, let amount):
            writer.write(Tag(36), proposal, id, recipient, amount)
        }
    }
}
