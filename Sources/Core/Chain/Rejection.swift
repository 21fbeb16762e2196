import Cryptography

/// Why a transaction is refused, or why one in a block failed.
///
/// What is told of it, its code and the facts, is its `reason`.
public indirect enum Rejection: Error, Hashable, Sendable {
    // The transaction itself; one of these is never in a block.
    case oversized(bytes: UInt64, limit: UInt64)
    case wrongChain(expected: String, found: String)
    case expired(validUntil: Height, height: Height)
    case expiredAt(Timestamp)
    case validityTooLong(validUntil: Height, limit: Height)
    case sequenceTooLow(expected: UInt64, found: UInt64)
    case sequenceTooHigh(expected: UInt64, found: UInt64)
    case tooManyLanes(limit: UInt64)
    case noActions
    case tooManyActions(count: UInt64, limit: UInt64)
    case memoTooLong(bytes: UInt64, limit: UInt64)
    case wrongSigners(Address)
    case badSignature
    case moduleCannotSign(Address)
    case notAnAccountAction(String)
    case needsRevision(Revision)

    // Fees; one of these is never in a block either.
    case gasLimitZero
    case gasLimitTooLow(limit: UInt64, needed: UInt64)
    case gasLimitTooHigh(limit: UInt64, blockLimit: UInt64)
    case priceBelowFloor(maxFee: Amount, needed: Amount)
    case cannotPayFee(payer: Address, balance: Amount, needed: Amount)

    // The block.
    case blockFull

    // Execution: the transaction is in the block, failed, and paid its fee.
    case outOfGas(limit: UInt64)
    case unknownAsset(AssetID)
    case insufficientFunds(account: Address, asset: AssetID, balance: Amount, needed: Amount)
    case amountZero
    case balanceOverflow(account: Address, asset: AssetID)
    case recipientIsModule(Address)
    case recipientIsContract(Address)
    case actionRemoved(String)
    case balanceTooSmall(account: Address, found: Amount, minimum: Amount)

    // Keys, guardians and session keys.
    case account(AccountRejection)

    // Validators and stake.
    case staking(StakingRejection)

    // Proposals, ballots and what they decide.
    case governance(GovernanceRejection)
    case decision(DecisionRejection)
    case petition(PetitionRejection)
    case pause(PauseRejection)
    case treasury(TreasuryRejection)
    case stream(StreamRejection)
    case asset(AssetRejection)
    case upgrade(UpgradeRejection)
    case community(CommunityRejection)
    case committee(CommitteeRejection)

    // Contracts, and the tokens of users.
    case contract(ContractRejection)
}

extension Rejection {
    /// The stable name of the reason.
    public var code: String { reason.code }

