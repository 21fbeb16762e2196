import Chain
import Consensus

/// The wall clock without its large forward steps (<doc:BlockProposals#Clock-steps>).
///
/// Block times only rise, so a quorum that finalized a wrong time would stall the chain until that
/// time came.
public struct SteadyClock: Sendable {
    /// A smaller step costs no more than a stall of that length.
    public static let stepMillisecondsMax: UInt64 = 30_000

    /// The last reading that the monotonic clock or a finalized block confirmed.
    private var confirmed: Moment?
    /// By how many milliseconds the last reading was held back.
    private(set) var withheld: UInt64 = 0

    mutating func read(_ now: Moment, finalized: Timestamp) -> Moment {
        let last = confirmed ?? now
        let elapsed = now.monotonic.milliseconds - min(last.monotonic, now.monotonic).milliseconds
        var expected = last.wall.advanced(by: elapsed)
        if Self.agree(now.wall, expected) || Self.agree(now.wall, finalized) {
            (confirmed, withheld) = (now, 0)
            return now
        }
        // A clock that was slow may catch up with the chain, which that cannot harm.
        if expected < finalized, finalized < now.wall {
            expected = finalized
            confirmed = Moment(monotonic: now.monotonic, wall: finalized)
        }
        // A backward step applies at once, because it may correct a clock that was fast.
        withheld = now.wall.lowered(by: expected.value).value
        return Moment(monotonic: now.monotonic, wall: min(now.wall, expected))
    }

    private static func agree(_ one: Timestamp, _ other: Timestamp) -> Bool {
        max(one, other).value - min(one, other).value <= stepMillisecondsMax
    }
}
