import Codec
import Cryptography

/// What happened to stake and to validators.
public indirect enum StakingEvent: CanonicalCodable, Hashable, Sendable {
    case validatorCreated(validator: Address, consensusKey: PublicKey)
    case validatorEdited(validator: Address)
    case commissionAnnounced(validator: Address, rate: UInt16, notBefore: Timestamp)
    case commissionChanged(validator: Address, rate: UInt16)
    case keyRotated(validator: Address, consensusKey: PublicKey)
    case jailed(validator: Address, JailReason, until: Timestamp)
    case unjailed(validator: Address)
    case leaving(validator: Address)
    case removed(validator: Address)
    case delegated(account: Address, validator: Address, amount: Amount)
    /// Will be free when an epoch and the unbonding time after it are over.
    case undelegated(account: Address, validator: Address, amount: Amount, exit: Epoch)
    case cancelled(account: Address, validator: Address, amount: Amount)
    case redelegated(
        account: Address, from: Address, to: Address, amount: Amount, exit: Epoch)
    case modeChanged(account: Address, validator: Address, StakeMode)
    case rewardsClaimed(account: Address, validator: Address, amount: Amount)
    /// What left a validator was paid.
    case unbonded(account: Address, validator: Address, amount: Amount)
    /// What was moved to a validator is no longer liable for the one before.
    case merged(account: Address, validator: Address, amount: Amount)
    /// What all records that were liable for a fault in an epoch lost.
    case slashed(validator: Address, epoch: Epoch, amount: Amount)
    /// What a slash had cut, or what nobody claimed of it, was paid out.
    case escrowReleased(validator: Address, treasury: Amount, reporter: Address?, reward: Amount)
    /// An account got back what a slash had cut of its stake.
    case returnClaimed(account: Address, validator: Address, escrow: EscrowID, amount: Amount)
    /// An escrow that was to be released is not, for this reason; a later block tries again.
    case releaseFailed(validator: Address, escrow: EscrowID, code: String)
    /// A pool got what its validator earned in an epoch; the commission is part of the amount.
    case rewarded(validator: Address, epoch: Epoch, amount: Amount, commission: Amount)
    /// All rewards of an epoch: how much of them is new, and what the treasury got of fees and
    /// parts that nobody was there for.
    case rewardsPaid(epoch: Epoch, amount: Amount, minted: Amount, treasury: Amount)
    /// An epoch ended: the rate in 10⁻¹² a year, what may be minted for it, its fees, and what the
    /// treasury got of both.
    case inflated(epoch: Epoch, rate: UInt64, mintable: Amount, fees: Amount, treasury: Amount)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.validatorCreated)
        case 1: self = try reader.read(Self.validatorEdited)
        case 2: self = try reader.read(Self.commissionAnnounced)
        case 3: self = try reader.read(Self.commissionChanged)
        case 4: self = try reader.read(Self.keyRotated)
        case 5: self = try reader.read(Self.jailed)
        case 6: self = try reader.read(Self.unjailed)
        case 7: self = try reader.read(Self.leaving)
        case 8: self = try reader.read(Self.removed)
        case 9: self = try reader.read(Self.delegated)
        case 10: self = try reader.read(Self.undelegated)
        case 11: self = try reader.read(Self.cancelled)
        case 12: self = try reader.read(Self.redelegated)
        case 13: self = try reader.read(Self.modeChanged)
        case 14: self = try reader.read(Self.rewardsClaimed)
        case 15: self = try reader.read(Self.unbonded)
        case 16: self = try reader.read(Self.merged)
        case 17: self = try reader.read(Self.slashed)
        case 18: self = try reader.read(Self.escrowReleased)
        case 19: self = try reader.read(Self.rewarded)
        case 20: self = try reader.read(Self.rewardsPaid)
        case 21: self = try reader.read(Self.inflated)
        case 22: self = try reader.read(Self.returnClaimed)
        case 23:
            self = .releaseFailed(
                validator: try reader.read(), escrow: try reader.read(),
                code: try reader.readString(limit: Reason.codeBytesMax))
        case let tag: throw .unknownTag(type: "StakingEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .validatorCreated(let validator, let key): writer.write(Tag(0), validator, key)
        case .validatorEdited(let validator): writer.write(Tag(1), validator)
        case .commissionAnnounced(let validator, let rate, let time):
            writer.write(Tag(2), validator, rate, time)
        case .commissionChanged(let validator, let rate): writer.write(Tag(3), validator, rate)
        case .keyRotated(let validator, let key): writer.write(Tag(4), validator, key)
        case .jailed(let validator, let reason, let until):
            writer.write(Tag(5), validator, reason, until)
        case .unjailed(let validator): writer.write(Tag(6), validator)
        case .leaving(let validator): writer.write(Tag(7), validator)
        case .removed(let validator): writer.write(Tag(8), validator)
        case .delegated(let account, let validator, let amount):
            writer.write(Tag(9), account, validator, amount)
        case .undelegated(let account, let validator, let amount, let exit):
            writer.write(Tag(10), account, validator, amount, exit)
        case .cancelled(let account, let validator, let amount):
            writer.write(Tag(11), account, validator, amount)
        case .redelegated(let account, let from, let to, let amount, let exit):
            writer.write(Tag(12), account, from, to, amount, exit)
        case .modeChanged(let account, let validator, let mode):
            writer.write(Tag(13), account, validator, mode)
        case .rewardsClaimed(let account, let validator, let amount):
            writer.write(Tag(14), account, validator, amount)
        case .unbonded(let account, let validator, let amount):
            writer.write(Tag(15), account, validator, amount)
        case .merged(let account, let validator, let amount):
            writer.write(Tag(16), account, validator, amount)
        case .slashed(let validator, let epoch, let amount):
            writer.write(Tag(17), validator, epoch, amount)
        case .escrowReleased(let validator, let treasury, let reporter, let reward):
            writer.write(Tag(18), validator, treasury, reporter, reward)
        case .rewarded(let validator, let epoch, let amount, let commission):
            writer.write(Tag(19), validator, epoch, amount, commission)
        case .rewardsPaid(let epoch, let amount, let minted, let treasury):
            writer.write(Tag(20), epoch, amount, minted, treasury)
        case .inflated(let epoch, let rate, let mintable, let fees, let treasury):
            writer.write(Tag(21), epoch, rate, mintable, fees, treasury)
        case .returnClaimed(let account, let validator, let escrow, let amount):
            writer.write(Tag(22), account, validator, escrow, amount)
        case .releaseFailed(let validator, let escrow, let code):
            writer.write(Tag(23), validator, escrow)
            writer.writeString(code)
        }
    }

    /// The event's name in the API.
    public var name: String {
        switch self {
        case .validatorCreated: "validatorCreated"
        case .validatorEdited: "validatorEdited"
        case .commissionAnnounced: "commissionAnnounced"
        case .commissionChanged: "commissionChanged"
        case .keyRotated: "keyRotated"
        case .jailed: "validatorJailed"
        case .unjailed: "validatorUnjailed"
        case .leaving: "validatorLeaving"
        case .removed: "validatorRemoved"
        case .delegated: "delegated"
        case .undelegated: "undelegated"
        case .cancelled: "unbondingCancelled"
        case .redelegated: "redelegated"
        case .modeChanged: "stakeModeChanged"
        case .rewardsClaimed: "rewardsClaimed"
        case .unbonded: "unbonded"
        case .merged: "stakeMerged"
        case .slashed: "slashed"
        case .escrowReleased: "slashReleased"
        case .rewarded: "validatorRewarded"
        case .rewardsPaid: "rewardsPaid"
        case .inflated: "inflated"
        case .returnClaimed: "slashReturned"
        case .releaseFailed: "slashReleaseFailed"
        }
    }

    /// The accounts that an index lists the event under.
    public var accounts: [Address] {
        let named: [Address] =
            switch self {
            case .validatorCreated(let validator, _), .validatorEdited(let validator),
                .commissionAnnounced(let validator, _, _), .commissionChanged(let validator, _),
                .keyRotated(let validator, _), .jailed(let validator, _, _),
                .unjailed(let validator), .leaving(let validator), .removed(let validator),
                .slashed(let validator, _, _), .rewarded(let validator, _, _, _),
                .releaseFailed(let validator, _, _):
                [validator]
            case .rewardsPaid(_, _, _, let income), .inflated(_, _, _, _, let income):
                income > .zero ? [ModuleID.treasury.address] : []
            case .delegated(let account, let validator, _),
                .undelegated(let account, let validator, _, _),
                .cancelled(let account, let validator, _),
                .modeChanged(let account, let validator, _),
                .rewardsClaimed(let account, let validator, _),
                .unbonded(let account, let validator, _), .merged(let account, let validator, _),
                .returnClaimed(let account, let validator, _, _):
                [account, validator]
            case .redelegated(let account, let from, let to, _, _): [account, from, to]
            case .escrowReleased(let validator, _, let reporter, _):
                [validator, ModuleID.treasury.address] + (reporter.map { [$0] } ?? [])
            }
        // An operator's own stake names the same account twice.
        return named.enumerated().filter { named.firstIndex(of: $1) == $0 }.map(\.element)
    }
}
