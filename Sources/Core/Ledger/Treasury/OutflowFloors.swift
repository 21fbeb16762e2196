import Chain
import StateTree

/// The amounts that may leave the treasury in 30 days whatever its balance. The constitution track
/// sets the floor of its own limit, so a raise must not help the spends of the same round of votes.
enum OutflowFloors {
    /// The lowest value that a floor has had since a time.
    ///
    /// - Complexity: O(raises since then), each of which took a constitution vote.
    static func lowest(
        _ floor: GeneralParameter, since time: Timestamp, _ parameters: Parameters, in state: State
    ) -> UInt64 {
        let raises = StateKeyRange(
            from: .treasury(.floorBeforeRaise(floor, time)),
            to: .treasury(.floorBeforeRaise(floor, Timestamp(.max))))
        let earlier: [UInt64] = state.values(in: raises, limit: .max)
        return earlier.reduce(value(of: floor, parameters), min)
    }

    /// Records the raises in a parameter change.
    ///
    /// - Throws: if a floor would more than double within 30 days.
    static func recordRaises(
        from old: Parameters, to new: Parameters, at now: Timestamp, in state: inout State
    ) throws(Rejection) {
        for floor in [GeneralParameter.outflowFloorSmall, .outflowFloorLarge]
        where value(of: floor, new) > value(of: floor, old) {
            // The parameter's bounds keep this far below 2^64.
            let limit =
                2 * lowest(floor, since: now.lowered(by: DailyTotals.window), old, in: state)
            guard value(of: floor, new) <= limit else {
                throw .treasury(.floorRaisedTooFast(floor, limit: Amount(limit)))
            }
            let before = lowest(floor, since: now, old, in: state)
            state.write(.treasury(.floorBeforeRaise(floor, now)), before)
        }
    }

    private static func value(of floor: GeneralParameter, _ parameters: Parameters) -> UInt64 {
        let isSmall = floor == .outflowFloorSmall
        return (isSmall ? parameters.outflowFloorSmall : parameters.outflowFloorLarge).value
    }
}
