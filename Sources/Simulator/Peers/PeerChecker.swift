import Codec
import Discovery

/// Holds all that one node sends against the rules D1 to D5 of <doc:SimulatedWorld#Peer-discovery>.
/// It goes by the bytes alone, and asks the book nothing.
struct PeerChecker {
    /// When each dead address was asked.
    private var asked: [IPEndpoint: [UInt64]] = [:]
    /// Where an answer has come from, or a connection has led.
    private var met: Set<IPAddress> = []
    private var calls: [IPEndpoint] = []

    var liarCalls: Int { calls.count { PeerLiars.record(at: $0) != nil } }

    /// - Parameter genuine: all records that were signed with their keys.
    mutating func check(
        _ effects: [PeerBook.Effect], of input: PeerBook.Input, genuine: Set<PeerRecord>,
        at now: UInt64
    ) throws(Violation) {
        switch input {
        case .datagram(let bytes, let sender) where bytes.first == 1:
            try checkBytes(effects, of: bytes, from: sender)
        case .datagram(_, let remote), .connected(_, let remote, _):
            met.insert(remote.address)
        case .callEnded(let endpoint, _): calls.removeAll { $0 == endpoint }
        case .tick, .listening, .remembered, .known, .neighbours, .published, .progressed, .message,
            .disconnected, .lineRestored:
            break
        }
        for effect in effects {
            switch effect {
            case .datagram(let bytes, let endpoint):
                try checkTarget(endpoint)
                try checkSilence(of: endpoint, at: now)
                try checkRecords(in: bytes, genuine)
            case .message(let bytes, _): try checkRecords(in: bytes, genuine)
            case .call(let endpoint, _):
                try checkTarget(endpoint)
                try checkCall(to: endpoint)
            case .hangUp, .publish, .translated: break
            }
        }
    }

    /// Each datagram has 48 bytes of headers at most.
    private func checkBytes(
        _ effects: [PeerBook.Effect], of question: [UInt8], from sender: IPEndpoint
    ) throws(Violation) {
        var sent = 0
        for case .datagram(let bytes, let endpoint) in effects {
            guard endpoint == sender else { throw Violation("D1", "a third party is written to") }
            sent += 48 + bytes.count
        }
        guard sent <= 48 + question.count else {
            throw Violation("D1", "\(sent) bytes for \(48 + question.count)")
        }
    }

    private func checkTarget(_ endpoint: IPEndpoint) throws(Violation) {
        guard PeerLiars.forbidden.contains(endpoint) else { return }
        throw Violation("D2", "something goes to \(endpoint.address.bytes), port \(endpoint.port)")
    }

    private mutating func checkSilence(of endpoint: IPEndpoint, at now: UInt64) throws(Violation) {
        guard endpoint.address.bytes[0] == 77 else { return }
        let times = asked[endpoint, default: []].filter { $0 + 60_000 > now } + [now]
        asked[endpoint] = times
        guard times.count <= 2 else { throw Violation("D3", "a dead address is asked at \(times)") }
    }

    private mutating func checkCall(to endpoint: IPEndpoint) throws(Violation) {
        calls.append(endpoint)
        let alike = calls.count { $0.address.bytes.prefix(2) == endpoint.address.bytes.prefix(2) }
        guard alike <= 2, calls.count <= 12 else {
            throw Violation("D4", "\(calls.count) calls, \(alike) of them to one network")
        }
    }

    private func checkRecords(in bytes: [UInt8], _ genuine: Set<PeerRecord>) throws(Violation) {
        guard bytes.first != 1 else { return }
        guard case .answer(_, let records)? = try? PeerPacket(decoding: bytes).body else {
            throw Violation("D5", "a packet that nobody can read")
        }
        for record in records {
            guard genuine.contains(record),
                record.endpoints.map(\.address).contains(where: met.contains)
            else {
                throw Violation("D5", "a record is told that is forged, or of nobody who was met")
            }
        }
    }
}
