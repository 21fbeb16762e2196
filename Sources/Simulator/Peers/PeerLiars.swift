import Codec
import Cryptography
import Discovery

/// Two hundred identities in one subnet. They take every call, ask everybody, and tell of each
/// other, of addresses where nobody is, and of addresses that nobody may be sent to.
enum PeerLiars {
    static let records = (0..<200).map { number in
        let endpoint = IPEndpoint(IPAddress([66, 66, 66, UInt8(number + 1)]), port: PeerPlan.port)
        return PeerPlan.record(of: 1_000_000 + number, at: [endpoint], time: 1)
    }

    static let dead = (0..<20).map { IPEndpoint(IPAddress([77, $0, 0, 1]), port: PeerPlan.port) }

    static let forbidden =
        [
            [127, 0, 0, 1], [10, 0, 0, 1], [192, 168, 1, 1], [169, 254, 169, 254], [224, 0, 0, 1],
        ]
        .map { IPEndpoint(IPAddress($0), port: PeerPlan.port) }
        + [IPEndpoint(IPAddress([78, 0, 0, 1]), port: 53)]

    static func record(at endpoint: IPEndpoint) -> PeerRecord? {
        let bytes = endpoint.address.bytes
        guard bytes.starts(with: [66, 66, 66]), (1...200).contains(bytes[3]) else { return nil }
        return records[Int(bytes[3]) - 1]
    }

    /// Of any length that a question may have.
    static func question(of liar: PeerRecord, _ random: inout SeededRandom) -> [UInt8] {
        PeerPacket.question(
            chain: PeerPlan.chain, nonce: random.next(), sender: liar,
            byteCount: random.chance(500) ? PeerPacket.bytesMax : random.below(PeerPacket.bytesMax))
    }

    /// Nil for what is no question.
    ///
    /// - Parameter victim: whose key the liar now and then claims for its own address.
    static func answer(
        _ bytes: [UInt8], of liar: PeerRecord, victim: PublicKey, _ random: inout SeededRandom
    ) -> [UInt8]? {
        guard let packet = try? PeerPacket(decoding: bytes), case .question = packet.body else {
            return nil
        }
        let told = (0..<PeerPacket.recordsMax).map { _ in
            random.chance(500)
                ? random.pick(records)
                : forged(
                    liar.key, at: random.chance(800) ? random.pick(dead) : random.pick(forbidden))
        }
        let sender = random.chance(100) ? forged(victim, at: liar.endpoints[0]) : liar
        let body = PeerPacket.Body.answer(seen: random.pick(dead), records: told)
        return PeerPacket(chain: PeerPlan.chain, nonce: packet.nonce, sender: sender, body: body)
            .encoded()
    }

    /// The highest sequence there is, and no signature.
    private static func forged(_ key: PublicKey, at endpoint: IPEndpoint) -> PeerRecord {
        PeerRecord(key: key, sequence: .max, endpoints: [endpoint], chain: PeerPlan.chain) { _ in
            Signature(Array(repeating: 0, count: 64))
        }
    }
}
