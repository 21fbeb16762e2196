import Chain
import Cryptography
import StateTree

// Conversions between tokens, pools, lots and buckets: each touches one account's position and the
// records on both sides. The callers move the tokens and decide who may.
extension Staking {
    // MARK: In

    /// Deposits tokens into a pool as an account's own position.
    ///
    /// - Throws: `staking.no_shares`, with the state as it was.
    static func deposit(
        _ tokens: UInt64, of account: Address, into validator: Address, at height: Height,
        in state: inout State
    ) throws(Rejection) {
        var pool = poolOfKnown(validator, in: state)
        let shares = try pool.stake.buy(with: UInt128(tokens), worth: tokens)
        setPool(pool, of: validator, at: height, in: &state)
        addPoolShares(shares, worth: tokens, to: account, in: validator, pool, at: height, &state)
    }

    /// Gives an account shares that the pool already includes.
    ///
    /// - Parameter counted: how many of the tokens are counted stake; the others wait.
    static func addPoolShares(
        _ shares: UInt128, worth tokens: UInt64, counted: UInt64 = 0, to account: Address,
        in validator: Address, _ pool: ValidatorPool, at height: Height, _ state: inout State
    ) {
        let activation = CountedPosition(of: account, in: .pool(validator), state)
        let holding = StakeHolding.place(.pool(validator))
        var position =
            position(of: account, in: holding, state)
            ?? StakePosition(generation: pool.stake.generation, shares: 0)
        position.shares += shares
        if let principal = position.principal {
            var rebased = principal.rebased(to: pool.index)
            // Never above what the position is worth, but for one unit of rounding.
            rebased.amount += tokens
            position.principal = rebased
        }
        setPosition(position, of: account, in: holding, at: height, &state)
        activation?.update(adding: counted, in: &state)
    }

    /// Deposits tokens into a pool as an account's part of a lot.
    ///
    /// - Throws: `staking.no_shares`; the caller's checkpoint undoes what was done.
    static func deposit(
        _ tokens: UInt64, counted: UInt64 = 0, of account: Address, into id: LotID,
        at height: Height, in state: inout State
    ) throws(Rejection) {
        let activation = CountedPosition(of: account, in: .lot(id), state)
        var pool = poolOfKnown(id.validator, in: state)
        let poolShares = try pool.stake.buy(with: UInt128(tokens), worth: tokens)
        setPool(pool, of: id.validator, at: height, in: &state)
        var lot =
            lot(id, in: state)
            ?? StakeLot(
                stake: ShareRecord(generation: nextGeneration(in: &state)),
                poolGeneration: pool.stake.generation)
        let shares = try lot.stake.buy(with: poolShares, worth: tokens)
        setLot(lot, id, at: height, in: &state)
        add(shares, of: lot.stake, to: account, in: .place(.lot(id)), at: height, &state)
        activation?.update(adding: counted, in: &state)
    }

    /// Puts tokens into a bucket.
    static func deposit(
        _ tokens: UInt64, of account: Address, into id: BucketID, at height: Height,
        in state: inout State
    ) throws(Rejection) {
        var record =
            bucket(id, in: state) ?? ShareRecord(generation: nextGeneration(in: &state))
        let shares = try record.buy(with: UInt128(tokens), worth: tokens)
        setBucket(record, id, in: &state)
        add(shares, of: record, to: account, in: .bucket(id), at: height, &state)
    }

    private static func add(
        _ shares: UInt128, of record: ShareRecord, to account: Address, in holding: StakeHolding,
        at height: Height, _ state: inout State
    ) {
        var position =
            position(of: account, in: holding, state)
            ?? StakePosition(generation: record.generation, shares: 0)
        position.shares += shares
        setPosition(position, of: account, in: holding, at: height, &state)
    }

    // MARK: Out

    /// Takes tokens out of a place; what is left of the position stays.
    ///
    /// - Returns: at least the tokens that were named, or 0 for all of a worthless position, and
    ///   how many of them were the position's counted stake.
    static func withdraw(
        _ amount: StakeAmount, of account: Address, from place: StakePlace, at height: Height,
        in state: inout State
    ) throws(Rejection) -> (tokens: UInt64, counted: UInt64) {
        let activation = CountedPosition(of: account, in: place, state)
        let tokens =
            switch place {
            case .pool(let validator):
                try withdraw(amount, of: account, fromPool: validator, at: height, in: &state)
            case .lot(let id):
                try withdraw(amount, of: account, from: id, at: height, in: &state)
            }
        return (tokens, activation?.update(in: &state) ?? 0)
    }

