import Chain
import Cryptography
import StateTree

/// How much of a validator's weight elections count: new stake counts little by little, so that
/// nobody takes over or stops a chain sooner than its holders can answer.
///
/// What all validators gain together, joiners and members alike, is at most a tenth of the power a
/// day, shared in proportion to what each waits for. What a validator loses counts at once. Stake
/// goes on counting while its validator is jailed or has no seat. On a chain of development
/// everything counts at once.
enum CountedStake {
    /// A day adds one part in so many of the power at most, which doubles it in a week.
    static let days: UInt64 = 10
    /// An epoch counts for so long at most, as for inflation: a first block that comes long after
    /// the genesis time makes no stake older.
    static let elapsedMax = Inflation.elapsedMax

    static func isKept(_ revision: Revision, _ kind: ChainKind) -> Bool {
        revision >= .two && kind != .development
    }

    // MARK: The rule

    /// What counts of each weight at the end of an epoch.
    ///
    /// - Parameters:
    ///   - weights: of all validators.
    ///   - before: what counted of each so far; no more of it counts than its weight of now.
    ///   - power: what counts of the validators that have seats. Where they have none left,
    ///     nobody is there to protect, and everything counts.
    ///   - elapsed: how long the epoch took, in milliseconds.
    static func raised(
        _ weights: [UInt64], before: [UInt64], power: UInt128, elapsed: UInt64
    ) -> [UInt64] {
        let kept = zip(weights, before).map { min($0, $1) }
        let waiting = zip(weights, kept).map { $0 - $1 }
        let sum = waiting.reduce(UInt128(0)) { $0 + UInt128($1) }
        let time = UInt128(min(elapsed, elapsedMax))
        // A sum of parts of the supply, and a time below 2^25.
        let allowed = power * time / UInt128(days * Milliseconds.day)
        guard power > 0, sum > allowed else { return weights }
        return zip(kept, waiting).map { kept, waiting in
            // Rounded up, so that the smallest comes to count as well.
            let part = scaledUp(UInt128(waiting), allowed, by: sum) ?? 0
            return kept + min(waiting, max(1, UInt64(truncatingIfNeeded: part)))
        }
    }

    // MARK: Records

    private static func key(_ validator: Address) -> StateKey {
        .staking(.countedStake(validator))
    }

    /// The same contenders with what counts of each at the end of an epoch.
    static func raise(_ contenders: [Contender], elapsed: UInt64, in state: State) -> [Contender] {
        let before = contenders.map { contender in
            Self.counted(of: contender.operatorAddress, in: state)
        }
        let power = zip(contenders, before).reduce(UInt128(0)) { sum, entry in
            entry.0.isMember ? sum + UInt128(min(entry.0.weight, entry.1)) : sum
        }
        // Who may have no seat gains nothing and waits in nobody's way.
        let weights = zip(contenders, before).map { contender, before in
            contender.standing == .eligible ? contender.weight : min(contender.weight, before)
        }
        let counted = raised(weights, before: before, power: power, elapsed: elapsed)
        return zip(contenders, counted).map { contender, counted in
            var contender = contender
            contender.counted = counted
            return contender
        }
    }

    /// Writes down what counts from now on.
    static func keep(_ contenders: [Contender], in state: inout State) {
        for contender in contenders {
            let validator = contender.operatorAddress
            if index(of: validator, in: state) != nil {
                activate(upTo: contender.power, of: validator, in: &state)
            } else if counted(of: validator, in: state) != contender.power {
                write(contender.power, of: validator, in: &state)
            }
        }
    }

    /// A validator's counted stake, on a chain that keeps it.
    static func counted(of validator: Address, in state: State) -> UInt64 {
        state.read(key(validator)) ?? 0
    }

    static func write(_ counted: UInt64, of validator: Address, in state: inout State) {
        state.write(key(validator), counted, removingIf: counted == 0)
    }

    /// What counts as the rules begin: the stake that votes now, so that nothing counts that came
    /// in time for them.
    static func begin(
        _ contenders: [Contender], at block: BlockContext, warmUp: UInt64, in state: inout State
    ) {
        let snapshot = Staking.snapshot(at: block, warmUp: warmUp, in: state)
        for contender in contenders {
            let validator = contender.operatorAddress
            let past: ShareRecord? = Staking.past(snapshot, in: state) {
                .staking(.poolTrace(validator, $0))
            }
            let stake = UInt64(truncatingIfNeeded: past?.amount ?? 0)
            write(min(contender.weight, stake), of: validator, in: &state)
        }
    }

    static func forget(_ validator: Address, in state: inout State) {
        state.removeIfPresent(key(validator))
        state.removeIfPresent(.staking(.activationIndex(validator)))
    }
}
