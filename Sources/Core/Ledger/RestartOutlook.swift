import Chain
import Cryptography
import StateTree

/// What a restart means for the chain's next days, for the operators who decide on it.
public struct RestartOutlook: Sendable {
    /// The daily allowance raises the power by half in ln 1.5 / 0.1 days at the earliest.
    private static let halfMoreMilliseconds = 4 * Milliseconds.day

    /// The stake that has just left the excluded and retired validators, by destination.
    public let movedStake: [(validator: Address, amount: Amount)]
    /// The earliest that the stake which backed those validators could hold a third of the power
    /// again, in milliseconds after the restart. Nil if it is too small without retired self-bonds.
    public let canHaltAfter: UInt64?
    /// The tracks that cannot pass without the votes of the excluded and retired operators.
    public let blockedTracks: [Track]
    /// The same after a warm-up period, when the retired self-bonds have left the total.
    public let blockedTracksLater: [Track]

    /// - Parameter reader: the old chain's last state.
    public init(_ restart: Continuation, over reader: some StateReader) {
        let (state, rules) = (State(over: reader), Rules(over: reader))
        let parameters = rules.parameters
        func selfBonds(_ accounts: [Address]) -> UInt64 {
            accounts.reduce(0) { $0 + Staking.selfBond(of: $1, in: state).value }
        }
        let returning = restart.absent.filter { !restart.retired.contains($0) }
        let removed = returning + restart.retired
        let moved = MovedStake(from: removed, in: state)
        let positions = moved.positions
        movedStake = Set(positions.map(\.lot.validator)).sorted().compactMap { validator in
            let values = positions.filter { $0.lot.validator == validator }
                .map { Staking.value(of: $0.account, in: .place(.lot($0.lot)), state) }
            let amount = Amount(values.reduce(0, +))
            return amount > .zero ? (validator, amount) : nil
        }
        let bonded = removed.reduce(0) { $0 + Staking.bonded(with: $1, in: state).value }
        let unbonding = Self.restakable(from: removed, retired: restart.retired, in: state)
        let excluded = movedStake.reduce(bonded + unbonding - selfBonds(restart.retired)) {
            $0 + $1.amount.value
        }
        let isDeactivated = restart.terms?.deactivatesMovedStake == true
        // Moved stake that is still in the restart's seats, even if it has returned since.
        let gains = isDeactivated ? [:] : moved.gains(over: reader)
        let kept = gains.filter { !removed.contains($0.key) }.values.reduce(0, +)
        let power = restart.seats.reduce(0) { $0 + $1.validator.power }
        let isGradual = CountedStake.isKept(rules.revision, parameters.rulesKind)
        let isCounted =
            MovedStake.canDeactivate(rules) ? moved.isCounted(in: state) : !movedStake.isEmpty
        let keepsPower = !isDeactivated && (kept > 0 || isCounted)
        let delay = keepsPower ? 0 : isGradual ? Self.halfMoreMilliseconds : parameters.unbonding
        canHaltAfter = 2 * UInt128(excluded) + UInt128(kept) < UInt128(power) ? nil : delay

        let total = Queries.bondedTotal(over: reader)
        let later = total.lowered(by: selfBonds(restart.retired))
        let votes = BallotAmounts(
            yes: later.lowered(by: selfBonds(returning)).value, no: 0, abstain: 0, veto: 0)
        func blocked(_ total: Amount) -> [Track] {
            Track.allCases.filter {
                !Tally.isPassing(votes, total: total.value, row: parameters.row($0))
            }
        }
        (blockedTracks, blockedTracksLater) = (blocked(total), blocked(later))
    }

    /// Unbonding stake that can be restaked at once: at an excluded validator, or at the validator
    /// to which it moved from a removed one.
    private static func restakable(from removed: [Address], retired: [Address], in state: State)
        -> UInt64
    {
        let epoch = Epochs.current(in: state).lowered(by: 1)
        var buckets = Set<BucketID>()
        for validator in removed {
            let own = state.entries(in: .buckets(of: validator, from: .zero), limit: .max)
            buckets.formUnion(own.compactMap { BucketID(bucketKey: $0.key) })
            let moved = state.entries(in: .bucketsOfOrigin(validator, since: epoch), limit: .max)
            buckets.formUnion(moved.map { State.decode($0.value, as: BucketID.self) })
        }
        return buckets.filter { !retired.contains($0.validator) }
            .reduce(0) { $0 + UInt64(Staking.bucket($1, in: state)?.amount ?? 0) }
    }
}
