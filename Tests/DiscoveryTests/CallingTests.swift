import Cryptography
import Testing

@testable import Discovery

@Suite struct CallingTests {
    private var desk = Desk()

    /// Four peers in each of so many networks.
    private static func crowds(_ count: UInt8) -> [PeerRecord] {
        (0..<count).flatMap { network in
            (0..<4).map {
                record(1_000 + 4 * Int(network) + Int($0), at: place(50, network, $0, 1))
            }
        }
    }

    @Test mutating func `a node calls twelve networks, four in a second`() {
        let peers = Self.crowds(20)
        desk.remember(peers)
        let calls = (0..<5).map { _ in desk.live(seconds: 1, among: peers).calls }
        #expect(calls.map(\.count) == [4, 4, 4, 0, 0])
        #expect(Set(calls.joined().map(AddressGroup.init)).count == 12)
    }

    @Test(arguments: [(1, 2), (3, 6), (6, 10)] as [(UInt8, Int)])
    mutating func `D4 after a minute four networks get a second call, and none a third`(
        networks: UInt8, total: Int
    ) {
        let peers = Self.crowds(networks)
        desk.remember(peers)
        #expect(desk.live(seconds: 59, among: peers).calls.count == networks)
        #expect(desk.live(seconds: 300, among: peers).calls.count == total - Int(networks))
    }

