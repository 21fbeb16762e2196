import Chain
import Cryptography
import StateTree

/// Stake: pools of validators, lots that moved between them, and buckets that wait to be paid
/// (<doc:Staking#Shares>).
///
/// A pool, a lot and a bucket are one record each, whatever the number of accounts that own shares
/// of it, so that rewards, cuts and elections touch records and never accounts. What accounts own
/// is worth what its record says at the moment somebody looks.
///
/// Invariants: the bonded pool's balance is Σ T of all pools and buckets; `bondedTotal` is Σ T of
/// the pools; S of a record is the sum of the shares of its generation's positions, and in a pool
/// of its lots' N besides; nothing that is liable for a fault is paid or merged while evidence of
/// it could still come.
enum Staking {
    /// Records that an account may have shares of; exits may go above.
    static let positionsMax: UInt32 = 16
    /// Places whose past is kept for one account.
    static let placesMax: UInt32 = 64
    /// Records that one transaction pays or merges.
    static let settledPerTransactionMax = 16
}

/// What the rules of stake know about the block.
struct StakeClock: Hashable, Sendable {
    let height: Height
    let epoch: Epoch
    let now: Timestamp
    let unbonding: UInt64
    let warmUp: UInt64
    let block: BlockContext
    /// p.
    let exitPeriod: UInt64
    let kind: ChainKind

    var revision: Revision { block.revision }

    init(_ block: BlockContext, _ parameters: Parameters) {
        self.block = block
        height = block.height
        epoch = block.epoch
        now = block.now
        unbonding = parameters.unbonding
        warmUp = parameters.warmUp
        exitPeriod = max(1, parameters.exitPeriod)
        kind = parameters.rulesKind
    }

    init(_ context: ActionContext) {
        self.init(context.block, context.rules.parameters)
    }

    /// x of stake that leaves now: the last epoch of the present exit period.
    func exit(in state: State) -> Epoch {
        Staking.exit(of: epoch, period: exitPeriod, revision, in: state)
    }

    /// How long the epoch has lasted, or since genesis the chain.
    func elapsed(in state: State) -> UInt64 {
        let start = Staking.start(of: epoch, in: state)
        return now.value - min(start.value, now.value)
    }

    /// Whether no evidence can come any more that stake is liable for which left at `exit`.
    func isFree(_ exit: Epoch, in state: State) -> Bool {
        Self.isFree(exit, at: now, unbonding: unbonding, in: state)
    }

    static func isFree(_ exit: Epoch, at now: Timestamp, unbonding: UInt64, in state: State) -> Bool
    {
        let record = state.read(.epoch(exit.advanced(by: 1)), as: EpochRecord.self)
        guard let end = record?.endTime else { return false }
        return now > end.advanced(by: unbonding)
    }

    /// The first exit that is not free. Epochs end in order, so that it is found by halving.
    func firstBoundExit(in state: State) -> Epoch {
        epoch.firstEpochWhereNot { isFree($0, in: state) }
    }
}

extension Staking {
    /// When an epoch began, on the chain's own clock.
    static func start(of epoch: Epoch, in state: State) -> Timestamp {
        guard epoch > .zero else {
            return state.read(.chainFacts, as: ChainFacts.self)?.time ?? Timestamp(0)
        }
        let before: EpochRecord? = state.read(.epoch(epoch.lowered(by: 1)))
        return before?.endTime ?? Timestamp(0)
    }
}

// Records. Writing one writes down its past, and every sum over it.
extension Staking {
    static func record(
        of validator: Address, in state: State
    ) throws(Rejection) -> ValidatorRecord {
        guard let record = state.read(.validator(validator), as: ValidatorRecord.self) else {
            throw .staking(.unknownValidator(validator))
        }
        return record
    }

    static func pool(of validator: Address, in state: State) -> ValidatorPool? {
        state.read(.staking(.pool(validator)))
    }

