// Protocol versions 2 and 3 estimate how much counted stake a redelegation moves.

import Chain
import Cryptography
import StateTree

extension CountedStake {
    /// Moves counted stake with a redelegation in versions 2 and 3, which estimate the amount.
    ///
    /// - Parameter total: what was with the source before.
    static func move(
        _ tokens: UInt64, of total: UInt64, from source: Address, to target: Address,
        _ revision: Revision, in state: inout State
    ) {
        let before = counted(of: source, in: state)
        let moved = min(tokens, total)
        let waiting = total - min(total, before)
        // A proportional part would let new stake carry off what counts for other delegators.
        let part =
            revision.movesWaitingStakeFirst
            ? moved - min(moved, waiting) : multiplyDividingDown(before, moved, by: total) ?? 0
        guard part > 0 else { return }
        write(before - part, of: source, in: &state)
        write(counted(of: target, in: state) + part, of: target, in: &state)
    }
}