    /// What receipts keep, and sentences for people are made of.
    public var reason: Reason {
        switch self {
        case .oversized(let bytes, let limit):
            Reason("tx.oversized", ["bytes": .number(bytes), "limit": .number(limit)])
        case .wrongChain(let expected, let found):
            Reason("tx.wrong_chain", ["found": .text(found), "expected": .text(expected)])
        case .expired(let validUntil, let height):
            Reason("tx.expired", ["validUntil": .height(validUntil), "height": .height(height)])
        case .expiredAt(let time): Reason("tx.expired", ["expiresAt": .date(time)])
        case .validityTooLong(let validUntil, let limit):
            Reason(
                "tx.validity_too_long",
                ["validUntil": .height(validUntil), "limit": .height(limit)])
        case .sequenceTooLow(let expected, let found):
            Reason("tx.sequence_too_low", ["found": .number(found), "expected": .number(expected)])
        case .sequenceTooHigh(let expected, let found):
            Reason(
                "tx.sequence_too_high", ["found": .number(found), "expected": .number(expected)])
        case .tooManyLanes(let limit): Reason("tx.too_many_lanes", ["limit": .number(limit)])
        case .noActions: Reason("tx.no_actions")
        case .tooManyActions(let count, let limit):
            Reason("tx.too_many_actions", ["count": .number(count), "limit": .number(limit)])
        case .memoTooLong(let bytes, let limit):
            Reason("tx.memo_too_long", ["bytes": .number(bytes), "limit": .number(limit)])
        case .wrongSigners(let account):
            Reason("tx.wrong_signers", ["account": .account(account)])
        case .badSignature: Reason("tx.bad_signature")
        case .moduleCannotSign(let account):
            Reason("tx.module_cannot_sign", ["account": .account(account)])
        case .notAnAccountAction(let action):
            Reason("tx.action_not_allowed", ["action": .word(action)])
        case .needsRevision(let new): Reason("tx.needs_version", ["version": .version(new.version)])
        case .gasLimitZero: Reason("fee.gas_limit_zero")
        case .gasLimitTooLow(let limit, let needed):
            Reason("fee.gas_limit_too_low", ["limit": .number(limit), "needed": .number(needed)])
        case .gasLimitTooHigh(let limit, let blockLimit):
            Reason(
                "fee.gas_limit_too_high",
                ["limit": .number(limit), "blockLimit": .number(blockLimit)])
        case .priceBelowFloor(let maxFee, let needed):
            Reason("fee.below_floor", ["maxFee": .amount(maxFee), "needed": .amount(needed)])
        case .cannotPayFee(let payer, let balance, let needed):
            Reason(
                "fee.cannot_pay",
                [
                    "account": .account(payer), "balance": .amount(balance),
                    "needed": .amount(needed),
                ])
        case .blockFull: Reason("block.full")
        case .outOfGas(let limit): Reason("fee.out_of_gas", ["limit": .number(limit)])
        case .unknownAsset(let asset): Reason("bank.unknown_asset", ["asset": .asset(asset)])
        case .insufficientFunds(let account, let asset, let balance, let needed):
            Reason(
                "bank.insufficient_funds",
                [
                    "account": .account(account), "balance": .amount(balance, of: asset),
                    "needed": .amount(needed, of: asset),
                ])
        case .amountZero: Reason("bank.amount_zero")
        case .balanceOverflow(let account, let asset):
            Reason("bank.balance_overflow", ["account": .account(account), "asset": .asset(asset)])
        case .recipientIsModule(let account):
            Reason("bank.recipient_is_module", ["account": .account(account)])
        case .recipientIsContract(let contract):
            Reason("bank.recipient_is_contract", ["contract": .account(contract)])
        case .actionRemoved(let action): Reason("tx.action_removed", ["action": .word(action)])
        case .balanceTooSmall(let account, let found, let minimum):
            Reason(
                "bank.balance_too_small",
                [
                    "account": .account(account), "found": .amount(found),
                    "minimum": .amount(minimum),
                ])
        case .account(let rejection): rejection.reason
        case .staking(let rejection): rejection.reason
        case .governance(let rejection): rejection.reason
        case .decision(let rejection): rejection.reason
        case .petition(let rejection): rejection.reason
        case .pause(let rejection): rejection.reason
        case .treasury(let rejection): rejection.reason
        case .stream(let rejection): rejection.reason
        case .asset(let rejection): rejection.reason
        case .upgrade(let rejection): rejection.reason
        case .community(let rejection): rejection.reason
        case .committee(let rejection): rejection.reason
        case .contract(let rejection): rejection.reason
        }
    }

    /// Whether the same transaction may be accepted later, with nothing changed in it.
    public var mayBeCuredByWaiting: Bool {
        switch self {
        case .sequenceTooHigh, .tooManyLanes, .cannotPayFee, .blockFull, .insufficientFunds,
            .unknownAsset, .balanceOverflow, .validityTooLong, .priceBelowFloor,
            .gasLimitTooHigh:
            true
        case .oversized, .wrongChain, .expired, .sequenceTooLow, .noActions, .tooManyActions,
            .memoTooLong, .wrongSigners, .badSignature, .moduleCannotSign,
            .notAnAccountAction, .gasLimitZero, .gasLimitTooLow, .outOfGas, .amountZero,
            .recipientIsModule, .recipientIsContract, .actionRemoved, .balanceTooSmall,
            .needsRevision, .contract, .expiredAt:
            false
        case .account(let reason): reason.mayBeCuredByWaiting
        case .staking(let reason): reason.mayBeCuredByWaiting
        case .governance(let reason): reason.mayBeCuredByWaiting
        case .decision(let reason): reason.mayBeCuredByWaiting
        case .petition(let reason): reason.mayBeCuredByWaiting
        case .pause(let reason): reason.mayBeCuredByWaiting
        case .treasury(let reason): reason.mayBeCuredByWaiting
        case .stream(let reason): reason.mayBeCuredByWaiting
        case .asset(let reason): reason.mayBeCuredByWaiting
        case .community(let reason): reason.mayBeCuredByWaiting
        case .committee(let reason): reason.mayBeCuredByWaiting
        case .upgrade(let reason): reason.mayBeCuredByWaiting
        }
    }
}
