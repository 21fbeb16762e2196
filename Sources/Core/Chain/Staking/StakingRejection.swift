import Cryptography

/// Why an action with stake is refused. Codes begin with `staking.` and are stable.
public enum StakingRejection: Error, Hashable, Sendable {
    // Validators.
    case unknownValidator(Address)
    case notAnOperator(Address)
    case validatorExists(Address)
    case invalidKey(PublicKey)
    case keyTaken(PublicKey)
    case badProof(PublicKey)
    case keyDead(PublicKey)
    case invalidField(ValidatorProfile.Field)
    case commissionTooHigh(found: UInt16, limit: UInt16)
    case commissionTooLow(found: UInt16, limit: UInt16)
    case selfBondTooLow(found: Amount, minimum: Amount)
    case nothingToChange
    case notJailed(Address)
    case jailedUntil(Timestamp)
    case monikerTaken(String, by: Address)

    // Where stake may go.
    case validatorLeaving(Address)
    case validatorBarred(Address)
    case poolEmpty(Address)
    case sameValidator(Address)
    case selfBondStays(Address)
    case lotBound(source: Address)
    case stakeAboveBacking(Address, found: Amount, limit: Amount)

    // Amounts and positions.
    case noPosition
    case amountTooSmall(found: Amount, minimum: Amount)
    case amountAboveStake(found: Amount, stake: Amount)
    case noShares(Amount)
    case tooManyPositions(limit: UInt32)
    case tooManyPlaces(limit: UInt32)
    case alreadyInMode(StakeMode)

    // What a slash cut.
    case unknownEscrow(EscrowID)
    case notReturned(EscrowID)
    case returnOver(EscrowID)
    case nothingToReturn(EscrowID)
    case returnClaimed(EscrowID)
}

extension StakingRejection {
    public var reason: Reason {
        switch self {
        case .unknownValidator(let account): about("staking.unknown_validator", account)
        case .notAnOperator(let account): about("staking.not_an_operator", account)
        case .validatorExists(let account): about("staking.validator_exists", account)
        case .invalidKey(let key): Reason("staking.invalid_key", ["key": .key(key)])
        case .keyTaken(let key): Reason("staking.key_taken", ["key": .key(key)])
        case .badProof(let key): Reason("staking.bad_proof", ["key": .key(key)])
        case .keyDead(let key): Reason("staking.key_dead", ["key": .key(key)])
        case .invalidField(let field):
            Reason("staking.invalid_field", ["field": .word(field.rawValue)])
        case .commissionTooHigh(let found, let limit):
            Reason(
                "staking.commission_too_high",
                ["found": .basisPoints(found), "limit": .basisPoints(limit)])
        case .commissionTooLow(let found, let limit):
            Reason(
                "staking.commission_too_low",
                ["found": .basisPoints(found), "limit": .basisPoints(limit)])
        case .selfBondTooLow(let found, let minimum):
            Reason(
                "staking.self_bond_too_low",
                ["found": .amount(found), "minimum": .amount(minimum)])
        case .nothingToChange: Reason("staking.nothing_to_change")
        case .notJailed(let account): about("staking.not_jailed", account)
        case .jailedUntil(let time): Reason("staking.jailed", ["until": .deadline(time)])
        case .monikerTaken(let moniker, let account):
            Reason(
                "staking.moniker_taken",
                ["moniker": .text(moniker), "validator": .validator(account)])
        case .validatorLeaving(let account): about("staking.validator_leaving", account)
        case .validatorBarred(let account): about("staking.validator_barred", account)
        case .poolEmpty(let account): about("staking.pool_empty", account)
        case .sameValidator(let account): about("staking.same_validator", account)
        case .selfBondStays(let account): about("staking.self_bond_stays", account)
        case .lotBound(let source): about("staking.lot_bound", source)
        case .stakeAboveBacking(let account, let found, let limit):
            Reason(
                "staking.stake_above_backing",
                [
                    "validator": .validator(account), "found": .amount(found),
                    "limit": .amount(limit),
                ])
        case .noPosition: Reason("staking.no_position")
        case .amountTooSmall(let found, let minimum):
            Reason(
                "staking.amount_too_small", ["found": .amount(found), "minimum": .amount(minimum)])
        case .amountAboveStake(let found, let stake):
            Reason(
                "staking.amount_above_stake", ["found": .amount(found), "stake": .amount(stake)])
        case .noShares(let found): Reason("staking.no_shares", ["found": .amount(found)])
        case .tooManyPositions(let limit):
            Reason("staking.too_many_positions", ["limit": .number(UInt64(limit))])
        case .tooManyPlaces(let limit):
            Reason("staking.too_many_places", ["limit": .number(UInt64(limit))])
        case .alreadyInMode(let mode):
            Reason("staking.already_in_mode", ["mode": .word(mode.name)])
        case .unknownEscrow(let id): Reason("staking.unknown_escrow", ["escrow": .escrow(id)])
        case .notReturned(let id): Reason("staking.not_returned", ["escrow": .escrow(id)])
        case .returnOver(let id): Reason("staking.return_over", ["escrow": .escrow(id)])
        case .nothingToReturn(let id): Reason("staking.nothing_to_return", ["escrow": .escrow(id)])
        case .returnClaimed(let id): Reason("staking.return_claimed", ["escrow": .escrow(id)])
        }
    }

    private func about(_ code: String, _ validator: Address) -> Reason {
        Reason(code, ["validator": .validator(validator)])
    }

    /// Whether the same transaction may be accepted later.
    public var mayBeCuredByWaiting: Bool {
        switch self {
        case .unknownValidator, .notAnOperator, .validatorExists, .keyDead, .commissionTooHigh,
            .commissionTooLow, .selfBondTooLow, .nothingToChange, .notJailed, .jailedUntil,
            .validatorBarred,
            .poolEmpty, .lotBound, .stakeAboveBacking, .monikerTaken, .noPosition, .amountTooSmall,
            .amountAboveStake, .noShares,
            .tooManyPositions, .tooManyPlaces, .alreadyInMode, .unknownEscrow, .notReturned:
            true
        case .invalidKey, .keyTaken, .badProof, .invalidField, .validatorLeaving, .sameValidator,
            .selfBondStays, .returnOver, .nothingToReturn, .returnClaimed:
            false
        }
    }
}
