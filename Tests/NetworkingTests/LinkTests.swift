import TestScale
import Testing

@testable import Networking

/// Ways between nodes that a development chain changes.
@Suite(.live, .timeLimit(.minutes(10))) struct LinkTests {
    private let a = TestNode(1, hasChangingLinks: true)
    private let b = TestNode(2, hasChangingLinks: true)

    private func connect(to address: PeerAddress) async throws {
        a.network.connect(to: address)
        try await eventually("a connection") {
            a.network.connectedPeers == [b.id] && b.network.connectedPeers == [a.id]
        }
    }

    @Test func `what comes over a longer way arrives later, in order`() async throws {
        try await withRunning([a, b]) { addresses in
            try await connect(to: addresses[1])
            b.network.setLinks([a.id: Link(delayMilliseconds: 300)])
            let start = ContinuousClock.now
            for byte in 0..<20 as Range<UInt8> { a.network.send([byte], on: .votes, to: b.id) }
            try await b.log.wait("all votes") { $0.messages(on: .votes).count == 20 }
            #expect(ContinuousClock.now - start >= .milliseconds(300))
            #expect(b.log.events.messages(on: .votes) == (0..<20).map { [$0] })
        }
    }

    @Test func `a cut holds everything back until it is healed`() async throws {
        try await withRunning([a, b]) { addresses in
            try await connect(to: addresses[1])
            b.network.setLinks([a.id: Link(isCut: true)])
            a.network.send([7], on: .votes, to: b.id)
            // The other way is open.
            b.network.send([8], on: .votes, to: a.id)
            try await a.log.wait("the vote of b") { $0.messages(on: .votes) == [[8]] }
            try await Task.sleep(for: .milliseconds(200))
            #expect(b.log.events.messages(on: .votes).isEmpty)
            b.network.setLinks([:])
            try await b.log.wait("the vote of a") { $0.messages(on: .votes) == [[7]] }
        }
    }

    @Test func `nodes that are cut off connect as soon as that ends`() async throws {
        try await withRunning([a, b]) { addresses in
            a.network.setLinks([b.id: Link(isCut: true)])
            b.network.setLinks([a.id: Link(isCut: true)])
            a.network.connect(to: addresses[1])
            try await eventually("a try") {
                a.lines.all.contains { $0.contains("Cannot connect to a peer") }
            }
            #expect(a.network.connectedPeers.isEmpty)
            a.network.setLinks([:])
            b.network.setLinks([:])
            try await eventually("a connection") { b.network.connectedPeers == [a.id] }
        }
    }
}