    /// The pool of a validator that exists.
    static func poolOfKnown(_ validator: Address, in state: State) -> ValidatorPool {
        guard let pool = pool(of: validator, in: state) else {
            state.violate("a validator has a pool: \(validator)")
            return ValidatorPool(stake: ShareRecord(generation: 0))
        }
        return pool
    }

    /// - Parameter before: T as it is in the state.
    static func setPool(
        _ pool: ValidatorPool, of validator: Address, at height: Height, in state: inout State
    ) {
        let before = Staking.pool(of: validator, in: state)?.tokens ?? 0
        state.write(.staking(.pool(validator)), pool)
        writeTrace(pool.stake, at: height, in: &state) { .staking(.poolTrace(validator, $0)) }
        guard pool.tokens != before else { return }
        let total = (state.read(.bondedTotal, as: Amount.self) ?? .zero).value
        let sum = Amount(total - before + pool.tokens)
        state.write(.bondedTotal, sum)
        writeTrace(sum, at: height, in: &state) { .staking(.bondedTrace($0)) }
    }

    static func bucket(_ id: BucketID, in state: State) -> ShareRecord? {
        state.read(.staking(.bucket(id)))
    }

    /// A bucket without shares goes.
    static func setBucket(_ record: ShareRecord, _ id: BucketID, in state: inout State) {
        guard record.shares > 0 else {
            state.remove(.staking(.bucket(id)))
            if let origin = id.origin { state.remove(.staking(.bucketOfOrigin(origin, id))) }
            return
        }
        if let origin = id.origin, bucket(id, in: state) == nil {
            state.write(.staking(.bucketOfOrigin(origin, id)), id)
        }
        state.write(.staking(.bucket(id)), record)
    }

    /// A lot; nil also if its pool began a new generation, in which it is worth nothing.
    static func lot(_ id: LotID, in state: State) -> StakeLot? {
        guard let lot = state.read(.staking(.lot(id)), as: StakeLot.self),
            pool(of: id.validator, in: state)?.stake.generation == lot.poolGeneration
        else { return nil }
        return lot
    }

    /// A lot without shares goes.
    static func setLot(_ lot: StakeLot, _ id: LotID, at height: Height, in state: inout State) {
        if lot.stake.shares > 0 {
            if !state.contains(.staking(.lot(id))) { state.write(.staking(.lotAt(id)), id) }
            state.write(.staking(.lot(id)), lot)
        } else {
            state.remove(.staking(.lot(id)))
            state.remove(.staking(.lotAt(id)))
            state.removeIfPresent(.staking(.lotActivation(id)))
        }
        writeTrace(lot, at: height, in: &state) { .staking(.lotTrace(id, $0)) }
    }

    /// A number for a new generation of any record.
    static func nextGeneration(in state: inout State) -> UInt64 {
        let last = state.read(.staking(.lastGeneration), as: UInt64.self) ?? 0
        state.write(.staking(.lastGeneration), last + 1)
        return last + 1
    }

    // MARK: Positions

    /// The generation of a record as it is now; nil if there is none.
    static func generation(of holding: StakeHolding, in state: State) -> UInt64? {
        switch holding {
        case .place(.pool(let validator)): pool(of: validator, in: state)?.stake.generation
        case .place(.lot(let id)): lot(id, in: state)?.stake.generation
        case .bucket(let id): bucket(id, in: state)?.generation
        }
    }

    /// An account's position that is worth something, or nil.
    static func position(
        of account: Address, in holding: StakeHolding, _ state: State
    ) -> StakePosition? {
        guard
            let position = state.read(
                .staking(.position(account, holding)), as: StakePosition.self),
            position.generation == generation(of: holding, in: state)
        else { return nil }
        return position
    }

    /// The pool shares that an account holds directly or through a lot.
    static func poolShares(of account: Address, in place: StakePlace, _ state: State) -> UInt128 {
        guard let position = position(of: account, in: .place(place), state) else { return 0 }
        guard case .lot(let id) = place else { return position.shares }
        return lot(id, in: state)?.stake.value(of: position.shares, in: state) ?? 0
    }

