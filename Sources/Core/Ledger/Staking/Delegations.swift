import Chain
import Cryptography
import StateTree

// What accounts do with their stake. An action that throws is undone by the transaction that
// carries it, so that a conversion is done as a whole or not at all.
extension Staking {
    static func perform(
        _ action: StakingAction, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        switch action {
        case .createValidator(let draft): try create(draft, context, in: &state)
        case .editValidator(let edit): try self.edit(edit, context, in: &state)
        case .unjail: try unjail(context, in: &state)
        case .leave: try leave(context, in: &state)
        case .rotateKey(let key): try rotate(to: key, context, in: &state)
        case .delegate(let validator, let amount):
            try delegate(amount, to: validator, context, in: &state)
        case .undelegate(let place, let amount):
            try undelegate(amount, from: place, context, in: &state)
        case .cancel(let bucket, let amount):
            try cancel(amount, of: bucket, context, in: &state)
        case .redelegate(let place, let validator, let amount):
            try redelegate(amount, from: place, to: validator, context, in: &state)
        case .setMode(let validator, let mode):
            try setMode(mode, with: validator, context, in: &state)
        case .claim: try claim(context, in: &state)
        case .claimReturn(let escrow): try claimReturn(from: escrow, context, in: &state)
        }
    }

    /// Throws unless stake may come to a validator now.
    ///
    /// - Parameter isSelfBond: whether it is the operator's own deposit, with which alone an empty
    ///   pool begins, and which a validator needs before it can come back from a jail that is over.
    private static func checkOpen(
        _ validator: Address, isSelfBond: Bool, at now: Timestamp, in state: State
    ) throws(Rejection) {
        let record = try record(of: validator, in: state)
        guard record.status != .leaving else { throw .staking(.validatorLeaving(validator)) }
        if record.isBarred, let jail = record.jail {
            guard isSelfBond, now >= jail.until else {
                throw .staking(.validatorBarred(validator))
            }
        }
        guard isSelfBond || poolOfKnown(validator, in: state).stake.shares > 0 else {
            throw .staking(.poolEmpty(validator))
        }
    }

    /// Throws unless an account may begin or add to a position with an amount.
    private static func checkEntry(
        _ tokens: UInt64, to place: StakePlace, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let holding = StakeHolding.place(place)
        let minimum = context.rules.parameters.minDelegation
        if position(of: context.sender, in: holding, state) == nil, tokens < minimum.value {
            throw .staking(.amountTooSmall(found: Amount(tokens), minimum: minimum))
        }
        try checkRoom(
            for: holding, of: context.sender, in: &state, at: context.block.height)
        try checkPlaces(for: place, of: context.sender, in: &state)
    }

    /// Throws if more stake is with a validator than its own stake makes count.
    private static func checkBacking(
        of validator: Address, _ context: ActionContext, in state: State
    ) throws(Rejection) {
        guard context.rules.revision >= .two else { return }
        let own = selfBond(of: validator, in: state)
        let limit = Amount(Contender.totalMax(own: own.value, times: selfBondMultiple(in: state)))
        let total = bonded(with: validator, in: state)
        guard total <= limit else {
            throw .staking(.stakeAboveBacking(validator, found: total, limit: limit))
        }
    }

    static func delegate(
        _ amount: Amount, to validator: Address, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        guard amount > .zero else { throw .amountZero }
        try checkOpen(
            validator, isSelfBond: context.sender == validator, at: context.block.now,
            in: state)
        try checkEntry(amount.value, to: .pool(validator), context, in: &state)
        try state.move(amount, from: context.sender, to: ModuleAccounts.bondedPool, as: .stake)
        try deposit(
            amount.value, of: context.sender, into: validator, at: context.block.height,
            in: &state)
        // What an operator adds itself makes more count, not less.
        if context.sender != validator {
            try checkBacking(of: validator, context, in: state)
        }
        state.emit(
            .staking(
                .delegated(account: context.sender, validator: validator, amount: amount)))
    }

    static func undelegate(
        _ amount: StakeAmount, from place: StakePlace, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        let clock = StakeClock(context)
        let place = settled(place, context, clock, in: &state)
        let (tokens, _) = try withdraw(
            amount, of: context.sender, from: place, at: clock.height, in: &state)
        try checkExit(of: tokens, from: place, context, in: state)
        // Shares worth 0 may be burned.
        guard tokens > 0 else { return }
        let origin: StakeOrigin? =
            switch place {
            case .pool: nil
            case .lot(let id):
                StakeOrigin(
                    validator: id.origin.validator, exit: exit(of: id.origin, clock, in: state))
            }
        let bucket = BucketID(
            validator: place.validator, exit: clock.exit(in: state), origin: origin)
        try deposit(tokens, of: context.sender, into: bucket, at: clock.height, in: &state)
        state.emit(
            .staking(
                .undelegated(
                    account: context.sender, validator: place.validator, amount: Amount(tokens),
                    exit: bucket.exit)))
    }

