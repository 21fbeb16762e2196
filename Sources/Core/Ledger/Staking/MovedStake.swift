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
        positions = found.filter { account, lot in
            let trace = { StateKey.staking(.positionTrace(account, .lot(lot), $0)).bytes }
            return state.firstEntry(from: trace(Height(.max)), to: trace(start) + [0]) != nil
        }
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

    /// The power of each seat in the next epoch that may have come from the removed validators. It
    /// compares the two sets, because the stake may have moved on since that election.
    func gains(over reader: some StateReader) -> [Address: UInt64] {
        func powers(of epoch: Epoch) -> [(account: Address, power: UInt64)] {
            (Queries.validatorSet(of: epoch, over: reader)?.validators ?? []).compactMap { seat in
                Queries.validator(key: seat.key, over: reader)
                    .map { ($0.operatorAddress, seat.power) }
            }
        }
        func power(of accounts: [Address], in set: [(account: Address, power: UInt64)]) -> UInt64 {
            set.filter { accounts.contains($0.account) }.reduce(0) { $0 + $1.power }
        }
        let epoch = Queries.epoch(over: reader)
        let (current, next) = (powers(of: epoch), powers(of: epoch.advanced(by: 1)))
        let before = power(of: removed, in: current)
        let departed = before - min(before, power(of: removed, in: next))
        var gains: [Address: UInt64] = [:]
        for (account, elected) in next {
            // A seat keeps a power of at least 1.
            let kept = min(elected, max(1, power(of: [account], in: current)))
            gains[account] = min(elected - kept, departed)
        }
        return gains
    }
}
