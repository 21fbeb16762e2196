import NIOCore

/// When a silent peer is asked, and when it is given up.
struct Keepalive: Sendable {
    enum Action: Equatable {
        case none
        case ping(UInt64)
        case giveUp
    }

    private let pingAfter: TimeAmount
    private let deadAfter: TimeAmount
    private var lastReceived: NIODeadline
    private var lastPing: NIODeadline
    /// Set while the peer owes a reply to `challenge`.
    private var deadline: NIODeadline?
    private var token: UInt64 = 0

    init(pingAfter: TimeAmount, deadAfter: TimeAmount, now: NIODeadline) {
        self.pingAfter = pingAfter
        self.deadAfter = deadAfter
        lastReceived = now
        lastPing = now
    }

    /// Any frame that opens shows that the peer lives.
    mutating func received(at now: NIODeadline) {
        lastReceived = now
        deadline = nil
    }

    mutating func tick(at now: NIODeadline) -> Action {
        if now - lastReceived >= deadAfter || now >= deadline ?? .distantFuture { return .giveUp }
        guard now - lastReceived >= pingAfter, now - lastPing >= pingAfter else { return .none }
        return .ping(nextPing(at: now))
    }

    /// The peer's key has connected a second time, perhaps after a failover. A dead first
    /// connection must not keep it out for long.
    mutating func challenge(at now: NIODeadline) -> UInt64 {
        deadline = deadline ?? now + .seconds(3)
        return nextPing(at: now)
    }

    mutating func nextPing(at now: NIODeadline) -> UInt64 {
        lastPing = now
        token &+= 1
        return token
    }
}
