import Codec
import Cryptography

/// Decisions that fund people or describe the community. All durations are milliseconds from the
/// proposal's execution.
public enum CommunityDecision: CanonicalCodable, Hashable, Sendable {
    /// The manager may pay anyone from an allowance that grows linearly, or at once if `over` is 0.
    case budget(manager: Address, AssetBalance, over: UInt64, lifetime: UInt64)
    /// The reviewer may pay only the recipient.
    case grant(recipient: Address, reviewer: Address, [Milestone], lifetime: UInt64)
    /// An irrevocable stream of native tokens that can be staked before they vest.
    case vesting(VestingPlan)
    case describe(PublicProfile)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.budget)
        case 1:
            self = .grant(
                recipient: try reader.read(), reviewer: try reader.read(),
                try reader.readList(limit: StreamSchedule.tranchesMax, minimumElementSize: 25),
                lifetime: try reader.read())
        case 2: self = .vesting(try reader.read())
        case 3: self = .describe(try reader.read())
        case let tag: throw .unknownTag(type: "CommunityDecision", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .budget(let manager, let funds, let over, let lifetime):
            writer.write(Tag(0), manager, funds, over, lifetime)
        case .grant(let recipient, let reviewer, let milestones, let lifetime):
            writer.write(Tag(1), recipient, reviewer)
            writer.writeList(milestones)
            writer.write(lifetime)
        case .vesting(let plan): writer.write(Tag(2), plan)
        case .describe(let profile): writer.write(Tag(3), profile)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .budget: .budget
        case .grant: .grant
        case .vesting: .vesting
        case .describe: .describe
        }
    }

    public var name: String { actionType.rawValue }
}

/// One part of a grant.
public struct Milestone: CanonicalCodable, Hashable, Sendable {
    public static let labelBytesMax = 64

    public let label: String
    public let funds: AssetBalance
    /// Milliseconds from the grant's creation until it can be paid.
    public let after: UInt64

    public init(_ label: String, _ funds: AssetBalance, after: UInt64 = 0) {
        self.label = label
        self.funds = funds
        self.after = after
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        label = try reader.readString(limit: Self.labelBytesMax)
        (funds, after) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(label)
        writer.write(funds, after)
    }
}
