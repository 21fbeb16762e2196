import Codec
import Cryptography
import Discovery
import NIOCore
import NIOPosix
import Sockets
import Synchronization
import TestScale
import Testing

@testable import Networking

/// Real nodes on the loopback that look for each other.
@Suite(.live) struct FindingTests {
    private static let local = AddressRules(privateNetworks: IPRange.loopbackAndPrivate)

    private static func node(
        _ number: UInt8, rules: AddressRules = local,
        _ change: (inout DiscoveryConfiguration) -> Void = { _ in }
    ) -> TestNode {
        var discovery = DiscoveryConfiguration(rules: rules)
        change(&discovery)
        return TestNode(number, discovery: discovery)
    }

    @Test(arguments: [true, false])
    func `six nodes that know one name all meet`(hasDatagrams: Bool) async throws {
        let first = Self.node(1) { $0.hasDatagrams = hasDatagrams }
        try await withRunning([first]) { addresses in
            let others = (2...6).map { number in
                Self.node(number) {
                    $0.hasDatagrams = hasDatagrams
                    $0.known = [PeerAddress(host: "localhost", port: addresses[0].port)]
                }
            }
            try await withRunning(others) { _ in
                try await eventually("all are connected") {
                    others.allSatisfy { $0.network.connectedPeers.count == 5 }
                }
            }
        }
    }

    @Test func `a node without datagrams gets past a known address that is full`() async throws {
        var (limits, discovery) = (NetworkLimits.patient, DiscoveryConfiguration(rules: Self.local))
        (limits.inboundPeersMax, discovery.connections, discovery.hasDatagrams) = (1, 0, false)
        let hub = TestNode(1, limits: limits, discovery: discovery)
        try await withRunning([hub]) { addresses in
            let nodes = (2...3).map { number in
                Self.node(number) { ($0.hasDatagrams, $0.known) = (false, addresses) }
            }
            try await withRunning([nodes[0]]) { listening in
                try await eventually("the hub can tell of the first") {
                    hub.network.reachedPeers.entries.count == 1
                }
                #expect(nodes[0].network.ownAddress == .told(["127.0.0.1:\(listening[0].port)"]))
                try await withRunning([nodes[1]]) { _ in
                    try await eventually("the second is with the first, and not with the hub") {
                        nodes[1].network.connectedPeers == [nodes[0].id]
                    }
                }
            }
        }
    }

    @Test func `a node knows that it is seen at an address which it does not have`() async throws {
        let node = Self.node(1)
        try await withRunning([node]) { _ in
            #expect(node.network.ownAddress == .untold)
            let (key, remote) = (
                makeKey(2).publicKey, IPEndpoint(IPAddress([127, 0, 0, 1]), port: 9)
            )
            let finder = try #require(node.network.finder)
            _ = finder.tick(height: 0, hasPeers: true)
            for case .message(let bytes, _) in finder.handle(
                .connected(key, remote: remote, isOutbound: false))
            {
                let answer = PeerPacket(
                    chain: testNetwork, nonce: try PeerPacket(decoding: bytes).nonce, sender: nil,
                    body: .answer(seen: IPEndpoint(IPAddress([10, 1, 2, 3]), port: 9), records: []))
                _ = finder.handle(.message(answer.encoded(), from: key))
            }
            #expect(node.network.ownAddress == .translated("10.1.2.3"))
        }
    }

    @Test func `a node that calls nobody is reached, and remembered`() async throws {
        let hub = Self.node(1) { $0.connections = 0 }
        try await withRunning([hub]) { addresses in
            let asker = Self.node(2) { $0.known = addresses }
            try await withRunning([asker]) { _ in
                try await eventually("both have reached each other") {
                    [hub, asker].allSatisfy { $0.network.reachedPeers.entries.count == 1 }
                }
            }
            let restarted = Self.node(3) { $0.remembered = asker.network.reachedPeers }
            try await withRunning([restarted]) { _ in
                try await restarted.log.wait("the hub") { $0.isConnected(to: hub.id) }
            }
        }
    }

