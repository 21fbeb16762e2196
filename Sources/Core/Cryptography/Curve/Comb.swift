import Codec

/// Multiples of a point P, with which any multiple of it takes 10 doublings instead of 253 (Lim and
/// Lee, "More flexible exponentiation with precomputation", 1994).
///
/// k·P is a sum of ±2^i·P for every i below 264. With P_j = 2^(11j)·P the signs make 24 rows of
/// 11 (`Scalar.signs`). A comb takes the rows in blocks, and has for each block all sums ±P_j of
/// its rows in which the last is added. So a column of signs costs one addition for each block.
struct Comb: Sendable {
    static let rowCount = 24
    static let columnCount = 11

    /// The rows of a block.
    private let teeth: Int
    /// The sums of one block after the other, where bit j of a sum's number is set if the block's
    /// row j is subtracted, and after them P.
    let multiples: [Point.PlainAddend]

    /// - Precondition: the teeth divide the number of rows.
    init(_ point: Point, teeth: Int) {
        precondition(Comb.rowCount % teeth == 0, "all blocks are whole")
        var sums: [Point] = []
        var power = point
        for block in 0..<Comb.rowCount / teeth {
            if block > 0 { power.double(times: Comb.columnCount) }
            var sum = power
            var steps: [Point.Addend] = []
            for _ in 1..<teeth {
                power.double(times: 1)
                steps.append(Point.Addend(power).negated)
                power.double(times: Comb.columnCount - 1)
                sum.add(Point.Addend(power))
            }
            let first = sums.count
            sums.append(sum)
            for step in steps {
                for index in first..<sums.count {
                    sums.append(sums[index])
                    sums[sums.count - 1].add(step)
                }
            }
        }
        self.teeth = teeth
        multiples = Point.plainAddends(sums + [point])
    }

    /// Adds ±P_0 ± P_1 … ± P_23, where bit j of `pluses` is set for a plus.
    func add(_ pluses: Int, to result: inout Point) {
        forEachSum(of: pluses) { result.add(multiples[$0], negated: $1) }
    }

    /// Adds P itself, or subtracts it.
    func addPoint(negated: Bool, to result: inout Point) {
        result.add(multiples[multiples.count - 1], negated: negated)
    }

    /// Has the processor fetch the sums of a column, which are also those of its opposite.
    func prefetch(_ pluses: Int) {
        forEachSum(of: pluses) { index, _ in multiples.prefetch(at: index) }
    }

    @inline(__always)
    private func forEachSum(of pluses: Int, _ body: (_ index: Int, _ isNegative: Bool) -> Void) {
        let half = 1 &<< (teeth &- 1)
        var (rest, first) = (pluses, 0)
        while first < multiples.count - 1 {
            let isNegative = rest & half == 0
            body(first | (isNegative ? rest : ~rest) & (half &- 1), isNegative)
            (rest, first) = (rest &>> teeth, first + half)
        }
    }
}
