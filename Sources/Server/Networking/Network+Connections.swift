import Cryptography
import Discovery
import Logging
import NIOCore
import Sockets
import Synchronization

// What the handlers of connections ask of the network: the table, and what is known of peers.
extension Network {
    func makeInbox() -> Inbox {
        Inbox(channels: limits.channels, total: inboxTotal)
    }

    func makeHandshake(role: HandshakeState.Role) -> SecureHandshake {
        var status = state.withLock { $0.status }
        status.timestampMilliseconds = WallClock.milliseconds()
        return SecureHandshake(
            role: role, identity: identity, status: status,
            ephemeral: NoiseKey(AgreementKey.random()))
    }

    /// Decides about a peer that has proven its key, and closes the connection that it replaces.
    func claim(
        _ peer: PeerID, connection: ConnectionID, attempt: DialPlan.Attempt?,
        identity: IdentityPayload, remote: SocketAddress?
    ) -> PeerTable.Verdict {
        let now = NIODeadline.now()
        let host = hostKey(of: remote)
        let (verdict, other) = state.withLock { state in
            if let attempt { state.dialing.identified(attempt, as: peer) }
            // No answer would have come.
            guard state.links[peer]?.isCut != true else {
                return (PeerTable.Verdict.refused(.handshakeTimeout), PeerConnection?.none)
            }
            let verdict = state.table.claim(
                peer, connection: connection, isOutbound: attempt != nil, from: host, at: now)
            switch verdict {
            case .admitted: return (verdict, PeerConnection?.none)
            case .waits(let closing): return (verdict, state.connections[closing])
            case .refused:
                return (verdict, state.table.connection(of: peer).flatMap { state.connections[$0] })
            }
        }
        switch verdict {
        case .admitted: warnOfClock(identity, peer: peer)
        case .waits: other?.signal(.close(sayGoodbye: false))
        case .refused: other?.signal(.nudge)
        }
        return verdict
    }

    private func warnOfClock(_ identity: IdentityPayload, peer: PeerID) {
        let difference = WallClock.lead(over: identity.timestampMilliseconds).magnitude
        guard difference > 10_000 else { return }
        logger.warning(
            "Clock skew: a peer's clock or this node's clock is wrong.",
            metadata: ["peer": "\(peer.short)", "milliseconds": "\(difference)"])
    }

    func handshakeFinished(_ connection: ConnectionID) {
        state.withLock { $0.table.finishHandshake(connection) }
    }

    /// From here on messages go over this connection.
    func activate(_ peer: PeerInfo, connection: PeerConnection) {
        state.withLock { state in
            precondition(state.active[peer.id] == nil, "one connection of a peer is active")
            state.active[peer.id] = connection
            state.peers[peer.id] = peer
        }
        logger.debug("Peer connected.", metadata: ["peer": "\(peer.id.short)"])
        guard let remote = IPEndpoint(connection.channel.remoteAddress) else { return }
        tell(.connected(peer.id.publicKey, remote: remote, isOutbound: peer.isOutbound))
    }

    func deactivate(_ peer: PeerID, connection: ConnectionID) {
        state.withLock { state in
            precondition(
                state.active[peer]?.id == connection, "a connection that was active ends once")
            state.active[peer] = nil
            state.peers[peer] = nil
        }
        logger.debug("Peer disconnected.", metadata: ["peer": "\(peer.short)"])
        tell(.disconnected(peer.publicKey))
    }

    /// Takes back all that a connection held, and lets its successor speak.
    func connectionEnded(
        _ id: ConnectionID, peer: PeerID?, attempt: DialPlan.Attempt?,
        outcome: DialPlan.Outcome, fault: PeerFault?, wasHandshake: Bool
    ) {
        let now = NIODeadline.now()
        let successor: PeerConnection? = state.withLock { state in
            state.connections[id] = nil
            var successor: PeerConnection?
            if let peer {
                if let next = state.table.release(peer, connection: id) {
                    successor = state.connections[next]
                } else if state.table.connection(of: peer) == nil {
                    state.dialing.hurry(peer, at: now)
                }
            }
            return successor
        }
        if let attempt { dialEnded(attempt, outcome) }
        successor?.signal(.activate)
        if wasHandshake, fault == nil, outcome == .failed {
            handshakeClosed(attempt)
        }
    }

