/// The timers that an engine has set, and the two deadlines that come again by themselves.
struct Timers: Sendable {
    /// When what may have been lost is sent again (R8).
    var retry = Instant.zero
    /// When everything that others might lack is sent, because nothing became final
    /// (<doc:LatePeers#Stall-recovery>).
    var standstill = Instant.zero
    private var armed: [TimerID: Instant] = [:]

    /// Brings a timer to a deadline, or takes it away; nil if it is as wanted.
    mutating func set(_ id: TimerID, to deadline: Instant?) -> Effect? {
        guard deadline != armed[id] else { return nil }
        armed[id] = deadline
        return deadline.map { .setTimer(id, $0) } ?? .cancelTimer(id)
    }

    mutating func noteFired(_ id: TimerID) {
        armed[id] = nil
    }
}