    @Test(arguments: [true, false], ["127.0.0.1", "localhost"])
    func `a validator at a private address is called only if it is a founder`(
        isSeated: Bool, host: String
    ) async throws {
        let (founder, later) = (TestNode(1), TestNode(2))
        try await withRunning([founder, later]) { listening in
            let addresses = listening.map { PeerAddress(id: $0.id, host: host, port: $0.port) }
            let node = Self.node(3, rules: AddressRules()) { $0.founders = [addresses[0]] }
            let ids = Set([founder.id, later.id] + (isSeated ? [node.id] : []))
            node.network.setValidators(ids, at: addresses.reversed())
            try await withRunning([node]) { _ in
                try await node.log.wait("the founder") { $0.isConnected(to: founder.id) }
                try await eventually("the operator is told") {
                    node.lines.all.contains { $0.contains("p2p.privateNetworks") }
                }
            }
            #expect(later.network.state.withLock { $0.nextConnection } == 0)
        }
    }

    @Test func `a datagram is answered, also after one that could not be sent`() async throws {
        let local = IPAddress([127, 0, 0, 1])
        let answers = Mutex<[[UInt8]]>([])
        try await withRunning([Self.node(1)]) { addresses in
            let socket = try DatagramSocket(
                at: IPEndpoint(local, port: 0).socketAddress(),
                on: MultiThreadedEventLoopGroup.singleton.next()
            ) { bytes, _, _ in answers.withLock { $0.append(bytes) } }
            let question = PeerPacket.question(
                chain: testNetwork, nonce: 7, sender: nil, byteCount: 300)
            // The system refuses port 0 before anything leaves.
            socket.send(question, to: IPEndpoint(local, port: 0))
            try await eventually("an answer") {
                socket.send(question, to: IPEndpoint(local, port: UInt16(addresses[0].port)))
                return answers.withLock { !$0.isEmpty }
            }
            await socket.close()
        }
        let answer = try PeerPacket(decoding: answers.withLock { $0[0] })
        #expect(answer.nonce == 7)
    }

    @Test func `the name of a founder leads to a private network and no further`() {
        let founder = PeerAddress(host: "founder.example.org", port: 26_656)
        var configuration = DiscoveryConfiguration(rules: AddressRules())
        configuration.founders = [founder]
        #expect(configuration.allows(IPAddress([10, 0, 0, 1]), of: founder))
        #expect(!configuration.allows(IPAddress([169, 254, 0, 1]), of: founder))
    }

    @Test func `a name is looked up again soon after a call to its address has failed`() {
        let (start, address) = (NIODeadline.uptimeNanoseconds(0), IPAddress([1, 2, 3, 4]))
        var names = HostNames()
        names.keep(["seed.example.org"])
        names.found([address], for: "seed.example.org", at: start)
        names.doubt(address)
        #expect(names.due(at: start + .seconds(4)).isEmpty)
        #expect(names.due(at: start + .seconds(5)).count == 1)
    }

    @Test func `a validator that leaves the set is called no more`() {
        let addresses = (1...2).map { PeerAddress(id: makeID($0), host: "127.0.0.1", port: 1) }
        var plan = DialPlan(addresses: [], limits: NetworkLimits(), at: .distantPast)
        plan.setValidators(addresses, at: .distantPast)
        plan.setValidators([addresses[1]], at: .distantPast)
        #expect(plan.due(at: .distantPast) { _ in false }.map(\.address) == [addresses[1]])
    }

    @Test func `a name is looked up once at a time, and keeps its addresses through a failure`() {
        let (start, address) = (NIODeadline.uptimeNanoseconds(0), IPAddress([1, 2, 3, 4]))
        var names = HostNames()
        names.keep(["seed.example.org", "1.2.3.5"])
        #expect(names.due(at: start) == ["seed.example.org"])
        #expect(names.due(at: start + .hours(1)).isEmpty)
        names.found([address], for: "seed.example.org", at: start)
        #expect(names.due(at: start + .minutes(9)).isEmpty)
        #expect(names.due(at: start + .minutes(10)).count == 1)
        names.found([], for: "seed.example.org", at: start)
        #expect(names.addresses(of: "seed.example.org") == [address])
    }
}