    /// A part of a position that leaves is not dust, and the self-bond of who stays is enough.
    private static func checkExit(
        of tokens: UInt64, from place: StakePlace,
        _ context: ActionContext, in state: State
    ) throws(Rejection) {
        let parameters = context.rules.parameters
        let isWhole = position(of: context.sender, in: .place(place), state) == nil
        guard isWhole || tokens >= parameters.minDelegation.value else {
            throw .staking(
                .amountTooSmall(found: Amount(tokens), minimum: parameters.minDelegation))
        }
        guard place == .pool(context.sender),
            try record(of: context.sender, in: state).status != .leaving
        else { return }
        let rest = selfBond(of: context.sender, in: state)
        guard rest >= parameters.minSelfBond else {
            throw .staking(.selfBondTooLow(found: rest, minimum: parameters.minSelfBond))
        }
        try checkBacking(of: context.sender, context, in: state)
    }

    static func cancel(
        _ amount: StakeAmount, of bucket: BucketID, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let clock = StakeClock(context)
        let account = context.sender
        let origin = bucket.origin.flatMap { clock.isFree($0.exit, in: state) ? nil : $0 }
        try checkOpen(
            bucket.validator, isSelfBond: origin == nil && account == bucket.validator,
            at: clock.now, in: state)
        let tokens = try withdraw(
            amount, of: account, from: bucket, at: clock.height, in: &state)
        if let origin {
            let lot = LotID(validator: bucket.validator, origin: origin)
            try checkEntry(tokens, to: .lot(lot), context, in: &state)
            try deposit(tokens, of: account, into: lot, at: clock.height, in: &state)
        } else {
            try checkEntry(tokens, to: .pool(bucket.validator), context, in: &state)
            try deposit(
                tokens, of: account, into: bucket.validator, at: clock.height, in: &state)
        }
        if account != bucket.validator {
            try checkBacking(of: bucket.validator, context, in: state)
        }
        state.emit(
            .staking(
                .cancelled(
                    account: account, validator: bucket.validator, amount: Amount(tokens))))
    }

    static func redelegate(
        _ amount: StakeAmount, from place: StakePlace, to target: Address,
        _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let clock = StakeClock(context)
        let account = context.sender
        let place = settled(place, context, clock, in: &state)
        let source = place.validator
        guard target != source else { throw .staking(.sameValidator(source)) }
        switch place {
        case .pool:
            guard source != account else { throw .staking(.selfBondStays(source)) }
        case .lot(let id):
            // Stake is liable for two validators at most: it can only go back.
            guard target == id.origin.validator else {
                throw .staking(.lotBound(source: id.origin.validator))
            }
        }
        try checkOpen(target, isSelfBond: false, at: clock.now, in: state)
        let total = bonded(with: source, in: state).value
        let (tokens, counted) = try withdraw(
            amount, of: account, from: place, at: clock.height, in: &state)
        let lot = LotID(
            validator: target, origin: StakeOrigin(validator: source, exit: clock.exit(in: state)))
        try checkEntry(tokens, to: .lot(lot), context, in: &state)
        try deposit(tokens, counted: counted, of: account, into: lot, at: clock.height, in: &state)
        try checkBacking(of: target, context, in: state)
        if CountedStake.isKept(clock.revision, clock.kind), !clock.revision.countsStakePerPosition {
            CountedStake.move(
                tokens, of: total, from: source, to: target, clock.revision, in: &state)
        }
        state.emit(
            .staking(
                .redelegated(
                    account: account, from: source, to: target, amount: Amount(tokens),
                    exit: lot.origin.exit)))
    }

    /// Where stake rests that was named: a lot that became free is part of the pool.
    private static func settled(
        _ place: StakePlace, _ context: ActionContext, _ clock: StakeClock, in state: inout State
    ) -> StakePlace {
        guard case .lot(let id) = place, clock.isFree(id.origin.exit, in: state) else {
            return place
        }
        merge(id, of: context.sender, at: clock.height, in: &state)
        return .pool(id.validator)
    }

    // MARK: Rewards that are paid