    @Test mutating func `a second connection to a network gives way to a new network`() throws {
        let peers = Self.crowds(8)
        desk.remember(peers)
        #expect(desk.live(seconds: 120, among: peers).hangUps.isEmpty)
        desk.remember([peer(1)])
        let key = try #require(desk.live(seconds: 10, among: peers + [peer(1)]).hangUps.first)
        desk.give(.disconnected(key))
        desk.give(.callEnded(try #require(peers.first { $0.key == key }).endpoints[0], key: key))
        #expect(desk.live(seconds: 60, among: peers + [peer(1)]).calls == peer(1).endpoints)
    }

    @Test mutating func `a node that sees no block changes a connection each minute`() {
        let peers = (1...12).map(peer)
        desk.remember(peers)
        #expect(desk.live(seconds: 200, among: peers).hangUps.isEmpty)
        #expect(desk.wait(seconds: 59).hangUps.isEmpty)
        #expect(desk.wait(seconds: 130).hangUps.count == 3)
    }

    @Test mutating func `connected validators count among the twelve`() {
        let peers = (1...30).map(peer)
        desk.remember(peers)
        desk.give(.neighbours(validators: Set(peers[..<5].map(\.key)), kept: []))
        for peer in peers[..<7] {
            desk.give(.connected(peer.key, remote: peer.endpoints[0], isOutbound: false))
        }
        let calls = desk.live(seconds: 30, among: peers).calls
        #expect(
            calls.count == 7 && !calls.contains { peers[..<7].flatMap(\.endpoints).contains($0) })
    }

    @Test mutating func `four validators are called though their network has its connections`() {
        let peers = Self.crowds(1)
        desk.remember(peers)
        #expect(desk.live(seconds: 70, among: peers).calls.count == 2)
        let seats = (10..<16).map { record(Int($0), at: place(50, 0, $0, 1)) }
        desk.give(.neighbours(validators: Set(seats.map(\.key)), kept: []))
        desk.give(.known(seats.map { .init($0.endpoints[0], key: $0.key, isTrusted: false) }))
        let calls = desk.live(seconds: 70, among: peers + seats).calls
        #expect(calls.count == 4 && Set(calls).isSubset(of: seats.flatMap(\.endpoints)))
    }

    @Test mutating func `without blocks a node also changes a peer within its only network`() {
        let peers = Self.crowds(1)
        desk.remember(peers)
        desk.live(seconds: 70, among: peers)
        desk.give(.known(peers.map { .init($0.endpoints[0], key: $0.key, isTrusted: true) }))
        #expect(desk.wait(seconds: 70).hangUps.count == 1)
    }

    @Test mutating func `a known address is called again, soon at first and then each 30 s`() {
        desk.give(.known([PeerBook.Known(place(10, 0, 0, 1), isTrusted: true)]))
        let counts = [1, 32, 300].map { desk.live(seconds: $0, among: []).calls.count }
        #expect(counts == [2, 5, 10])
        desk.give(.lineRestored)
        #expect(desk.live(seconds: 1, among: []).calls.count == 2)
    }

    @Test mutating func `a node that finds itself at a known address calls it no more`() {
        desk.give(.known([PeerBook.Known(place(5, 5, 5, 5), isTrusted: true)]))
        #expect(desk.wait(seconds: 1).calls == [place(5, 5, 5, 5)])
        desk.give(.callEnded(place(5, 5, 5, 5), key: key(0).publicKey))
        #expect(desk.wait(seconds: 100).calls.isEmpty)
    }

    @Test(arguments: [false, true])
    func `a heard peer is called only by a node without datagrams`(hasDatagrams: Bool) throws {
        var desk = Desk(hasDatagrams: hasDatagrams)
        if hasDatagrams { desk.give(.datagram(question(), from: place(5, 5, 5, 5))) }
        let teller = peer(1)
        let asked = desk.give(.connected(teller.key, remote: teller.endpoints[0], isOutbound: true))
        let bytes = answer(to: try #require(asked.messages.first), by: teller, telling: [peer(2)])
        desk.give(.message(bytes, from: teller.key))
        #expect(desk.reached == [teller])
        #expect(desk.wait(seconds: 1).calls == (hasDatagrams ? [] : peer(2).endpoints))
    }

    @Test mutating func `a heard peer whose answers are lost gets one call`() {
        let (teller, lost) = (peer(1), peer(2))
        let there = teller.endpoints[0]
        let asked = desk.question(to: there)
        desk.give(.datagram(answer(to: asked, by: teller, telling: [lost]), from: there))
        let effects = desk.live(seconds: 600, among: [teller])
        #expect(effects.datagrams.count { $0.to == lost.endpoints[0] } == 2)
        #expect(effects.calls.count { $0 == lost.endpoints[0] } == 1)
    }

    @Test mutating func `a peer that is reached again is called at once, whatever its rest`() {
        let back = peer(1)
        desk.give(.known([PeerBook.Known(back.endpoints[0], isTrusted: true)]))
        desk.live(seconds: 100, among: [])
        #expect(desk.live(seconds: 1, among: []).calls.isEmpty)
        desk.remember([back])
        #expect(desk.live(seconds: 1, among: [back]).calls == back.endpoints)
    }

    @Test mutating func `a reached peer that is forgotten may still get one call`() {
        let lost = peer(1)
        desk.give(.neighbours(validators: [], kept: [lost.key]))
        desk.remember([lost])
        #expect(desk.wait(seconds: 60).calls.isEmpty && desk.reached.isEmpty)
        desk.give(.neighbours(validators: [], kept: []))
        #expect(desk.live(seconds: 60, among: []).calls == lost.endpoints)
    }

    @Test func `a deaf node without a peer knocks at a full known address each four seconds`() {
        var desk = Desk(hasDatagrams: false)
        let full = peer(1)
        desk.give(.known([PeerBook.Known(full.endpoints[0], isTrusted: true)]))
        let seconds = (1...30).filter { _ in
            let calls = desk.wait(seconds: 1).calls
            for call in calls { desk.give(.callEnded(call, key: full.key)) }
            return !calls.isEmpty
        }
        #expect(seconds == [1, 2, 3, 5, 9, 13, 17, 21, 25, 29])
    }

    @Test func `a node that is to choose no peer asks and calls nobody`() {
        var desk = Desk(connections: 0)
        desk.remember([peer(1)])
        #expect(desk.wait(seconds: 100).isEmpty)
    }
}
