import Codec
import Cryptography
import Testing

@testable import Discovery

@Suite struct AskingTests {
    private var desk = Desk()
    private let first = peer(1)
    private var there: IPEndpoint { first.endpoints[0] }

    /// Peer 1 is asked and tells these records.
    private mutating func hear(_ records: [PeerRecord]) {
        let asked = desk.question(to: there)
        desk.give(.datagram(answer(to: asked, by: first, telling: records), from: there))
    }

    @Test mutating func `who answers is reached, and whom it names is only heard`() {
        hear([peer(2), peer(3), record(0, at: place(5, 5, 5, 5))])
        #expect(desk.reached == [first] && desk.book.heardCount == 2)
        #expect(desk.give(.datagram(question(), from: place(5, 5, 5, 5))).told == [first])
    }

    @Test mutating func `an answer counts from the address asked, with its nonce, in time`() {
        let asked = desk.question(to: there)
        desk.give(.datagram(answer(to: asked, by: peer(2)), from: peer(2).endpoints[0]))
        desk.give(.datagram(answer(to: question(), by: first), from: there))
        var late = desk
        late.now += 2_001
        late.give(.datagram(answer(to: asked, by: first), from: there))
        #expect(desk.reached.isEmpty && late.reached.isEmpty)
        desk.now += 2_000
        desk.give(.datagram(answer(to: asked, by: first), from: there))
        #expect(desk.reached == [first])
    }

    @Test(arguments: [peer(2), record(1, at: peer(1).endpoints[0], on: .zero)])
    mutating func `a record of another address or chain reaches nobody`(sender: PeerRecord) {
        desk.give(.datagram(answer(to: desk.question(to: there), by: sender), from: there))
        #expect(desk.reached.isEmpty)
    }

    @Test mutating func `the newer record of a key replaces the older one, and not the reverse`() {
        let moved = record(1, at: place(5, 5, 5, 5), sequence: 2)
        for peer in [first, moved, first] { desk.remember([peer]) }
        #expect(desk.reached == [moved])
    }

    @Test mutating func `D2 nothing goes to a private address that a peer or the chain names`() {
        let places = [place(10, 0, 0, 1), place(127, 0, 0, 1), place(5, 5, 5, 5, port: 123)]
        hear(places.enumerated().map { record(10 + $0, at: $1) })
        desk.give(.known(places.prefix(2).map { PeerBook.Known($0, isTrusted: false) }))
        let effects = desk.live(seconds: 120, among: [first])
        #expect(Set(effects.datagrams.map(\.to) + effects.calls) == [there])
    }

    @Test mutating func `D3 a silent address is asked twice a minute, however often it is named`() {
        var count = 0
        for round in 0..<11 {
            desk.give(
                .datagram(question(by: record(10 + round, at: place(7, 7, 7, 7))), from: there))
            count += desk.wait(seconds: 5).datagrams.count
        }
        #expect(count == 2 && desk.book.heardCount == 0)
    }

    @Test mutating func `a reached peer is forgotten after three questions without answer`() {
        var desk = Desk()
        desk.give(.neighbours(validators: [], kept: [first.key]))
        desk.remember([first])
        #expect(desk.wait(seconds: 60).datagrams.count == 3 && desk.reached.isEmpty)
    }

    /// It calls from a port of its system's choice, and asks.
    private mutating func takeCall(of record: PeerRecord, from address: IPAddress) {
        desk.give(
            .connected(record.key, remote: IPEndpoint(address, port: 40_000), isOutbound: false))
        desk.give(.message(question(by: record, byteCount: 0), from: record.key))
    }

    @Test mutating func `a caller without datagrams is told to others while it stays`() {
        let deaf = peer(2)
        hear([])
        takeCall(of: deaf, from: deaf.endpoints[0].address)
        desk.live(seconds: 120, among: [first])
        #expect(desk.give(.datagram(question(), from: place(8, 8, 8, 8))).told.contains(deaf))
        desk.give(.disconnected(deaf.key))
        desk.live(seconds: 300, among: [first])
        #expect(desk.reached == [first])
    }