    private static func withdraw(
        _ amount: StakeAmount, of account: Address, fromPool validator: Address,
        at height: Height, in state: inout State
    ) throws(Rejection) -> UInt64 {
        let holding = StakeHolding.place(.pool(validator))
        guard var position = position(of: account, in: holding, state) else {
            throw .staking(.noPosition)
        }
        var pool = poolOfKnown(validator, in: state)
        let shares = try shares(for: amount, of: position, in: pool.stake, state)
        let tokens = pool.redeem(shares, in: state)
        if let principal = position.principal {
            var rest = principal.rebased(to: pool.index)
            // The exit takes its fraction of the principal, rounded down.
            let part = scaledDown(UInt128(rest.amount), shares, by: position.shares) ?? 0
            rest.amount -= UInt64(truncatingIfNeeded: part)
            position.principal = rest
        }
        position.shares -= shares
        setPool(pool, of: validator, at: height, in: &state)
        setPosition(position, of: account, in: holding, at: height, &state)
        return tokens
    }

    private static func withdraw(
        _ amount: StakeAmount, of account: Address, from id: LotID, at height: Height,
        in state: inout State
    ) throws(Rejection) -> UInt64 {
        let holding = StakeHolding.place(.lot(id))
        guard var position = position(of: account, in: holding, state),
            var lot = lot(id, in: state)
        else { throw .staking(.noPosition) }
        var pool = poolOfKnown(id.validator, in: state)
        let shares: UInt128
        switch amount {
        case .all:
            shares = position.shares
        case .tokens(let wanted):
            let owned = lot.stake.value(of: position.shares, in: state)
            try check(wanted, within: pool.stake.value(of: owned, in: state))
            let poolShares = pool.stake.sharesFor(
                withdrawal: UInt128(wanted.value), owned: owned)
            shares = lot.stake.sharesFor(withdrawal: poolShares, owned: position.shares)
        }
        let tokens = pool.redeem(lot.stake.redeem(shares, in: state), in: state)
        position.shares -= shares
        setPool(pool, of: id.validator, at: height, in: &state)
        setLot(lot, id, at: height, in: &state)
        setPosition(position, of: account, in: holding, at: height, &state)
        return tokens
    }

    /// Takes tokens out of a bucket.
    static func withdraw(
        _ amount: StakeAmount, of account: Address, from id: BucketID, at height: Height,
        in state: inout State
    ) throws(Rejection) -> UInt64 {
        let holding = StakeHolding.bucket(id)
        guard var position = position(of: account, in: holding, state),
            var record = bucket(id, in: state)
        else { throw .staking(.noPosition) }
        let shares = try shares(for: amount, of: position, in: record, state)
        let tokens = UInt64(truncatingIfNeeded: record.redeem(shares, in: state))
        position.shares -= shares
        setBucket(record, id, in: &state)
        setPosition(position, of: account, in: holding, at: height, &state)
        return tokens
    }

    private static func shares(
        for amount: StakeAmount, of position: StakePosition, in record: ShareRecord, _ state: State
    ) throws(Rejection) -> UInt128 {
        guard case .tokens(let wanted) = amount else { return position.shares }
        try check(wanted, within: record.value(of: position.shares, in: state))
        return record.sharesFor(withdrawal: UInt128(wanted.value), owned: position.shares)
    }

    private static func check(_ wanted: Amount, within stake: UInt128) throws(Rejection) {
        guard wanted > .zero else { throw .amountZero }
        guard UInt128(wanted.value) <= stake else {
            throw .staking(
                .amountAboveStake(
                    found: wanted, stake: Amount(UInt64(truncatingIfNeeded: stake))))
        }
    }

    // MARK: What became free

