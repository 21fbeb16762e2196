import Chain
import Cryptography
import StateTree

/// Whether a seat of the present set is ready.
public struct ReadinessView: Hashable, Sendable {
    public let seat: UInt16
    public let key: PublicKey
    public let power: UInt64
    /// What it last signalled.
    public let version: Digest?
}

/// The version of the rules, and the upgrade that is scheduled, as a query shows them.
public struct UpgradeView: Hashable, Sendable {
    /// Of the block after the state.
    public let version: ProtocolVersion
    public let epoch: Epoch
    public let scheduled: ScheduledUpgrade?
    /// Of all seats, by index; empty while nothing is scheduled.
    public let readiness: [ReadinessView]
    public let readyPower: UInt64
    public let totalPower: UInt64
    /// The date on which a timed window ends, unless the chain stalls.
    public var windowEnd: Timestamp?

    /// Whether the power that is ready is enough: ready·5 ≥ 4·total.
    public var isReady: Bool { UInt128(readyPower) * 5 >= UInt128(totalPower) * 4 }
}

extension Queries {
    /// The rules that the block after the state follows.
    public static func protocolVersion(over reader: some StateReader) -> ProtocolVersion {
        Upgrades.version(in: State(over: reader))
    }

    /// The same if a node with this software cannot follow them, else nil.
    public static func unknownVersion(
        to software: SoftwareVersions, over reader: some StateReader
    ) -> ProtocolVersion? {
        let state = State(over: reader)
        let version = Upgrades.version(in: state)
        let isKnown = software.knows(version.hash) && Upgrades.revision(in: state) != nil
        return isKnown ? nil : version
    }

    /// The revision of the block after the state; the newest if this software does not know it.
    public static func revision(over reader: some StateReader) -> Revision {
        Upgrades.revision(in: State(over: reader)) ?? .newest
    }

    public static func scheduledUpgrade(over reader: some StateReader) -> ScheduledUpgrade? {
        State(over: reader).read(.upgrades(.upgrade))
    }

    public static func upgrade(over reader: some StateReader) -> UpgradeView {
        let state = State(over: reader)
        let epoch = Epochs.current(in: state)
        let scheduled: ScheduledUpgrade? = state.read(.upgrades(.upgrade))
        let set = validatorSet(of: epoch, over: reader)
        let table = state.read(.upgrades(.readiness(epoch)), as: ReadinessTable.self)
        let seats = scheduled == nil ? [] : set?.validators ?? []
        var ready: UInt64 = 0
        if let set, let scheduled, let table {
            ready = table.power(readyFor: scheduled.plan.version, in: set)
        }
        return UpgradeView(
            version: Upgrades.version(in: state), epoch: epoch, scheduled: scheduled,
            readiness: seats.enumerated().map { index, seat in
                ReadinessView(
                    seat: UInt16(index), key: seat.key, power: seat.power,
                    version: table?.version(of: UInt16(index)))
            },
            readyPower: ready, totalPower: set?.totalPower ?? 0,
            windowEnd: scheduled?.plan.isTimed == true
                ? scheduled?.windowEnd.advanced(by: ChainTime.stood(in: state)) : nil)
    }

    /// The newest proposals with a status, without reading them.
    public static func proposalIDs(
        with status: ProposalStatus, limit: Int, over reader: some StateReader
    ) -> [ProposalID] {
        let last = GovernanceQueries.lastProposal(over: reader)
        let range = StateKeyRange(
            from: .proposalOfStatus(status, last), to: .proposalOfStatus(status, ProposalID(0)))
        return State(over: reader).values(in: range, limit: limit)
    }
}
