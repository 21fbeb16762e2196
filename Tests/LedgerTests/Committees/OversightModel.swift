/// A naive model of one elected committee's waits, holds and suspensions, written from the
/// specification. It shares no code with the ledger and keeps no summary: it rereads all history.
struct OversightModel {
    private struct Suspension {
        let openedAt: UInt64
        let seatingsBefore: Int
        var heldSince: UInt64?
        var endedAt: UInt64?
    }

    private struct OpenMotion {
        var approvals: Set<Int>
        var rejections: Set<Int> = []
        var expiry: UInt64
        var wait: (start: UInt64, delay: UInt64)?
    }

    private static let day: UInt64 = 86_400_000
    private static let window = 14 * day
    private static let (seats, threshold) = (3, 2)

    var delay: UInt64
    private var motions: [UInt64: OpenMotion] = [:]
    private var suspensions: [UInt64: Suspension] = [:]
    private var seatings = 0
    private var suspendedUntil: UInt64 = 0

    init(delay: UInt64) { self.delay = delay }

    var openSuspensions: [UInt64] { suspensions.filter { $1.endedAt == nil }.keys.sorted() }

    // MARK: Members. Each returns the code of its receipt.

    mutating func open(_ id: UInt64, by member: Int, now: UInt64) -> String {
        guard now >= suspendedUntil else { return "committee.suspended" }
        motions[id] = OpenMotion(approvals: [member], expiry: now + 14 * Self.day)
        return "ok"
    }

    mutating func vote(on id: UInt64, by member: Int, approves: Bool, now: UInt64) -> String {
        guard var motion = motions[id], now < expiry(of: motion) else { return "closed" }
        motion.approvals.remove(member)
        motion.rejections.remove(member)
        if approves { motion.approvals.insert(member) } else { motion.rejections.insert(member) }
        if approves, motion.approvals.count >= Self.threshold, motion.wait == nil {
            motion.wait = (now, delay)
        }
        motions[id] = Self.seats - motion.rejections.count < Self.threshold ? nil : motion
        return "ok"
    }

    mutating func execute(_ id: UInt64, now: UInt64) -> String {
        guard let motion = motions[id], now < expiry(of: motion) else { return "closed" }
        guard motion.approvals.count >= Self.threshold else { return "motion.below_threshold" }
        guard let wait = motion.wait else { return "motion.needs_wait" }
        if expiry(of: motion) == .max { return "motion.held" }
        if now < wait.start + wait.delay { return "motion.waiting" }
        motions[id] = nil
        return "ok"
    }

    /// The largest number during a hold.
    private func expiry(of motion: OpenMotion) -> UInt64 {
        guard let (start, delay) = motion.wait else { return motion.expiry }
        var expiry = start + delay + Self.window
        let holds = suspensions.values
            .filter { $0.seatingsBefore == seatings && $0.openedAt < start + delay }
            .compactMap { each in each.heldSince.map { (since: $0, end: each.endedAt) } }
        for hold in holds.sorted(by: { $0.since < $1.since }) where hold.since < expiry {
            expiry = max(expiry, hold.end.map { $0 + Self.window } ?? .max)
        }
        return expiry
    }

    // MARK: Holders

    mutating func openSuspension(_ id: UInt64, now: UInt64) {
        suspensions[id] = Suspension(openedAt: now, seatingsBefore: seatings)
    }

    mutating func count(yes: UInt64, of total: UInt64, on id: UInt64, now: UInt64) {
        guard 100 * yes >= 3 * total, suspensions[id]?.heldSince == nil else { return }
        suspensions[id]?.heldSince = now
    }

    /// - Returns: whether a suspension that has passed takes effect.
    @discardableResult
    mutating func endSuspension(_ id: UInt64, passed: Bool, hasMajority: Bool, now: UInt64) -> Bool
    {
        if hasMajority, let ended = suspensions[id], ended.heldSince != nil,
            ended.seatingsBefore == seatings
        {
            for (number, motion) in motions where now < expiry(of: motion) {
                guard let wait = motion.wait, ended.openedAt < wait.start + wait.delay else {
                    continue
                }
                motions[number]?.wait = nil
                motions[number]?.expiry = now + Self.window
            }
        }
        suspensions[id]?.endedAt = now
        guard passed, suspensions[id]?.seatingsBefore == seatings else { return false }
        (motions, suspendedUntil) = ([:], now + 60 * Self.day)
        return true
    }

    mutating func seat() {
        (motions, suspendedUntil, seatings) = ([:], 0, seatings + 1)
    }
}
