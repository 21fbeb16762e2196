import Discovery
import NIOCore

/// Whom to call, and when to call again.
struct DialPlan: Sendable {
    /// Why a target is called.
    enum Origin: Hashable, Sendable {
        /// For ever.
        case configuration
        /// For as long as both have a seat.
        case validator
        /// Once; the book decides about another call.
        case book(IPEndpoint, isKnown: Bool)
    }

    /// One try to reach one target. The number tells it from all other tries.
    struct Attempt: Hashable, Sendable {
        let address: PeerAddress
        let origin: Origin
        let number: UInt64
        /// How often the target was dialed before; retries take another route.
        var turn = 0
    }

    enum Outcome: Equatable, Sendable {
        case established(lasted: TimeAmount)
        /// There is another connection to the peer, which both sides prefer.
        case duplicate
        case failed
        /// The address is this node's own.
        case ownAddress
    }

    private enum State: Equatable {
        case waiting(until: NIODeadline)
        case attempting(UInt64)
        case never
    }

    private struct Target {
        let address: PeerAddress
        let origin: Origin
        /// Who answered there last, where the configuration does not say.
        var lastID: PeerID?
        var failures = 0
        var turn = 0
        var state: State
        var id: PeerID? { address.id ?? lastID }
    }

    /// A connection that lasts less is as good as none.
    static let settled = TimeAmount.seconds(10)

    /// More than there are validators and addresses in a configuration.
    private static let complaintsMax = 4_096

    private let limits: NetworkLimits
    private var targets: [Target] = []
    private var attempts: UInt64 = 0
    private var complaints: [PeerAddress: String] = [:]

    init(addresses: [PeerAddress], limits: NetworkLimits, at now: NIODeadline) {
        self.limits = limits
        for address in addresses { add(address, at: now) }
    }

    /// Adds a target unless it is there.
    mutating func add(
        _ address: PeerAddress, from origin: Origin = .configuration, at now: NIODeadline
    ) {
        let isThere = targets.contains { target in
            target.address == address
                && (target.origin == origin
                    || target.origin == .configuration && origin == .validator)
        }
        guard !isThere else { return }
        targets.append(Target(address: address, origin: origin, state: .waiting(until: now)))
    }

    /// These validators are called from now on, and no others. Connections stay as they are.
    mutating func setValidators(_ addresses: [PeerAddress], at now: NIODeadline) {
        targets.removeAll { $0.origin == .validator && !addresses.contains($0.address) }
        for address in addresses { add(address, from: .validator, at: now) }
    }

    /// Begins the attempts that are due; targets that are connected or banned need none. The book
    /// waits for the end of each of its calls, so these always begin.
    mutating func due(at now: NIODeadline, isExcused: (PeerID) -> Bool) -> [Attempt] {
        var due: [Attempt] = []
        for (index, target) in targets.enumerated() {
            guard case .waiting(let until) = target.state, until <= now else { continue }
            if target.origin.endpoint == nil, let id = target.id, isExcused(id) { continue }
            attempts += 1
            targets[index].state = .attempting(attempts)
            due.append(
                Attempt(
                    address: target.address, origin: target.origin, number: attempts,
                    turn: target.turn))
            targets[index].turn += 1
        }
        return due
    }

    private func index(of attempt: Attempt) -> Int? {
        targets.firstIndex { $0.state == .attempting(attempt.number) }
    }

    mutating func identified(_ attempt: Attempt, as id: PeerID) {
        guard let index = index(of: attempt) else { return }
        targets[index].lastID = id
    }

    /// Forgets a call of the book. Only the first report of an attempt counts.
    ///
    /// - Returns: what the book is to be told.
    mutating func endedOnce(_ attempt: Attempt) -> PeerBook.Input? {
        guard let index = index(of: attempt), let endpoint = attempt.origin.endpoint else {
            return nil
        }
        return .callEnded(endpoint, key: targets.remove(at: index).lastID?.publicKey)
    }

    /// Notes the end of an attempt. Only the first report of an attempt counts.
    ///
    /// - Parameter jitter: −200...200 thousandths of the delay.
    mutating func ended(
        _ attempt: Attempt, _ outcome: Outcome, isReserved: Bool, jitter: Int64,
        at now: NIODeadline
    ) {
        guard let index = index(of: attempt) else { return }
        switch outcome {
        case .established(let lasted):
            targets[index].failures = lasted >= Self.settled ? 1 : targets[index].failures + 1
        case .failed: targets[index].failures += 1
        case .duplicate: targets[index].failures = max(1, targets[index].failures)
        // A standby's validator may be registered at a name that also leads to other nodes.
        case .ownAddress where attempt.origin == .validator: targets[index].failures += 1
        case .ownAddress:
            targets[index].state = .never
            return
        }
        let delay = delayMilliseconds(
            failures: targets[index].failures, isReserved: isReserved)
        targets[index].state = .waiting(
            until: now + .milliseconds(delay + delay * jitter / 1_000))
    }

    /// A peer was lost that was connected in another way: call it soon.
    mutating func hurry(_ peer: PeerID, at now: NIODeadline) {
        let soon = now + .milliseconds(limits.firstRetryMilliseconds)
        for index in targets.indices where targets[index].id == peer {
            guard case .waiting(let until) = targets[index].state, until > soon else { continue }
            targets[index].state = .waiting(until: soon)
            targets[index].failures = 0
        }
    }

    /// Whether the trouble with a target is news: the same line is not logged at every retry, and
    /// strangers come and go.
    mutating func isNews(_ complaint: String?, about attempt: Attempt) -> Bool {
        if case .book(_, isKnown: false) = attempt.origin { return false }
        if complaints.count >= Self.complaintsMax { complaints = [:] }
        defer { complaints[attempt.address] = complaint }
        return complaints[attempt.address] != complaint
    }

    /// Quick at first, then 1 s · 2^k up to the limit.
    func delayMilliseconds(failures: Int, isReserved: Bool) -> Int64 {
        guard failures > 1 else { return limits.firstRetryMilliseconds }
        let doublings = min(failures - 2, 20)
        let most = isReserved ? limits.retryReservedMillisecondsMax : limits.retryMillisecondsMax
        return min(limits.retryMilliseconds << Int64(doublings), most)
    }
}

extension DialPlan.Origin {
    /// Of a call of the book.
    var endpoint: IPEndpoint? {
        if case .book(let endpoint, _) = self { endpoint } else { nil }
    }
}
