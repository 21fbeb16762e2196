import Chain
import Cryptography
import StateTree

/// Stake that backed the seats of the validators that a restart removes, and has been redelegated
/// since (<doc:StateAndEncoding#Restarts>). A lot can only return to its origin, so one step finds
/// it all.
struct MovedStake {
    /// In the order of their keys.
    private(set) var positions: [(account: Address, lot: LotID)] = []
    private let removed: [Address]

    /// - Complexity: O(stake positions) if any lot is recent, because a lot does not list them.
    init(from removed: [Address], in state: State) {
        self.removed = removed
        // The current set was elected just before this epoch.
        let epoch = Epochs.current(in: state).lowered(by: 1)
        let lots = Set(
            removed.flatMap { state.entries(in: .lots(from: $0, since: epoch), limit: .max) }
                .compactMap { LotID(lotKey: $0.key) }.filter { !removed.contains($0.validator) })
        guard !lots.isEmpty else { return }
        let start = state.read(.epoch(epoch), as: EpochRecord.self)?.first ?? .genesis
        var found: [(account: Address, lot: LotID)] = []
        state.forEach(in: .stakePositions) { key, _ in
            guard case .place(.lot(let lot)) = StakeHolding(positionKey: key), lots.contains(lot)
            else { return }
            found.append((Address(Array(key[3..<35])), lot))
        }
        // A lot collects the stake of many epochs, and what left earlier backed no current seat.
        positions = found.filter {
            Self.hasMoved($0.account, to: $0.lot, from: start, through: Height(.max), in: state)
        }
    }

    /// A redelegation changes a position at both validators; unbonding changes only one. The change
    /// in shares proves nothing, because waiting stake can leave as counted stake arrives.
    private static func hasMoved(
        _ account: Address, to lot: LotID, from first: Height, through last: Height, in state: State
    ) -> Bool {
        func hasChanged(_ place: StakePlace) -> Bool {
            let trace = { StateKey.staking(.positionTrace(account, place, $0)).bytes }
            return state.firstEntry(from: trace(last), to: trace(first) + [0]) != nil
        }
        return hasChanged(.lot(lot))
            && Staking.tracedPlaces(of: account, in: state, counting: SearchMeter.uncounted)
                .contains { $0.validator == lot.origin.validator && hasChanged($0) }
    }

    static func canDeactivate(_ rules: Rules) -> Bool {
        rules.revision.countsStakePerPosition
            && CountedStake.isKept(rules.revision, rules.parameters.rulesKind)
    }

    func isCounted(in state: State) -> Bool {
        positions.contains { CountedPosition(of: $0, in: .lot($1), state)?.counted ?? 0 > 0 }
    }

    /// Makes it wait for the daily allowance again.
    func deactivate(in state: inout State) {
        for (account, lot) in positions {
            CountedPosition(of: account, in: .lot(lot), state)?.update(limit: 0, in: &state)
        }
    }

    /// The power of each seat in the next epoch that came from the removed validators. A seat loses
    /// no more than it has gained, because the stake that arrived may not have been counted.
    func gains(over reader: some StateReader) -> [Address: UInt64] {
        let (state, epoch) = (State(over: reader), Queries.epoch(over: reader))
        let current = Queries.seats(of: epoch, over: reader)
        var gains = inflows(during: epoch.lowered(by: 1), in: state)
        for seat in Queries.seats(of: epoch.advanced(by: 1), over: reader) {
            let account = seat.record.operatorAddress
            let before = current.first { $0.record.operatorAddress == account }?.power ?? 0
            gains[account] = min(gains[account] ?? 0, seat.power - min(seat.power, before))
        }
        return gains
    }

    /// The most that each validator received from the removed ones in an epoch that has ended. It
    /// reads the history, because the stake may have moved on since.
    ///
    /// - Complexity: O(entries in the history of positions).
    private func inflows(during epoch: Epoch, in state: State) -> [Address: UInt64] {
        guard !removed.isEmpty, epoch < Epochs.current(in: state),
            let record: EpochRecord = state.read(.epoch(epoch))
        else { return [:] }
        var prices = StakePrices(at: record.last)
        var inflows: [Address: UInt64] = [:]
        state.forEach(in: .positionHistory) { key, value in
            let height = StakingKey.traceHeight(key)
            guard height >= record.first, height <= record.last,
                case .lot(let lot)? = StakePlace(positionTraceKey: key),
                removed.contains(lot.origin.validator)
            else { return }
            let (account, trace) = (
                Address(Array(key[3..<35])), State.decode(value, as: PositionTrace.self)
            )
            func past(_ height: Height) -> StateKey {
                .staking(.positionTrace(account, .lot(lot), height))
            }
            // Only the position's last entry of the epoch counts.
            let last = state.firstEntry(from: past(record.last).bytes, to: key + [0])
            guard last?.key == key,
                Self.hasMoved(account, to: lot, from: record.first, through: record.last, in: state)
            else { return }
            let price = prices.price(
                of: ShareKey(place: .lot(lot), generation: trace.generation), in: state)
            inflows[lot.validator, default: 0] += price?.value(of: trace.shares) ?? 0
        }
        return inflows
    }
}
