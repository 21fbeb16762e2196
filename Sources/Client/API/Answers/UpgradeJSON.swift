import Chain
import Cryptography
import Ledger

/// The version of the rules, and the upgrade that waits, with who is ready for it.
public struct UpgradeJSON: Codable, Sendable {
    public struct Seat: Codable, Sendable {
        public let seat: UInt16
        @Nullable public var moniker: String?
        public let publicKey: PublicKey
        public let power: Amount
        public let ready: Bool
        /// What it last signalled.
        @Nullable public var signalled: Digest?
    }

    public struct Scheduled: Codable, Sendable {
        public let name: String
        public let version: Digest
        public let proposal: ProposalID
        public let firstEpoch: Epoch
        /// 0 if the window ends at `windowEndMs`, which is absent otherwise.
        public let lastEpoch: Epoch
        public let windowEndMs: Timestamp?
        public let postponements: UInt8
        public let postponementsMax: UInt8
        public let readyPower: Amount
        public let totalPower: Amount
        public let isReady: Bool
        /// The next start of an epoch that decides.
        public let nextEpoch: Epoch
        /// Whether this node can follow it.
        public let known: Bool
        public let seats: [Seat]
    }

    public let number: UInt16
    public let version: Digest
    public let since: Epoch
    public let epoch: Epoch
    public let known: Bool
    @Nullable public var scheduled: Scheduled?

    /// - Parameters:
    ///   - monikers: of each seat that has one.
    ///   - software: what this node can follow.
    public init(_ view: UpgradeView, monikers: [UInt16: String], software: SoftwareVersions) {
        number = view.version.number
        version = view.version.hash
        since = view.version.since
        epoch = view.epoch
        known = software.knows(view.version.hash)
        scheduled = view.scheduled.map { upgrade in
            Scheduled(
                name: upgrade.plan.name, version: upgrade.plan.version,
                proposal: upgrade.proposal, firstEpoch: upgrade.firstEpoch,
                lastEpoch: upgrade.lastEpoch, windowEndMs: view.windowEnd,
                postponements: upgrade.postponements,
                postponementsMax: ScheduledUpgrade.postponementsMax,
                readyPower: Amount(view.readyPower), totalPower: Amount(view.totalPower),
                isReady: view.isReady,
                nextEpoch: max(upgrade.firstEpoch, view.epoch.advanced(by: 1)),
                known: software.knows(upgrade.plan.version),
                seats: view.readiness.map { seat in
                    Seat(
                        seat: seat.seat, moniker: monikers[seat.seat], publicKey: seat.key,
                        power: Amount(seat.power), ready: seat.version == upgrade.plan.version,
                        signalled: seat.version)
                })
        }
    }
}
