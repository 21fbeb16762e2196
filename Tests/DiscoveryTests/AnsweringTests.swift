import Codec
import Cryptography
import Testing

@testable import Discovery

@Suite struct AnsweringTests {
    private var desk = Desk()

    init() {
        desk.give(.published(record(0, at: Desk.own)))
        desk.remember((1...20).map(peer))
    }

    @Test mutating func `an answer tells eight peers and where the question came from`() throws {
        let effects = desk.give(.datagram(question(), from: place(5, 5, 5, 5)))
        let packet = try PeerPacket(decoding: try #require(effects.datagrams.first).bytes)
        #expect(effects.count == 1 && packet.nonce == 7 && packet.sender?.key == key(0).publicKey)
        #expect(packet.body == .answer(seen: place(5, 5, 5, 5), records: effects.told))
        #expect(Set(effects.told).count == 8)
    }

    @Test(arguments: [18, 137, 138, 249, 250, 300, 1_231, 1_232])
    mutating func `D1 what a question causes has no more bytes than it, with headers`(count: Int) {
        let sender = count < 130 ? nil : peer(99)
        let sent = desk.give(
            .datagram(question(by: sender, byteCount: count), from: peer(99).endpoints[0])
        ).datagrams
        #expect(sent.reduce(0) { $0 + 48 + $1.bytes.count } <= 48 + count)
        #expect(sent.count == (count < 138 ? 0 : count < 1_232 ? 1 : 2))
    }

    @Test mutating func `a newcomer is asked back, one a second, and told to others then`() throws {
        let (first, second) = (peer(98), peer(99))
        let sent = desk.give(.datagram(question(by: first), from: first.endpoints[0])).datagrams
        #expect(desk.give(.datagram(question(by: second), from: second.endpoints[0])).count == 1)
        #expect(!desk.reached.contains(first))
        let back = try #require(sent.last).bytes
        desk.give(.datagram(answer(to: back, by: first), from: first.endpoints[0]))
        #expect(back.count == 300 && desk.reached.contains(first))
    }

    @Test mutating func `a flood from one address takes nothing from the answers to others`() {
        let bytes = question(byteCount: 140)
        let answered = (0..<100_000).count { _ in
            !desk.give(.datagram(bytes, from: place(6, 6, 6, 6))).isEmpty
        }
        #expect(answered == 16 && desk.book.heardCount == 0)
        #expect(desk.give(.datagram(bytes, from: place(6, 6, 6, 7))).count == 1)
        desk.now += 1_000
        #expect(desk.give(.datagram(bytes, from: place(6, 6, 6, 6))).count == 1)
    }

    @Test mutating func `a subnet gets 64 answers a second, and all together 400`() {
        func answered(_ senders: [IPEndpoint]) -> Int {
            senders.count { !desk.give(.datagram(question(byteCount: 140), from: $0)).isEmpty }
        }
        #expect(answered((0...255).map { place(6, 6, 6, $0) }) == 64)
        #expect(answered((0...255).flatMap { [place(6, 7, $0, 1), place(6, 8, $0, 1)] }) == 336)
    }

    @Test mutating func `another chain, a private address and a low port get no answer`() {
        let other = PeerPacket.question(chain: .zero, nonce: 1, sender: nil, byteCount: 1_232)
        #expect(desk.give(.datagram(other, from: place(5, 5, 5, 5))).isEmpty)
        #expect(desk.give(.datagram(question(), from: place(10, 0, 0, 1))).isEmpty)
        #expect(desk.give(.datagram(question(), from: place(5, 5, 5, 5, port: 53))).isEmpty)
    }

    @Test func `a stranger far away is told no peer of a private network`() {
        var desk = Desk(rules: AddressRules(privateNetworks: IPRange.loopbackAndPrivate))
        let peers = [
            peer(1), record(2, at: place(10, 0, 0, 2)), record(3, at: place(127, 0, 0, 1)),
        ]
        desk.remember(peers)
        let askers = [place(5, 5, 5, 5), place(10, 1, 0, 1), place(127, 0, 0, 2)]
        for (index, asker) in askers.enumerated() {
            #expect(Set(desk.give(.datagram(question(), from: asker)).told) == Set(peers[...index]))
        }
    }

    @Test mutating func `a question on a connection is answered without zeros`() {
        let key = peer(50).key
        let asked = desk.give(.connected(key, remote: place(10, 0, 0, 1), isOutbound: false))
        #expect(asked.messages.map(\.count) == [130])
        #expect(desk.give(.message(question(byteCount: 0), from: key)).told.count == 8)
    }
}