    /// Pays an account what is free of its buckets and merges what is free of its lots, a bounded
    /// number of records. It cannot fail.
    ///
    /// - Returns: whether anything was due.
    @discardableResult
    static func settle(_ account: Address, _ clock: StakeClock, in state: inout State) -> Bool {
        let summary = state.read(.staking(.account(account)), as: StakeAccount.self)
        guard let next = summary?.nextExit, clock.isFree(next, in: state) else { return false }
        let before = state.balance(of: account)
        var left = settledPerTransactionMax
        let buckets = StateKeyRange.bucketPositions(of: account)
        for range in [buckets, .lotPositions(of: account)] {
            for entry in state.entries(in: range, limit: left) {
                guard let holding = StakeHolding(positionKey: entry.key),
                    let exit = holding.exit, clock.isFree(exit, in: state)
                else { break }
                left -= 1
                switch holding {
                case .bucket(let id): pay(id, to: account, at: clock.height, in: &state)
                case .place(.lot(let id)): merge(id, of: account, at: clock.height, in: &state)
                case .place(.pool): state.violate("a pool has no exit")
                }
            }
            // Before lots merge, so that the repayment is exactly what admission expected.
            guard range == buckets else { break }
            Vesting.repay(from: account, above: before, at: clock.block.headerTime, in: &state)
        }
        return true
    }

    /// What `settle` would pay to an account at a time, before any repayment of vesting tokens.
    static func matured(of account: Address, at now: Timestamp, unbonding: UInt64, in state: State)
        -> Amount
    {
        var sum = Amount.zero
        guard state.contains(.staking(.account(account))) else { return sum }
        let buckets = StateKeyRange.bucketPositions(of: account)
        for entry in state.entries(in: buckets, limit: settledPerTransactionMax) {
            guard case .bucket(let id) = StakeHolding(positionKey: entry.key),
                StakeClock.isFree(id.exit, at: now, unbonding: unbonding, in: state)
            else { break }
            sum = sum.advanced(by: value(of: account, in: .bucket(id), state))
        }
        return sum
    }

    private static func pay(
        _ id: BucketID, to account: Address, at height: Height, in state: inout State
    ) {
        let holding = StakeHolding.bucket(id)
        do {
            let tokens = try withdraw(.all, of: account, from: id, at: height, in: &state)
            try moveBonded(
                tokens, from: ModuleAccounts.bondedPool, to: account, as: .unbond, in: &state)
            state.emit(
                .staking(
                    .unbonded(account: account, validator: id.validator, amount: Amount(tokens))))
        } catch {
            // Nothing is left of it.
            drop(holding, of: account, at: height, in: &state)
        }
    }

    /// Turns an account's part of a lot into shares of the pool.
    static func merge(_ id: LotID, of account: Address, at height: Height, in state: inout State) {
        let holding = StakeHolding.place(.lot(id))
        guard var position = position(of: account, in: holding, state),
            var lot = lot(id, in: state)
        else {
            drop(holding, of: account, at: height, in: &state)
            return
        }
        let pool = poolOfKnown(id.validator, in: state)
        let activation = CountedPosition(of: account, in: .lot(id), state)
        let poolShares = lot.stake.redeem(position.shares, in: state)
        position.shares = 0
        setLot(lot, id, at: height, in: &state)
        setPosition(position, of: account, in: holding, at: height, &state)
        let counted = activation?.update(in: &state) ?? 0
        guard poolShares > 0 else { return }
        let worth = UInt64(truncatingIfNeeded: pool.stake.value(of: poolShares, in: state))
        addPoolShares(
            poolShares, worth: worth, counted: counted, to: account, in: id.validator, pool,
            at: height, &state)
        state.emit(
            .staking(
                .merged(account: account, validator: id.validator, amount: Amount(worth))))
    }

    /// Removes a position that is worth nothing.
    static func drop(
        _ holding: StakeHolding, of account: Address, at height: Height, in state: inout State
    ) {
        setPosition(
            StakePosition(generation: 0, shares: 0), of: account, in: holding, at: height, &state)
    }
}

extension ShareRecord {
    /// The shares that a deposit buys; the rejection names the `tokens` that it stands for.
    fileprivate mutating func buy(
        with added: UInt128, worth tokens: UInt64
    ) throws(Rejection) -> UInt128 {
        guard let shares = deposit(added) else { throw .staking(.noShares(Amount(tokens))) }
        return shares
    }
}
