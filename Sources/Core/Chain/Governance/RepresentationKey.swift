import Codec
import Cryptography

/// The part of the schema that representatives and counting are kept under; see `StateKey`.
///
/// Heights are complemented, as in `StakingKey`.
public indirect enum RepresentationKey: Hashable, Sendable {
    /// `RepresentativeTable`; absent for an account that names none.
    case representatives(Address)
    /// `RepresentativeList`.
    case representativesTrace(Address, TopicGroup, Height)
    /// `ReceivedShares` of a representative; absent for none.
    case received(Address, TopicGroup, ShareKey)
    /// `ReceivedTrace`, by the representative's slot.
    case receivedTrace(Address, TopicGroup, slot: UInt16, Height)
    /// `ReceivedSlots`; absent for an account that was never lent anything.
    case receivedSlots(Address, TopicGroup)
    /// `UInt64`: the power that accounts took back from a representative by voting themselves.
    case retracted(ProposalID, Address)
    /// `DelegatedPowerCap` of a representative; only in votes that outlast unbonding.
    case cap(ProposalID, Address)
    /// `ProposalID`: a proposal that ended at a time and still has its ballots.
    case ended(Timestamp, ProposalID)
    /// `ShareKey`: a lot that a representative was lent from, by its size. Those that count are in
    /// ascending order, those that wait for a slot in descending order.
    case lentLot(Address, TopicGroup, isCounted: Bool, LotSize)

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .representatives(let account): writer.kind(16, account)
        case .representativesTrace(let account, let group, let height):
            writer.kind(17, account, group.rawValue, ~height.value)
        case .received(let account, let group, let key):
            writer.kind(18, account, group.rawValue, StakeHolding.place(key.place), key.generation)
        case .receivedTrace(let account, let group, let slot, let height):
            writer.kind(19, account, group.rawValue, slot, ~height.value)
        case .receivedSlots(let account, let group): writer.kind(20, account, group.rawValue)
        case .retracted(let id, let account): writer.kind(21, id, account)
        case .cap(let id, let account): writer.kind(24, id, account)
        case .ended(let time, let id): writer.kind(22, time, id)
        case .lentLot(let account, let group, let isCounted, let size):
            writer.kind(
                23, account, group.rawValue, isCounted ? [0] + size.bytes : [1] + size.bytes.map(~))
        }
    }

    /// The slot in a key of `receivedTrace`.
    public static func slot(_ key: [UInt8]) -> UInt16 {
        let bytes = key.dropLast(8).suffix(2)
        return bytes.reduce(0) { $0 << 8 | UInt16($1) }
    }
}

/// How large the sum is that a representative was lent from one lot: its shares, and for equal ones
/// the order of the lots' names. What changes prices alone changes no order.
public struct LotSize: Hashable, Comparable, Sendable {
    public let shares: UInt128
    public let key: ShareKey

    public init(shares: UInt128, key: ShareKey) {
        self.shares = shares
        self.key = key
    }

    /// In the order of sizes.
    fileprivate var bytes: [UInt8] {
        var writer = ByteWriter()
        writer.write(shares.byteSwapped)
        StakeHolding.place(key.place).append(to: &writer)
        key.generation.append(to: &writer)
        return writer.bytes
    }

    public static func < (a: LotSize, b: LotSize) -> Bool {
        a.shares == b.shares
            ? a.bytes.lexicographicallyPrecedes(b.bytes) : a.shares < b.shares
    }
}

extension StateKeyRange {
    public static func delegatedPowerCaps(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.governance, kind: 24, id)
    }

    /// The lots that a representative was lent from: those that count, the smallest first, or those
    /// that wait for a slot, the largest first.
    public static func lentLots(
        of account: Address, _ group: TopicGroup, areCounted: Bool
    ) -> StateKeyRange {
        StateKeyRange(.governance, kind: 23, account, group.rawValue, UInt8(areCounted ? 0 : 1))
    }

    /// All lots that representatives were lent from.
    public static let lentLots = StateKeyRange(.governance, kind: 23)

    public static func receivedTraces(of account: Address) -> StateKeyRange {
        StateKeyRange(.governance, kind: 19, account)
    }

    /// Everything that is remembered of what a representative was lent.
    public static func receivedTraces(
        of account: Address, _ group: TopicGroup
    ) -> StateKeyRange {
        StateKeyRange(.governance, kind: 19, account, group.rawValue)
    }

    /// What all representatives were lent.
    public static let received = StateKeyRange(.governance, kind: 18)

    /// The ballots of a proposal.
    public static func ballots(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.governance, kind: 4, id)
    }

    /// The deposits of a proposal that are still there.
    public static func deposits(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.governance, kind: 3, id)
    }

    /// What was taken back from the representatives of a proposal.
    public static func retracted(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.governance, kind: 21, id)
    }

    /// The proposals that ended before a time and still have their ballots.
    public static func ended(before time: Timestamp) -> StateKeyRange {
        StateKeyRange(.governance, kind: 22).before(time)
    }
}