    @Test mutating func `a caller is not believed about another address, or another's port`() {
        hear([])
        takeCall(of: peer(2), from: place(8, 8, 8, 8).address)
        takeCall(of: record(3, at: there), from: there.address)
        #expect(desk.reached == [first])
    }

    @Test mutating func `a network holds four heard places, and names no more than 64`() {
        let flood = { (desk: inout Desk, records: [PeerRecord]) in
            for record in records {
                desk.now += 100
                desk.give(.datagram(question(by: record, byteCount: 0), from: place(6, 6, 6, 6)))
            }
        }
        flood(&desk, (1...50).map { record(Int($0), at: place(7, 7, $0, 1)) })
        #expect(desk.book.heardCount == 4)
        flood(&desk, (1...200).map(peer))
        #expect(desk.book.heardCount == 64)
    }

    @Test mutating func `questions from a thousand networks push out nobody whom an answer named`()
    {
        hear((2...9).map(peer))
        for asker in (100..<1_200).map(peer) {
            desk.now += 3
            desk.give(.datagram(question(by: asker, byteCount: 0), from: asker.endpoints[0]))
        }
        #expect(desk.book.heardCount == 8 + 64)
    }

    @Test func `the lists stay within their limits`() {
        var (heard, reached, dice) = (HeardPeers(), ReachedPeers(), Dice())
        for number in 1...1_100 {
            let record = peer(number)
            let group = AddressGroup(of: record.endpoints[0])
            let entry = HeardPeers.Entry(
                key: record.key, endpoint: record.endpoints[0], group: group, source: group)
            heard.insert(entry, using: &dice)
            reached.insert(ReachedPeer(record, at: record.endpoints[0]), using: &dice)
        }
        #expect(heard.entries.count == 1_024 && reached.entries.count == 256)
        #expect((try? ReachedPeers(decoding: reached.encoded())) == reached)
    }

    @Test mutating func `questions are frequent for 15 seconds, and then ever rarer`() {
        let peers = (1...5).map(peer)
        desk.remember(peers)
        let counts = [15, 60, 300, 100].map { desk.live(seconds: $0, among: peers).datagrams.count }
        #expect(counts[0] == 59 && (15...20).contains(counts[1]) && counts[3] == 10)
    }

    @Test mutating func `a node that wants connections asks a new network in each of its turns`() {
        let (old, new) = ((1...5).map(peer), (6...9).map(peer))
        desk.remember(old)
        desk.live(seconds: 600, among: old)
        for record in new { desk.give(.datagram(question(by: record, byteCount: 0), from: there)) }
        let turn = desk.wait(seconds: 10).datagrams.map(\.to)
        #expect(turn.count == 2 && new.contains { $0.endpoints[0] == turn.last })
    }

    @Test mutating func `a node with its connections and a reserve asks once a minute`() {
        let peers = (1...64).map(peer)
        desk.remember(peers)
        desk.live(seconds: 10, among: peers)
        #expect(desk.live(seconds: 600, among: peers).datagrams.count == 10)
    }

    @Test mutating func `a validator among thirteen asks and calls nobody`() {
        let others = (1...12).map(peer)
        desk.remember([peer(20)])
        let keys = Set(others.map(\.key))
        desk.give(.neighbours(validators: keys.union([key(0).publicKey]), kept: keys))
        for peer in others {
            desk.give(.connected(peer.key, remote: peer.endpoints[0], isOutbound: false))
        }
        #expect(desk.wait(seconds: 200).isEmpty)
    }

    @Test mutating func `a node publishes an address that others see if it is its own`() {
        func effects(seen: IPEndpoint) -> [PeerBook.Effect] {
            desk.give(
                .datagram(answer(to: desk.question(to: there), by: nil, seen: seen), from: there))
        }
        #expect(effects(seen: place(8, 8, 1, 1)) == [.translated(IPAddress([8, 8, 1, 1]))])
        #expect(effects(seen: place(8, 8, 1, 2)).isEmpty)
        #expect(effects(seen: place(9, 9, 9, 9, port: 40_000)) == [.publish([Desk.own])])
        #expect(effects(seen: Desk.own).isEmpty)
    }
}
