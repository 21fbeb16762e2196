import Chain
import Cryptography
import StateTree

/// Stake that backed a validator's seat in the current epoch, and has been redelegated since
/// (<doc:StateAndEncoding#Restarts>). A lot can only return to its origin, so one step finds it all.
enum MovedStake {
    /// The lots that left these validators for others, and that a slash for this epoch would cut.
    static func lots(from validators: [Address], in state: State) -> [LotID] {
        let since = Epochs.current(in: state).lowered(by: 1)
        return validators.flatMap { state.entries(in: .lots(from: $0, since: since), limit: .max) }
            .compactMap { LotID(lotKey: $0.key) }
            .filter { !validators.contains($0.validator) }
    }

    static func value(of lot: LotID, in state: State) -> UInt64 {
        let shares = Staking.lot(lot, in: state)?.stake.amount ?? 0
        return UInt64(
            clamping: Staking.pool(of: lot.validator, in: state)?.stake.value(of: shares) ?? 0)
    }

    /// Makes the moved stake wait for the daily allowance again.
    ///
    /// - Returns: whether any of it was counted; never unless stake is counted per position.
    /// - Complexity: O(stake positions) if so, because a lot does not list its accounts.
    @discardableResult
    static func deactivate(from validators: [Address], in state: inout State) -> Bool {
        let lots = Set(
            lots(from: validators, in: state).filter { CountedStake.counted(of: $0, in: state) > 0 }
        )
        guard !lots.isEmpty else { return false }
        var positions: [(account: Address, lot: LotID)] = []
        state.forEach(in: .stakePositions) { key, _ in
            guard case .place(.lot(let lot)) = StakeHolding(positionKey: key), lots.contains(lot)
            else { return }
            positions.append((Address(Array(key[3..<35])), lot))
        }
        for (account, lot) in positions {
            CountedPosition(of: account, in: .lot(lot), state)?.update(limit: 0, in: &state)
        }
        return true
    }

    /// The most power that each validator keeps in a set that was elected before the restart. This
    /// covers all of them, because the stake that got one elected may have moved on since.
    static func powerLimits(from validators: [Address], in state: State)
        -> (limits: [Address: UInt64], hasMoved: Bool)
    {
        guard !validators.isEmpty else { return ([:], false) }
        var after = state
        let hasMoved = deactivate(from: validators, in: &after)
        let records: [ValidatorRecord] = state.values(in: .validators, limit: .max)
        let accounts = records.map(\.operatorAddress)
            .filter { CountedStake.index(of: $0, in: state) != nil }
        let shift = StakeElection.shift(
            of: accounts.map { CountedStake.counted(of: $0, in: state) })
        var limits: [Address: UInt64] = [:]
        for account in accounts {
            limits[account] = max(1, CountedStake.counted(of: account, in: after) >> shift)
        }
        return (limits, hasMoved)
    }
}
