// Protocol version 1 caps the voting power of each validator.

import Chain

extension StakeElection {
    /// The powers of revision one, where no validator has more than its share. Water-filling:
    /// a validator that is above the level is lowered to it, and the level falls with what was cut
    /// off.
    ///
    /// - Parameter weights: descending; their sum is below 2^60.
    static func cappedPowers(_ weights: [UInt64]) -> [UInt64] {
        let count = UInt64(weights.count)
        guard count > 0 else { return [] }
        let basisPoints = ValidatorSet.basisPoints
        let share = ValidatorSet.saturation(of: weights.count)
        guard count * share >= basisPoints else { return weights }
        var rest = weights.reduce(UInt128(0)) { $0 + UInt128($1) }
        var powers = weights
        for (index, weight) in weights.enumerated() {
            // Positive: the loop has ended before index · share reaches the whole.
            let level = UInt128(share) * rest / UInt128(basisPoints - share * UInt64(index))
            guard UInt128(weight) > level else {
                for above in 0..<index {
                    powers[above] = UInt64(min(UInt128(powers[above]), level))
                }
                break
            }
            rest -= UInt128(weight)
        }
        return powers
    }
}
