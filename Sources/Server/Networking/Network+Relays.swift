import Discovery
import Logging
import NIOCore
import NIOSOCKS
import Sockets

// Connections through TCP relays that hide this node's address.
extension Network {
    /// Spreads peers over the relays, and moves to the next relay with each retry.
    func relay(for attempt: DialPlan.Attempt) -> IPEndpoint? {
        let relays = configuration.relays
        guard !relays.isEmpty else { return nil }
        return relays[(attempt.address.hashValue & 0xFFFF + attempt.turn) % relays.count]
    }

    /// Asks the relay for the attempt's destination.
    func tunnel(for attempt: DialPlan.Attempt) throws(PeerFault) -> SOCKSClientHandler {
        let target = attempt.address
        guard let port = UInt16(exactly: target.port), target.host.utf8.count <= UInt8.max else {
            throw .refusedAddress
        }
        guard let address = IPAddress(text: target.host) else {
            // The relay resolves names, because a DNS query could reveal this node.
            return SOCKSClientHandler(targetAddress: .domain(target.host, port: target.port))
        }
        if attempt.origin == .validator,
            configuration.discovery?.allows(address, of: target) == false
        {
            complain("its address is not in p2p.privateNetworks", about: attempt, level: .warning)
            throw .refusedAddress
        }
        return SOCKSClientHandler(
            targetAddress: .address(IPEndpoint(address, port: port).socketAddress()))
    }

    /// Warns if the error is a relay's refusal rather than an unreachable peer.
    ///
    /// - Returns: whether it was.
    func reportRelayFailure(_ error: any Error, in attempt: DialPlan.Attempt) -> Bool {
        let reason: String
        if let failure = error as? SOCKSError.ConnectionFailed {
            let unreachable: [SOCKSServerReply] = [
                .networkUnreachable, .hostUnreachable, .refused, .ttlExpired,
            ]
            guard !unreachable.contains(failure.reply) else { return false }
            let meaning = failure.reply == .notAllowed ? ", not allowed by its rules" : ""
            reason = "the relay refused the request (SOCKS5 reply \(failure.reply.value)\(meaning))"
        } else if error is SOCKSError.InvalidAuthenticationSelection {
            reason = "the relay refused this node, or requires authentication"
        } else if error is SOCKSError.InvalidProtocolVersion {
            reason = "the relay is not a SOCKS5 server"
        } else {
            return false
        }
        complain(reason, about: attempt, level: .warning)
        return true
    }

    /// A handshake with a port scanner would tie this node's key to its address.
    func bypassesRelays(_ remote: SocketAddress?) -> Bool {
        !configuration.relays.isEmpty && hostKey(of: remote) != nil
            && IPAddress(remote).map { AddressScope(of: $0) } == .global
    }

    /// Nil where per-host limits do not apply. All peers share a relay's address.
    func hostKey(of remote: SocketAddress?) -> HostKey? {
        configuration.relays.contains { $0.address == IPAddress(remote) } ? nil : HostKey(remote)
    }
}
