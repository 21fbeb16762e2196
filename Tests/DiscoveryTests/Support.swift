import Codec
import Cryptography

@testable import Discovery

let chain = Digest(.genesis, Array("chain of the tests".utf8))

func key(_ number: Int) -> SigningKey {
    SigningKey(seed: Digest(.genesis, encoding: UInt64(number)).bytes)
}

func place(_ bytes: UInt8..., port: UInt16 = 26_656) -> IPEndpoint {
    IPEndpoint(IPAddress(bytes), port: port)
}

/// An IPv6 address that begins with these groups of 16 bits and ends with a 1.
func ipv6(_ groups: UInt128...) -> IPAddress {
    IPAddress(bits: groups.reduce(0) { $0 << 16 | $1 } << (16 * (8 - groups.count)) | 1)
}

func record(
    _ number: Int, at endpoints: IPEndpoint..., sequence: UInt64 = 1, on signed: Digest = chain
) -> PeerRecord {
    let key = key(number)
    return PeerRecord(
        key: key.publicKey, sequence: sequence, endpoints: endpoints, chain: signed,
        sign: { key.sign($0) })
}

/// Peer `number`, in a network of its own.
func peer(_ number: Int) -> PeerRecord {
    record(number, at: place(30 + UInt8(number / 256), UInt8(number % 256), 0, 1))
}

/// Splitmix64.
struct Dice: RandomNumberGenerator {
    var state: UInt64 = 1

    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = (state ^ (state >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }
}

/// The book of node 0 with its clock.
struct Desk {
    static let own = place(9, 9, 9, 9)

    var book: PeerBook
    var now: UInt64 = 0
    var dice = Dice()

    init(rules: AddressRules = AddressRules(), connections: Int = 12, hasDatagrams: Bool = true) {
        var configuration = PeerBook.Configuration(
            key: key(0).publicKey, chain: chain, rules: rules)
        configuration.connections = connections
        book = PeerBook(configuration, at: 0)
        give(.listening([Self.own], hasDatagrams: hasDatagrams))
    }

    @discardableResult
    mutating func give(_ input: PeerBook.Input) -> [PeerBook.Effect] {
        var effects: [PeerBook.Effect] = []
        book.handle(input, at: now, using: &dice, into: &effects)
        return effects
    }

    @discardableResult
    mutating func wait(seconds: UInt64) -> [PeerBook.Effect] {
        (0..<4 * seconds).flatMap { _ in
            now += 250
            return give(.tick)
        }
    }

    /// Lets time pass in which these peers answer and take calls, and blocks come.
    @discardableResult
    mutating func live(seconds: UInt64, among peers: [PeerRecord]) -> [PeerBook.Effect] {
        var all: [PeerBook.Effect] = []
        for _ in 0..<4 * seconds {
            now += 250
            give(.progressed)
            for effect in give(.tick) {
                all.append(effect)
                switch effect {
                case .datagram(let bytes, let endpoint):
                    guard let peer = peers.first(where: { $0.endpoints[0] == endpoint }) else {
                        break
                    }
                    give(.datagram(answer(to: bytes, by: peer), from: endpoint))
                case .call(let endpoint, _):
                    let key = peers.first { $0.endpoints[0] == endpoint }?.key
                    give(
                        key.map { .connected($0, remote: endpoint, isOutbound: true) }
                            ?? .callEnded(endpoint, key: nil))
                default: break
                }
            }
        }
        return all
    }

    mutating func remember(_ records: [PeerRecord]) {
        var peers = ReachedPeers()
        for record in records {
            peers.insert(ReachedPeer(record, at: record.endpoints[0]), using: &dice)
        }
        give(.remembered(peers))
    }

    /// Makes the book ask a known address.
    mutating func question(to endpoint: IPEndpoint) -> [UInt8] {
        give(.known([PeerBook.Known(endpoint, isTrusted: true)]))
        defer { give(.known([])) }
        for _ in 0..<10_000 {
            now += 250
            for case .datagram(let bytes, endpoint) in give(.tick) { return bytes }
        }
        preconditionFailure("a known address is asked")
    }

    var reached: [PeerRecord] { book.reached.entries.map(\.record) }
}

func question(by sender: PeerRecord? = nil, byteCount: Int = PeerPacket.bytesMax) -> [UInt8] {
    PeerPacket.question(chain: chain, nonce: 7, sender: sender, byteCount: byteCount)
}

func answer(
    to question: [UInt8], by sender: PeerRecord?, telling records: [PeerRecord] = [],
    seen: IPEndpoint = place(8, 8, 1, 1)
) -> [UInt8] {
    let nonce = (try? PeerPacket(decoding: question).nonce) ?? 0
    return PeerPacket(
        chain: chain, nonce: nonce, sender: sender, body: .answer(seen: seen, records: records)
    ).encoded()
}

extension [PeerBook.Effect] {
    var datagrams: [(bytes: [UInt8], to: IPEndpoint)] {
        compactMap { if case .datagram(let bytes, let to) = $0 { (bytes, to) } else { nil } }
    }

    var calls: [IPEndpoint] { compactMap { if case .call(let to, _) = $0 { to } else { nil } } }

    var hangUps: [PublicKey] { compactMap { if case .hangUp(let key) = $0 { key } else { nil } } }

    var messages: [[UInt8]] {
        compactMap { if case .message(let bytes, _) = $0 { bytes } else { nil } }
    }

    /// The records in the answers.
    var told: [PeerRecord] {
        (datagrams.map(\.bytes) + messages).flatMap { bytes -> [PeerRecord] in
            guard case .answer(_, let records)? = try? PeerPacket(decoding: bytes).body else {
                return []
            }
            return records
        }
    }
}