    static func setMode(
        _ mode: StakeMode, with validator: Address, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let holding = StakeHolding.place(.pool(validator))
        guard var position = position(of: context.sender, in: holding, state) else {
            throw .staking(.noPosition)
        }
        guard position.mode != mode else { throw .staking(.alreadyInMode(mode)) }
        switch mode {
        case .compounding:
            position.principal = nil
        case .paying:
            let pool = poolOfKnown(validator, in: state)
            let worth = pool.stake.value(of: position.shares, in: state)
            position.principal = StakePrincipal(
                amount: UInt64(truncatingIfNeeded: worth), index: pool.index)
        }
        setPosition(
            position, of: context.sender, in: holding, at: context.block.height, &state)
        state.emit(
            .staking(.modeChanged(account: context.sender, validator: validator, mode)))
    }

    /// Pays what all paying positions are worth above their principals; nothing is no error.
    static func claim(_ context: ActionContext, in state: inout State) throws(Rejection) {
        // An operator's own position may come on top of the most that are allowed.
        let entries = state.entries(
            in: .poolPositions(of: context.sender), limit: Int(positionsMax) + 1)
        for entry in entries {
            guard case .place(.pool(let validator)) = StakeHolding(positionKey: entry.key) else {
                corruptStorage("a key of a position in a pool names a pool")
            }
            try claim(from: validator, context, in: &state)
            try state.checkBudget()
        }
    }

    private static func claim(
        from validator: Address, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let account = context.sender
        let height = context.block.height
        let holding = StakeHolding.place(.pool(validator))
        guard var position = position(of: account, in: holding, state),
            let principal = position.principal
        else { return }
        var pool = poolOfKnown(validator, in: state)
        let rebased = principal.rebased(to: pool.index)
        let worth = pool.stake.value(of: position.shares, in: state)
        guard worth > UInt128(rebased.amount) else { return }
        let gain = worth - UInt128(rebased.amount)
        let shares = scaledDown(gain, pool.stake.shares, by: pool.stake.amount) ?? 0
        let tokens = pool.redeem(min(shares, position.shares), in: state)
        guard tokens > 0 else { return }
        let activation = CountedPosition(of: account, in: .pool(validator), state)
        position.shares -= min(shares, position.shares)
        position.principal = rebased
        setPool(pool, of: validator, at: height, in: &state)
        setPosition(position, of: account, in: holding, at: height, &state)
        activation?.update(in: &state)
        try moveBonded(tokens, from: ModuleAccounts.bondedPool, to: account, as: .claim, in: &state)
        state.emit(
            .staking(
                .rewardsClaimed(
                    account: account, validator: validator, amount: Amount(tokens))))
    }

    // MARK: Values

    /// What the operator's own shares in its pool are worth: *self* of <doc:Staking#Voting-power>.
    static func selfBond(of validator: Address, in state: State) -> Amount {
        guard let pool = pool(of: validator, in: state),
            let position = position(of: validator, in: .place(.pool(validator)), state)
        else { return .zero }
        return Amount(UInt64(truncatingIfNeeded: pool.stake.value(of: position.shares, in: state)))
    }

    /// T of a validator's pool.
    static func bonded(with validator: Address, in state: State) -> Amount {
        Amount(pool(of: validator, in: state)?.tokens ?? 0)
    }

    /// What an account's shares of pools and lots are worth.
    static func bonded(of account: Address, in state: State) -> Amount {
        var sum: UInt64 = 0
        for range in [StateKeyRange.poolPositions(of: account), .lotPositions(of: account)] {
            for entry in state.entries(in: range, limit: .max) {
                guard let holding = StakeHolding(positionKey: entry.key) else { continue }
                sum += value(of: account, in: holding, state)
            }
        }
        return Amount(sum)
    }

    /// The value of one position. It is part of the supply, which fits 63 bits.
    static func value(of account: Address, in holding: StakeHolding, _ state: State) -> UInt64 {
        guard let position: StakePosition = state.read(.staking(.position(account, holding)))
        else { return 0 }
        func part(of record: ShareRecord?) -> UInt128? {
            guard let record, record.generation == position.generation else { return nil }
            return record.value(of: position.shares, in: state)
        }
        let tokens: UInt128? =
            switch holding {
            case .bucket(let id): part(of: bucket(id, in: state))
            case .place(.pool(let validator)): part(of: pool(of: validator, in: state)?.stake)
            case .place(.lot(let id)):
                part(of: lot(id, in: state)?.stake).flatMap {
                    pool(of: id.validator, in: state)?.stake.value(of: $0, in: state)
                }
            }
        return UInt64(truncatingIfNeeded: tokens ?? 0)
    }
}
