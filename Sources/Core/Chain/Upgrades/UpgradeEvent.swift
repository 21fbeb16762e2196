import Codec
import Cryptography

/// What happened to an upgrade; a part of `GovernanceEvent`.
public enum UpgradeEvent: Hashable, Sendable {
    case upgradeScheduled(UpgradePlan)
    /// The rules from the start of an epoch on.
    case upgradeActivated(ProtocolVersion)
    /// The window ended without enough readiness; the next one.
    case upgradePostponed(firstEpoch: Epoch, lastEpoch: Epoch)
    /// The last window ended without enough readiness.
    case upgradeDropped(version: Digest)
    /// By a later decision, which the event is about.
    case upgradeCancelled(version: Digest)

    static let tags: ClosedRange<UInt32> = 37...41

    init(tag: UInt32, from reader: inout ByteReader) throws(DecodeError) {
        switch tag {
        case 37: self = .upgradeScheduled(try reader.read())
        case 38: self = .upgradeActivated(try reader.read())
        case 39: self = try reader.read(Self.upgradePostponed)
        case 40: self = .upgradeDropped(version: try reader.read())
        default: self = .upgradeCancelled(version: try reader.read())
        }
    }

    func encode(_ proposal: ProposalID, into writer: inout ByteWriter) {
        switch self {
        case .upgradeScheduled(let plan): writer.write(Tag(37), proposal, plan)
        case .upgradeActivated(let version): writer.write(Tag(38), proposal, version)
        case .upgradePostponed(let first, let last): writer.write(Tag(39), proposal, first, last)
        case .upgradeDropped(let version): writer.write(Tag(40), proposal, version)
        case .upgradeCancelled(let version): writer.write(Tag(41), proposal, version)
        }
    }
}
