import Codec
import Cryptography

@testable import Discovery

/// Valid packets of peer discovery, and a book that takes whatever decodes.
enum PeerSeeds {
    /// Draws the nonce that the seeds have, so that their answers count.
    private struct Constant: RandomNumberGenerator {
        func next() -> UInt64 { 7 }
    }

    private static let there = IPEndpoint(IPAddress([5, 6, 7, 8]), port: 26_656)

    static let record: PeerRecord = {
        let key = SigningKey(seed: Array(repeating: 1, count: 32))
        let six = IPEndpoint(IPAddress(bits: 0x2A00 << 112 | 1), port: 26_656)
        return PeerRecord(
            key: key.publicKey, sequence: 1, endpoints: [there, six], chain: .zero,
            sign: { key.sign($0) })
    }()

    static let reached: ReachedPeers = {
        var (peers, chance) = (ReachedPeers(), Constant())
        peers.insert(ReachedPeer(record, at: there), using: &chance)
        return peers
    }()

    static let packets = [.question(zeros: 200), .answer(seen: there, records: [record])].map {
        PeerPacket(chain: .zero, nonce: 7, sender: record, body: $0)
    }

    static func remember(_ peers: ReachedPeers) throws(FuzzFailure) {
        for case .call(let endpoint, _) in effects(of: .remembered(peers)) {
            try require(AddressRules().allows(endpoint), "a file leads to a private address")
        }
    }

    static func receive(_ packet: PeerPacket) throws(FuzzFailure) {
        let bytes = packet.encoded()
        _ = effects(of: .message(bytes, from: record.key))
        let asker = IPEndpoint(there.address, port: 30_000)
        _ = effects(of: .datagram(bytes, from: there))
        for case .datagram(let answer, asker) in effects(of: .datagram(bytes, from: asker))
        where answer.first == 2 {
            try require(answer.count <= bytes.count, "an answer is longer than its question")
        }
    }

    /// Of an input and the tick after it, in a book that has just asked `there` in both ways.
    private static func effects(of input: PeerBook.Input) -> [PeerBook.Effect] {
        let own = PublicKey(words: Digest.zero.words)
        var book = PeerBook(.init(key: own, chain: .zero, rules: AddressRules()), at: 0)
        var (effects, chance) = ([PeerBook.Effect](), Constant())
        let before: [PeerBook.Input] = [
            .listening([there], hasDatagrams: true), .remembered(reached),
            .connected(record.key, remote: there, isOutbound: true), .tick,
        ]
        for input in before { book.handle(input, at: 0, using: &chance, into: &effects) }
        effects = []
        for input in [input, .tick] { book.handle(input, at: 500, using: &chance, into: &effects) }
        return effects
    }
}
