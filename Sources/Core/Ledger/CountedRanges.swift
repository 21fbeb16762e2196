import Chain
import StateTree

// Keeps the counts that prove lists complete (<doc:StateAndEncoding#Counts>).
extension CountedRange {
    /// Whether the state has the counts. Their migration runs in the first block of version 7.
    public static func areKept(over reader: some StateReader) -> Bool {
        Upgrades.recordedRevision(in: State(over: reader)).countsOpenBusiness
    }

    /// One scan suffices: every entry holds a deposit, or took a vote.
    static func beginCounting(in state: inout State) {
        for range in all {
            let found = range.recount(in: state)
            if found > 0 { state.write(range.count, found) }
        }
    }

    public func recount(in state: State) -> UInt64 {
        var found: UInt64 = 0
        state.forEach(in: keys) { _, _ in found += 1 }
        return found
    }

    /// Call this when a key enters or leaves the range.
    func update(isAdded: Bool, in state: inout State) {
        guard Upgrades.recordedRevision(in: state).countsOpenBusiness else { return }
        let old: UInt64 = state.read(count) ?? 0
        let new = isAdded ? old + 1 : old - min(old, 1)
        state.write(count, new, removingIf: new == 0)
    }
}
