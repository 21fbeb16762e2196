import Cryptography

/// The leaders from revision two on: the turns of each validator follow its share of the power, and
/// are spread evenly over the epoch.
///
/// The powers of the seats cover a line, in an order shuffled from the epoch's seed. Each view has
/// a point on it, a golden section of the line after that of the view before, and round the end to
/// the beginning; the seat whose power the point lies on leads. Such points fill every part of a
/// line evenly (Knuth, The Art of Computer Programming 6.4, theorem S): in any 100,000 views in a
/// row a seat has its share of the turns but for fewer than six, and nobody with less than 38 % of
/// the power leads twice in a row.
struct LeaderTurns: Sendable {
    /// The golden section of 2^64, which stands for the length of the line.
    private static let step: UInt64 = 0x9E37_79B9_7F4A_7C15

    /// The point of view 1, from the seed: what is too small for a turn in each epoch has one in
    /// some.
    private let start: UInt64
    /// The seats in their order on the line, and where the power of each ends.
    private let seats: [UInt16]
    private let ends: [UInt64]

    init(seed: Digest, validators: ValidatorSet) {
        start = seed.words.w0
        seats = Shuffle.order(of: validators.count, seed: seed)
        var end: UInt64 = 0
        ends = seats.map { seat in
            end += validators.validators[Int(seat)].power
            return end
        }
    }

    /// The index of the view's leader; view 0 has none and gives that of view 1.
    ///
    /// - Complexity: O(log n), for any view.
    func leader(of view: View) -> UInt16 {
        // The line has no end: what is above 2^64 begins anew.
        let point = start &+ view.lowered(by: 1).value &* LeaderTurns.step
        let place = point.multipliedFullWidth(by: ends[ends.count - 1]).high
        // The first seat whose power ends above the place; the last one's does.
        var low = 0
        var high = ends.count - 1
        while low < high {
            let middle = low + (high - low) / 2
            if ends[middle] > place {
                high = middle
            } else {
                low = middle + 1
            }
        }
        return seats[low]
    }
}
