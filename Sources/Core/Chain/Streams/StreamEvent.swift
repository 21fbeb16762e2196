import Codec
import Cryptography

/// What happened to a stream; a part of `GovernanceEvent`.
public enum StreamEvent: Hashable, Sendable {
    case streamCreated(StreamID, recipient: Address, asset: AssetID, amount: Amount)
    case streamClaimed(StreamID, recipient: Address, asset: AssetID, amount: Amount)
    /// By a later decision, which the event is about: what was due was paid, the rest went back.
    case streamRecalled(StreamID, recipient: Address, paid: Amount, returned: Amount)

    static let tags: ClosedRange<UInt32> = 32...34

    init(tag: UInt32, from reader: inout ByteReader) throws(DecodeError) {
        let (id, recipient): (StreamID, Address) = try reader.read()
        switch tag {
        case 32:
            self = .streamCreated(
                id, recipient: recipient, asset: try reader.read(), amount: try reader.read())
        case 33:
            self = .streamClaimed(
                id, recipient: recipient, asset: try reader.read(), amount: try reader.read())
        default:
            self = .streamRecalled(
                id, recipient: recipient, paid: try reader.read(), returned: try reader.read())
        }
    }

    func encode(_ proposal: ProposalID, into writer: inout ByteWriter) {
        switch self {
        case .streamCreated(let id, let recipient, let asset, let amount):
            writer.write(Tag(32), proposal, id, recipient, asset, amount)
        case .streamClaimed(let id, let recipient, let asset, let amount):
            writer.write(Tag(33), proposal, id, recipient, asset, amount)
        case .streamRecalled(let id, let recipient, let paid, let returned):
            writer.write(Tag(34), proposal, id, recipient, paid, returned)
        }
    }

    var recipient: Address {
        switch self {
        case .streamCreated(_, let account, _, _), .streamClaimed(_, let account, _, _),
            .streamRecalled(_, let account, _, _):
            account
        }
    }
}
