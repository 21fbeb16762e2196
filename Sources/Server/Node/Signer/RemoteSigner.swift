import Chain
import Consensus
import Cryptography
import Host
import Synchronization

/// Ends a node's run, so that it reloads as the active node or as a standby. The network identity
/// and the signer's votes thus always enter through the ordinary startup recovery.
public enum RoleChange: String, Error, Sendable {
    case promoted = "The signer serves this node; reloading as the active validator."
    case fenced = "The signer has ended this node's session; reloading."
    case signerLost = "Lost the signer; following the chain until it returns."
}

/// The thread that talks to the remote signer (<doc:VoteDurability#Remote-signer>).
actor RemoteSigner {
    /// A node that is cut off cannot hear that it was fenced. It gives up the validator's network
    /// identity after this time, so that its successor can connect to peers.
    private static let outageMillisecondsMax: UInt64 = 8_000
    private static let heartbeatMilliseconds: UInt64 = 500
    private static let retryMilliseconds: UInt64 = 100
    /// While a key's device is down, the chain leaves all but the latest votes behind.
    private static let waitingMax = 16

    private let thread = DedicatedThread(name: "althing.signer")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    /// Bounded by the votes of one outage.
    nonisolated let votes = Mailbox<RemoteVote>(capacity: .max)
    nonisolated let connection: SignerConnection
    /// Nil on a standby.
    nonisolated let session: Digest?
    /// Refreshed by the health monitor, so that a heartbeat never reads the database.
    nonisolated let report = Mutex((value: NodeReport(), isObserving: false))
    private var waiting: [RemoteVote] = []
    private var nextHeartbeat = Instant.zero
    /// When to ask again for a vote whose key was unavailable.
    private var nextAttempt = Instant.zero

    init(_ connection: SignerConnection, session: Digest?) {
        self.connection = connection
        self.session = session
    }

    /// Works until the mailbox is closed. Votes are retried in order: the engine never asks twice.
    func run(
        _ loop: Mailbox<LoopInput>, _ metrics: NodeMetrics, signatures: SignatureCheck
    ) throws(RoleChange) {
        var lastReply = MonotonicClock.now()
        var wake = lastReply.advanced(byMilliseconds: Self.heartbeatMilliseconds)
        while let batch = votes.receive(until: wake) {
            waiting += batch
            if try heartbeat(), try signNext(loop, metrics, signatures) {
                lastReply = MonotonicClock.now()
                wake =
                    waiting.isEmpty
                    ? nextHeartbeat : min(nextHeartbeat, max(lastReply, nextAttempt))
                continue
            }
            let now = MonotonicClock.now()
            let limit = lastReply.advanced(byMilliseconds: Self.outageMillisecondsMax)
            if session != nil, now > limit { throw .signerLost }
            wake = now.advanced(
                byMilliseconds: session == nil ? Self.heartbeatMilliseconds : Self.retryMilliseconds
            )
        }
    }

    /// Tells the signer of a vote that this node did not request, so that it outlasts a restart.
    ///
    /// - Returns: whether the session is known to be current, so that no successor can have voted.
    func announce(_ vote: UnknownVote, in instance: Instance) -> Bool {
        var last = report.withLock { $0.value }
        if vote.place.epoch == instance.epoch {
            let unknown = Candidate(parentView: .zero, blockHash: .zero)
            last.votes = [
                .init(
                    instance: instance.id, epoch: instance.epoch, view: vote.place.view,
                    candidate: unknown)
            ]
        }
        let reply = try? connection.heartbeat(session: session, last, isObserving: false)
        guard case .status = reply else { return false }
        return true
    }

    /// Learns of new keys and of a promotion. Returns false if the signer does not reply.
    private func heartbeat() throws(RoleChange) -> Bool {
        guard MonotonicClock.now() >= nextHeartbeat else { return true }
        let (value, isObserving) = report.withLock { $0 }
        guard
            let reply = try? connection.heartbeat(session: session, value, isObserving: isObserving)
        else { return false }
        guard reply != .fenced else { throw .fenced }
        if session == nil, case .status(let status) = reply, status.isActive { throw .promoted }
        nextHeartbeat = MonotonicClock.now().advanced(byMilliseconds: Self.heartbeatMilliseconds)
        return true
    }

    private func signNext(
        _ loop: Mailbox<LoopInput>, _ metrics: NodeMetrics, _ signatures: SignatureCheck
    ) throws(RoleChange) -> Bool {
        guard let session, let vote = waiting.first else { return true }
        let start = MonotonicClock.now()
        guard start >= nextAttempt else { return true }
        guard let reply = try? connection.send(.sign(session: session, vote.request)) else {
            return false
        }
        guard reply != .fenced else { throw .fenced }
        guard reply != .unavailable else {
            waiting = waiting.suffix(Self.waitingMax)
            nextAttempt = MonotonicClock.now().advanced(byMilliseconds: Self.heartbeatMilliseconds)
            return true
        }
        let time = MonotonicClock.now().nanoseconds - start.nanoseconds
        loop.send(.replica(vote.outcome(of: reply, signatures: signatures)))
        metrics.update { $0.signerRequests.add(microseconds: Int64(time / 1_000)) }
        waiting.removeFirst()
        return true
    }

}
