import Codec

extension CommitteeOversight {
    /// The share of all voting power that holds motions, or demands a ratification.
    public static let objectionShare = Ratio(3, 100)
    public static let suspensionLength = 60 * Milliseconds.day
    /// The least time between a committee's suspensions. In version 6, closer ones count as one for
    /// objectors.
    private static let rallyPeriod = Milliseconds.day

    /// The voting power that reaches `objectionShare`; at least 1.
    public static func objectionPower(of totalPower: UInt64) -> UInt64 {
        let share = objectionShare
        let power = multiplyDividingUp(
            totalPower, UInt64(share.numerator), by: UInt64(share.denominator))
        return max(power ?? totalPower, 1)
    }

    public func isSuspended(at now: Timestamp) -> Bool { suspendedUntil.map { now < $0 } ?? false }

    /// Nil if the motion has no wait, or one that has lapsed.
    public func wait(of motion: MotionID, at now: Timestamp) -> MotionWait? {
        waits.first { $0.motion == motion && !hasLapsed($0, at: now) }
    }

    public func hasLapsed(_ wait: MotionWait, at now: Timestamp) -> Bool {
        now >= wait.lapse && hold(of: wait) == nil
    }

    public func isHeld(_ motion: MotionID) -> Bool {
        waits.contains { $0.motion == motion && hold(of: $0) != nil }
    }

    public func hold(of wait: MotionWait) -> SuspensionVote? {
        hold.flatMap { $0.covers(wait) ? $0 : nil }
    }

    /// Why an approved motion cannot run yet; nil if it can.
    public func obstacle(to motion: MotionID, delay: UInt64, at now: Timestamp)
        -> CommitteeRejection?
    {
        guard let wait = wait(of: motion, at: now) else {
            return delay > 0 ? .needsWait(motion) : nil
        }
        if let hold = hold(of: wait) { return .held(motion, by: hold.proposal) }
        return now < wait.end ? .waiting(motion, until: wait.end) : nil
    }

    /// The suspension that a motion's objectors join. It is the first that leaves them nearly a
    /// full vote, so later decoys cannot divide them.
    public func rally(against wait: MotionWait) -> SuspensionVote? {
        rallies.first { $0.openedAt.advanced(by: Self.rallyPeriod) > wait.start && $0.covers(wait) }
    }

    /// Every suspension that an objection supports, oldest first. A committee that replaces its
    /// motion gets a new rally, which must not part later objectors from earlier ones.
    public var supported: [ProposalID] {
        Set((rallies + [hold].compactMap(\.self)).map(\.proposal)).sorted()
    }

    /// The unfinished suspension that opened within the last day, and when that day ends.
    public func recentSuspension(at now: Timestamp) -> (proposal: ProposalID, until: Timestamp)? {
        guard let last = rallies.last else { return nil }
        let end = last.openedAt.advanced(by: Self.rallyPeriod)
        return now < end ? (last.proposal, end) : nil
    }

    public mutating func didOpen(_ vote: SuspensionVote) {
        guard recentSuspension(at: vote.openedAt) == nil else { return }
        rallies = rallies.suffix(Self.ralliesMax - 1) + [vote]
    }
}

extension MotionWait {
    /// - Parameter window: how long the motion can run after the delay. Both are in milliseconds.
    public init(_ motion: MotionID, start: Timestamp, delay: UInt64, window: UInt64) {
        (self.motion, self.start, end) = (motion, start, start.advanced(by: delay))
        lapse = end.advanced(by: window)
    }

    /// Leaves the members a whole window after a hold.
    public mutating func release(at now: Timestamp, window: UInt64) {
        lapse = max(lapse, now.advanced(by: window))
    }
}

extension SuspensionVote {
    /// Whether enough Yes votes hold the motion. A later vote cannot, so holds do not add up.
    public func covers(_ wait: MotionWait) -> Bool { openedAt < wait.end }
}
