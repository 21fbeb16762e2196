import Codec
import Cryptography

extension RepresentationKey {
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
        key.place.append(to: &writer)
        key.generation.append(to: &writer)
        return writer.bytes
    }

    public static func < (a: LotSize, b: LotSize) -> Bool {
        a.shares == b.shares
            ? a.bytes.lexicographicallyPrecedes(b.bytes) : a.shares < b.shares
    }
}

/// A lot's place among those of a representative. Those that count are in ascending order of size,
/// and those that wait for a slot in descending order.
public struct LotRank: StateKeyField, Hashable, Sendable {
    private let size: LotSize
    private let isCounted: Bool

    public init(_ size: LotSize, isCounted: Bool) {
        (self.size, self.isCounted) = (size, isCounted)
    }

    public func append(to writer: inout ByteWriter) {
        (isCounted ? [0] + size.bytes : [1] + size.bytes.map(~)).append(to: &writer)
    }
}

extension StateKeyRange {
    public static func delegatedPowerCaps(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.cap, id)
    }

    /// The lots that a representative was lent from: those that count, the smallest first, or those
    /// that wait for a slot, the largest first.
    public static func lentLots(
        of account: Address, _ group: TopicGroup, areCounted: Bool
    ) -> StateKeyRange {
        StateKeyRange(.lentLot, account, group.rawValue, UInt8(areCounted ? 0 : 1))
    }

    /// All lots that representatives were lent from.
    public static let lentLots = StateKeyRange(.lentLot)

    public static func receivedTraces(of account: Address) -> StateKeyRange {
        StateKeyRange(.receivedTrace, account)
    }

    /// Everything that is remembered of what a representative was lent.
    public static func receivedTraces(
        of account: Address, _ group: TopicGroup
    ) -> StateKeyRange {
        StateKeyRange(.receivedTrace, account, group.rawValue)
    }

    /// What all representatives were lent.
    public static let received = StateKeyRange(.received)

    /// The ballots of a proposal.
    public static func ballots(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.ballot, id)
    }

    /// The deposits of a proposal that are still there.
    public static func deposits(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.deposit, id)
    }

    /// What was taken back from the representatives of a proposal.
    public static func retracted(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.retracted, id)
    }

    /// The proposals that ended before a time and still have their ballots.
    public static func ended(before time: Timestamp) -> StateKeyRange {
        StateKeyRange(.ended).before(time)
    }
}
