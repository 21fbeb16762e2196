import Cryptography

/// Who leads a view (<doc:Leaders#Weighted-schedule>): known to everybody as soon as the epoch's
/// seed is, and to nobody before.
public struct LeaderSchedule: Sendable {
    private enum Order {
        /// Revision one: the same number of turns for every seat.
        case rounds(LeaderRounds)
        /// From revision two on: turns follow the power.
        case turns(LeaderTurns)
    }

    private var order: Order

    public init(_ instance: Instance) {
        self.init(
            seed: instance.seed, validators: instance.validators, revision: instance.revision)
    }

    public init(seed: Digest, validators: ValidatorSet, revision: Revision) {
        order =
            revision >= .two
            ? .turns(LeaderTurns(seed: seed, validators: validators))
            : .rounds(LeaderRounds(seed: seed, count: validators.count))
    }

    /// The index of the view's leader; view 0 has none and gives that of view 1.
    public mutating func leader(of view: View) -> UInt16 {
        switch order {
        case .turns(let turns): return turns.leader(of: view)
        case .rounds(var rounds):
            let leader = rounds.leader(of: view)
            order = .rounds(rounds)
            return leader
        }
    }
}
