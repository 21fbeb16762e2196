import Chain
import Cryptography
import Ledger

/// A proven offence: two votes that no honest validator casts together.
public struct OffenceJSON: Codable, Sendable {
    public let publicKey: PublicKey
    public let `operator`: AddressJSON
    public let epoch: Epoch
    public let view: View
    /// The kinds of the two votes.
    public let votes: [String]
    /// Of the block that proved it.
    public let height: Height
    public let time: TimeJSON
    public let timeMs: Timestamp
    /// Whom that block's proposer named.
    public let reporter: AddressJSON

    /// - Parameter time: of that block's header.
    public init(_ offence: OffenceView, at time: Timestamp, _ chain: ChainDescription) {
        let record = offence.record
        publicKey = offence.key
        `operator` = chain.text(record.operatorAddress)
        epoch = record.epoch
        view = record.view
        votes = [record.first.name, record.second.name]
        height = record.height
        (self.time, timeMs) = time.told
        reporter = chain.text(record.reporter)
    }
}

/// A validator, elected or not.
public struct ValidatorJSON: Codable, Sendable {
    public struct Seat: Codable, Sendable {
        public let epoch: Epoch
        public let index: UInt16
        public let power: Amount
        /// Of the whole set.
        public let totalPower: Amount
        /// The key that votes in this set.
        public let publicKey: PublicKey

        init(_ seat: StakeSeat) {
            epoch = seat.epoch
            index = seat.index
            power = Amount(seat.power)
            totalPower = Amount(seat.totalPower)
            publicKey = seat.key
        }
    }

    public struct Uptime: Codable, Sendable {
        public let epoch: Epoch
        /// Blocks that it voted for, of all; views that it led, of those that it should have led.
        public let votes: Number
        public let blocks: Number
        public let led: Number
        public let slots: Number
        /// Votes and led, of blocks and slots: what rewards and jail for downtime go by.
        public let done: Number
        public let expected: Number

        init(_ uptime: UptimeView) {
            epoch = uptime.epoch
            votes = Number(uptime.votes)
            blocks = Number(uptime.blocks)
            led = Number(uptime.led)
            slots = Number(uptime.slots)
            done = Number(uptime.done)
            expected = Number(uptime.expected)
        }
    }

    /// A higher commission that is announced.
    public struct Rise: Codable, Sendable {
        /// In basis points.
        public let commission: UInt16
        public let notBefore: TimeJSON
        public let notBeforeMs: Timestamp
    }

    public struct Jail: Codable, Sendable {
        public let reason: Name<JailReason>
        /// From then on the operator can end it.
        public let until: TimeJSON
        public let untilMs: Timestamp
    }

    public let `operator`: AddressJSON
    /// What the next election gives power to.
    public let publicKey: PublicKey
    public let moniker: String
    public let website: String
    public let contact: String
    public let networkKey: PublicKey
    public let endpoint: String
    /// All stake.
    public let bonded: Amount
    /// The operator's own.
    public let selfBond: Amount
    /// What elections can count.
    public let weight: Amount
    /// How much of it has come to count.
    public let counted: Amount?
    /// In basis points.
    public let commission: UInt16
    @Nullable public var rise: Rise?
    public let status: Name<ValidatorStatus>
    @Nullable public var jail: Jail?
    /// Null where it does not sit.
    @Nullable public var seat: Seat?
    @Nullable public var nextSeat: Seat?
    /// In the set after the next, if the election were now.
    @Nullable public var forecastSeat: Seat?
    /// In this epoch and the one before; null where it did not sit.
    @Nullable public var uptime: Uptime?
    @Nullable public var lastUptime: Uptime?
    /// When it was found down, as far as that still counts.
    public let downtimes: [TimeJSON]
    public let offences: [OffenceJSON]
    /// Why it is not elected; null if it would be now.
    @Nullable public var absence: AbsenceJSON?

    public init(
        _ view: ValidatorView, offences: [OffenceJSON], _ chain: ChainDescription,
        _ dates: DeadlineDates
    ) {
        let record = view.record
        `operator` = chain.text(record.operatorAddress)
        publicKey = record.consensusKey
        moniker = record.moniker
        website = record.profile.website
        contact = record.profile.contact
        networkKey = record.networkKey
        endpoint = record.endpoint
        bonded = view.stake.bonded
        selfBond = view.stake.selfBond
        weight = Amount(view.weight)
        counted = Amount(view.counted)
        commission = record.commission
        rise = record.rise.map { rise in
            dates.tell(rise.notBefore) {
                Rise(commission: rise.rate, notBefore: $0, notBeforeMs: $1)
            }
        }
        status = Name(record.status)
        jail = record.jail.map { jail in
            dates.tell(jail.until) { Jail(reason: Name(jail.reason), until: $0, untilMs: $1) }
        }
        seat = view.seat.map { Seat($0) }
        nextSeat = view.nextSeat.map { Seat($0) }
        forecastSeat = view.forecastSeat.map { Seat($0) }
        uptime = view.uptime.map { Uptime($0) }
        lastUptime = view.lastUptime.map { Uptime($0) }
        downtimes = view.downtimes.map { TimeJSON(dates.date(of: $0)) }
        self.offences = offences
        absence = AbsenceNotice(view, chain, dates).map { AbsenceJSON($0) }
    }
}

/// Why a validator is not elected.
public struct AbsenceJSON: Codable, Sendable {
    /// `jailed`, `leaving`, `withoutStake`, `outweighed` or `postponed`.
    public let reason: String
    /// For people, as what its operator can do about it; null where only waiting helps.
    public let message: String
    @Nullable public var advice: String?

    init(_ notice: AbsenceNotice) {
        reason = notice.reason.rawValue
        message = notice.message
        advice = notice.advice
    }
}

/// An epoch's heights and sets.
public struct EpochJSON: Codable, Sendable {
    public let epoch: Epoch
    public let firstHeight: Height
    public let lastHeight: Height
    /// Null before the first block of the epoch is final.
    @Nullable public var instance: Digest?
    /// The time of the last block; null before it is final.
    @Nullable public var endTime: TimeJSON?

    /// - Parameter endTime: of the last block's header.
    public init(_ epoch: Epoch, _ record: EpochRecord, endTime: Timestamp?) {
        self.epoch = epoch
        firstHeight = record.first
        lastHeight = record.last
        instance = record.instance
        self.endTime = endTime.map { TimeJSON($0) }
    }
}