    private func handshakeClosed(_ attempt: DialPlan.Attempt?) {
        guard let attempt else {
            logger.debug("A peer closed the connection during the handshake.")
            return
        }
        let subject = configuration.relays.isEmpty ? "it" : "it or the relay"
        complain("\(subject) is unreachable or closed the handshake", about: attempt, level: .info)
    }

    // MARK: Faults

    /// Counts and logs what a peer did, and changes its score.
    func noteFault(
        _ fault: PeerFault, peer: PeerID?, attempt: DialPlan.Attempt?, remote: SocketAddress?
    ) {
        switch fault {
        // The finder tells the operator of an address that is refused.
        case .duplicate, .refusedAddress: return
        case .ownKey, .handshakeMismatch, .handshakeTimeout, .pushedOut, .identityMalformed,
            .identityForged, .unexpectedPeer, .banned, .noFreeSlot:
            counters.faults.add(1, ordering: .relaxed)
            if let attempt {
                complain(Self.explain(fault), about: attempt, level: .warning)
            } else {
                logger.info(
                    "Rejected an inbound connection: \(Self.explain(fault)).",
                    metadata: ["remote": "\(Self.describe(remote))"])
            }
        case .frameLength, .frameForged, .fragmentMalformed, .messageOversized, .reassemblyFull,
            .reassemblyTimeout, .internalMalformed, .rekeyTooOften, .nonceExhausted, .silent,
            .notReading, .rateExceeded:
            counters.faults.add(1, ordering: .relaxed)
            if let peer, let conduct = fault.conduct, fault != .rateExceeded {
                _ = mustLeave(peer, after: conduct)
            }
            logger.warning(
                "Connection closed: \(Self.explain(fault)).",
                metadata: ["peer": "\(peer?.short ?? "none")"])
        }
    }

    /// Changes the score of a peer; true when it must go.
    func mustLeave(_ peer: PeerID, after conduct: PeerConduct) -> Bool {
        state.withLock { $0.table.note(conduct, by: peer, at: .now()) }
    }

    /// Logs the trouble with a configured peer once, until it is another one.
    func complain(_ reason: String, about attempt: DialPlan.Attempt, level: Logger.Level) {
        guard state.withLock({ $0.dialing.isNews(reason, about: attempt) }) else { return }
        var metadata: Logger.Metadata = ["address": "\(attempt.address)"]
        if let endpoint = relay(for: attempt) {
            metadata["relay"] = "\(Self.describe(endpoint.socketAddress()))"
        }
        logger.log(level: level, "Cannot connect to a peer: \(reason).", metadata: metadata)
    }

    private static func explain(_ fault: PeerFault) -> String {
        switch fault {
        case .handshakeMismatch:
            "the peer has a different genesis or network protocol version"
        case .refusedAddress: "the peer has a private address"
        case .handshakeTimeout: "the handshake timed out"
        case .pushedOut: "too many handshakes are in progress"
        case .identityMalformed: "malformed peer identity"
        case .identityForged: "the peer failed to prove its key"
        case .ownKey: "the peer is this node itself"
        case .unexpectedPeer(let expected, let found):
            "the peer's key is \(found.short), not \(expected.short)"
        case .banned: "the peer is temporarily banned"
        case .duplicate: "duplicate connection"
        case .noFreeSlot: "no slot is free"
        case .frameLength(let length): "invalid frame length \(length)"
        case .frameForged: "a frame failed authentication"
        case .fragmentMalformed(let reason): "invalid fragment (\(reason))"
        case .messageOversized(let channel, let bytes):
            "oversized message of \(bytes) bytes on channel \(channel)"
        case .reassemblyFull: "too many incomplete messages"
        case .reassemblyTimeout: "an incomplete message timed out"
        case .internalMalformed: "invalid transport frame"
        case .rekeyTooOften: "rekeying too often"
        case .nonceExhausted: "the session key is exhausted"
        case .silent: "idle timeout"
        case .notReading: "the peer is not reading"
        case .rateExceeded: "too many messages"
        }
    }

    /// The system's words for an address: digits, dots and colons, and no byte that a peer chose.
    static func describe(_ address: SocketAddress?) -> String {
        guard let address, let ip = address.ipAddress else { return "unknown" }
        return PeerAddress(host: ip, port: address.port ?? 0).description
    }
}
