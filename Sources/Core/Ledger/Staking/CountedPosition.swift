import Chain
import Cryptography

/// The counted stake of one position (<doc:Staking#Counted-stake-of-a-position>). Read it before
/// the position's shares change, and call `update` afterwards.
struct CountedPosition {
    let counted: UInt64
    private let account: Address
    private let place: StakePlace
    private let index: ActivationIndex
    /// The counted stake of the position's whole lot, which a slash of that lot needs.
    private var lotCounted: UInt64 = 0

    /// Nil unless the chain counts stake per position.
    init?(of account: Address, in place: StakePlace, _ state: State) {
        guard let index = CountedStake.index(of: place.validator, in: state) else { return nil }
        (self.account, self.place, self.index) = (account, place, index)
        counted = index.counted(
            of: Staking.poolShares(of: account, in: place, state),
            since: state.read(.staking(.positionActivation(account, place))))
        if case .lot(let id) = place { lotCounted = CountedStake.counted(of: id, in: state) }
    }

    /// Keeps as much counted stake as the position is now worth. Deposits therefore wait, and
    /// withdrawals take the position's waiting stake first.
    ///
    /// - Parameters:
    ///   - arriving: counted stake that has left another position of the account.
    ///   - limit: the most counted stake that the position keeps.
    /// - Returns: the counted stake that has left this position.
    @discardableResult
    func update(adding arriving: UInt64 = 0, limit: UInt64 = .max, in state: inout State) -> UInt64
    {
        let pool = Staking.poolOfKnown(place.validator, in: state)
        let shares = Staking.poolShares(of: account, in: place, state)
        let total = CountedStake.counted(of: place.validator, in: state)
        // Rounding must never take more from the validator than it has.
        let before = min(counted, total)
        let after = min(before + arriving, limit, UInt64(clamping: pool.stake.value(of: shares)))
        if shares > 0 {
            state.write(
                .staking(.positionActivation(account, place)),
                index.checkpoint(counting: after, of: shares))
        }
        if case .lot(let id) = place, let lot = Staking.lot(id, in: state) {
            let sum = lotCounted - min(lotCounted, before) + after
            state.write(
                .staking(.lotActivation(id)), index.checkpoint(counting: sum, of: lot.stake.amount))
        }
        CountedStake.write(
            min(pool.tokens, total - before + after), of: place.validator, in: &state)
        return before + arriving - after
    }
}

// Changes to a whole pool or lot. Without an index, as before version 4, they do nothing.
extension CountedStake {
    static func index(of validator: Address, in state: State) -> ActivationIndex? {
        state.read(.staking(.activationIndex(validator)))
    }

    /// Starts a validator's index. Existing positions share its counted stake pro rata.
    static func startIndex(of validator: Address, _ clock: StakeClock, in state: inout State) {
        guard clock.revision.countsStakePerPosition, isKept(clock.revision, clock.kind) else {
            return
        }
        let pool = Staking.poolOfKnown(validator, in: state)
        let counted = min(pool.tokens, counted(of: validator, in: state))
        write(counted, of: validator, in: &state)
        state.write(
            .staking(.activationIndex(validator)),
            ActivationIndex(counted: counted, shares: pool.stake.shares))
    }

    /// Raises a validator's counted stake to its new power. A lower power, as of a retiring
    /// validator, takes nothing from the delegators.
    static func activate(upTo power: UInt64, of validator: Address, in state: inout State) {
        let before = counted(of: validator, in: state)
        guard power > before, var index = index(of: validator, in: state) else { return }
        let pool = Staking.poolOfKnown(validator, in: state)
        index.activate(power - before, of: pool.tokens - before, in: pool)
        state.write(.staking(.activationIndex(validator)), index)
        write(power, of: validator, in: &state)
    }

    /// Call this before a slash lowers the validator's pool to `rest` tokens.
    static func slashPool(of validator: Address, to rest: UInt64, in state: inout State) {
        guard var index = index(of: validator, in: state) else { return }
        let pool = Staking.poolOfKnown(validator, in: state)
        index.slash(pool, to: rest)
        state.write(.staking(.activationIndex(validator)), index)
        let left = multiplyDividingDown(counted(of: validator, in: state), rest, by: pool.tokens)
        write(left ?? 0, of: validator, in: &state)
    }

    static func counted(of lot: LotID, in state: State) -> UInt64 {
        index(of: lot.validator, in: state)?.counted(
            of: Staking.lot(lot, in: state)?.stake.amount ?? 0,
            since: state.read(.staking(.lotActivation(lot)))) ?? 0
    }

    /// Call this after a slash of a lot, with the counted stake that the lot had before.
    static func slash(_ lot: LotID, from before: UInt64, in state: inout State) {
        guard index(of: lot.validator, in: state) != nil else { return }
        let lost = before - min(before, counted(of: lot, in: state))
        let left = Amount(counted(of: lot.validator, in: state)).lowered(by: lost)
        let total = Staking.bonded(with: lot.validator, in: state)
        write(min(left, total).value, of: lot.validator, in: &state)
    }
}
