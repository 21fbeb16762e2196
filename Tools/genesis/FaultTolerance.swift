/// How many validators may be down at once, whichever they are, so that the others still have more
/// than two thirds of the power.
package struct FaultTolerance: CustomStringConvertible {
    package let count: Int

    package init(powers: [UInt64]) {
        let total = powers.reduce(UInt128(0)) { $0 + UInt128($1) }
        var rest = total
        count =
            powers.sorted(by: >).prefix { power in
                rest -= UInt128(power)
                return 3 * rest > 2 * total
            }.count
    }

    package var description: String { count == 0 ? "none may fail" : "any \(count) may fail" }
}