    /// Writes a position, or removes it if it has no shares, and everything that counts them.
    static func setPosition(
        _ position: StakePosition, of account: Address, in holding: StakeHolding,
        at height: Height, _ state: inout State
    ) {
        let key = StateKey.staking(.position(account, holding))
        let before: StakePosition? = state.read(key)
        let existed = before != nil
        let exists = position.shares > 0
        state.write(key, position, removingIf: !exists)
        if exists != existed {
            count(holding, isNew: exists, of: account, in: &state)
        }
        guard exists || existed else { return }
        switch holding {
        case .place(let place):
            if !exists { state.removeIfPresent(.staking(.positionActivation(account, place))) }
            let trace = PositionTrace(generation: position.generation, shares: position.shares)
            writeTrace(trace, at: height, in: &state) {
                .staking(.positionTrace(account, place, $0))
            }
            Representation.follow(
                account, in: place, from: before, to: exists ? position : nil, at: height,
                &state)
        case .bucket(let bucket):
            writeTrace(position, of: account, in: bucket, at: height, &state)
        }
    }

    private static func count(
        _ holding: StakeHolding, isNew: Bool, of account: Address, in state: inout State
    ) {
        let key = StateKey.staking(.account(account))
        var summary = state.read(key) ?? StakeAccount(positions: 0, nextExit: nil)
        if isNew {
            summary.positions += 1
            if let exit = holding.exit {
                summary.nextExit = min(summary.nextExit ?? exit, exit)
            }
        } else {
            summary.positions -= 1
            if holding.exit != nil, holding.exit == summary.nextExit {
                summary.nextExit = firstExit(of: account, in: state)
            }
        }
        state.write(key, summary, removingIf: summary.positions == 0)
    }

    private static func firstExit(of account: Address, in state: State) -> Epoch? {
        let ranges = [
            StateKeyRange.bucketPositions(of: account), .lotPositions(of: account),
        ]
        return ranges.compactMap { range in
            state.firstEntry(in: range).flatMap { StakeHolding(positionKey: $0.key)?.exit }
        }.min()
    }

    /// Throws if one more record is too many. Positions that are worth nothing any more go first.
    static func checkRoom(
        for holding: StakeHolding, of account: Address, in state: inout State, at height: Height
    ) throws(Rejection) {
        guard !state.contains(.staking(.position(account, holding))) else { return }
        func count() -> UInt32 {
            state.read(.staking(.account(account)), as: StakeAccount.self)?.positions ?? 0
        }
        guard count() >= positionsMax else { return }
        let entries = state.entries(
            in: .positions(of: account), limit: Int(positionsMax) + settledPerTransactionMax)
        for entry in entries {
            guard let other = StakeHolding(positionKey: entry.key) else {
                corruptStorage("a position's key names a record")
            }
            let position: StakePosition = State.decode(entry.value)
            if generation(of: other, in: state) != position.generation {
                setPosition(
                    StakePosition(generation: position.generation, shares: 0), of: account,
                    in: other, at: height, &state)
            }
        }
        guard count() < positionsMax else {
            throw .staking(.tooManyPositions(limit: positionsMax))
        }
    }

    /// Pays tokens out of the bonded pool, or into it. The pool has what its records say.
    static func moveBonded(
        _ amount: UInt64, from source: Address, to destination: Address, as kind: Movement.Kind,
        in state: inout State
    ) throws(Rejection) {
        guard amount > 0 else { return }
        try state.move(Amount(amount), from: source, to: destination, as: kind)
    }
}

extension StakeHolding {
    /// The exit that decides when it is free; nil for a pool.
    var exit: Epoch? {
        switch self {
        case .place(.pool): nil
        case .place(.lot(let id)): id.origin.exit
        case .bucket(let id): id.exit
        }
    }
}
