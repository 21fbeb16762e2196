import Chain

/// The view that a node is in, from entering to leaving it: its clock, what its leader did, and
/// what this node does as the leader. Each view begins with a new value, so that nothing of the
/// last one can be left over (R1).
struct Attempt: Hashable, Sendable {
    /// What this node does for a view that it leads.
    enum Building: Hashable, Sendable {
        /// Next: `postponed`, `running`, `over`.
        case open
        /// The boundary block is shown again, not before this moment
        /// (<doc:ViewTimers#Idle-chains>). Next: `open`, `running`, `over`.
        case postponed(until: Instant)
        /// Next: `open` if the result came too late to be of use, `over`.
        case running
        /// There is a block, or there will be none. Final.
        case over
    }

    let view: View
    private(set) var enteredAt: Instant
    /// Of the timeouts, in thousandths (<doc:ViewTimers#Idle-chains>).
    private(set) var multiplier: UInt64
    private(set) var building = Building.open
    /// Why the view is given up as soon as this node may (R7).
    private(set) var fault: GiveUp?
    /// The leader did its part: nothing waits for it any more.
    private(set) var isLeaderDone = false

    init(_ view: View, at now: Instant, multiplier: UInt64) {
        self.view = view
        enteredAt = now
        self.multiplier = multiplier
    }

    /// The view's clock begins anew, when the time that passed is nobody's fault. Its leader is
    /// waited for again; what it did is not forgotten.
    mutating func restart(at now: Instant, multiplier: UInt64) {
        enteredAt = now
        self.multiplier = multiplier
        isLeaderDone = false
        if fault == .skipped { fault = nil }
    }

    mutating func noteLeaderDone() {
        isLeaderDone = true
    }

    /// Keeps the gravest fault: a leader that is passed over may still propose, and one that failed
    /// may not.
    mutating func blame(_ new: GiveUp) {
        guard fault.map({ $0.gravity < new.gravity }) ?? true else { return }
        fault = new
    }

    /// Whether no block was begun for this view.
    var mayBuild: Bool {
        switch building {
        case .open, .postponed: true
        case .running, .over: false
        }
    }

    var postponedUntil: Instant? {
        if case .postponed(let moment) = building { moment } else { nil }
    }

    mutating func postpone(until moment: Instant) {
        precondition(mayBuild, "one block is built in a view: \(building)")
        building = .postponed(until: moment)
    }

    mutating func endPostponement() {
        guard case .postponed = building else { return }
        building = .open
    }

    mutating func beginBuilding() {
        precondition(mayBuild, "one block is built in a view: \(building)")
        building = .running
    }

    /// Ends the building without a block; whether one was being built.
    mutating func stopBuilding() -> Bool {
        guard building == .running else { return false }
        building = .open
        return true
    }

    mutating func endBuilding() {
        building = .over
    }
}

extension GiveUp {
    fileprivate var gravity: Int {
        switch self {
        case .skipped: 0
        case .failed: 1
        case .timedOut: 2
        }
    }
}
