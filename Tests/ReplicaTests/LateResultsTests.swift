import Chain
import Consensus
import Testing

@testable import Replica

/// A follower fetches ranges while one of its threads stands still.
@Suite struct LateResultsTests {
    private static let validators = [0, 1, 2, 3]
    private let network = ReplicaNetwork(count: 5, length: 60) { _ in validators }
    private var node: TestNode { network.nodes[4] }

    init() {
        network.start(Self.validators)
    }

    private func reach(_ height: UInt64) throws {
        try #require(network.run { network.nodes[0].height >= height })
    }

    private func leave() {
        network.partition([4], Self.validators)
        network.run(milliseconds: 1)
    }

    @Test func `a log that is synced after a range does not set the node back`() throws {
        node.holds = { if case .durable = $0 { true } else { false } }
        node.isBoundaryHeld = true
        network.start([4])
        try reach(5)
        // The engine holds final blocks back until its log is synced.
        try #require(node.hasStored(network.nodes[0].chain[0].hash) && node.height == 0)
        leave()
        try reach(62)
        network.heal()
        try #require(network.run { node.finalizedHeight == Height(60) })

        node.release()
        try #require(node.finalizedHeight == Height(60))
        node.releaseBoundary()
        #expect(network.run(milliseconds: 2_000) { node.height >= 70 })
    }

    @Test func `a sync that finds nothing left to fetch keeps the log in order`() throws {
        try reach(40)
        node.holds = { if case .replayed = $0 { true } else { false } }
        network.start([4])
        try #require(network.run { node.height >= 39 })
        leave()
        try #require(node.facts?.isSyncing == false)
        node.release()

        // The engine records the next certificate in the step in which it asks for a sync again.
        node.holds = { if case .verified = $0 { true } else { false } }
        network.delay = { _, to, message in
            if to == 4, case .certificateResponse = message { nil } else { 10 }
        }
        network.heal()
        try #require(network.run(milliseconds: 500) { !node.held.isEmpty })
        network.pause(milliseconds: Timing.replyInterval)
        node.release()
        #expect(network.run(milliseconds: 5_000) { node.height >= 50 })
    }

    @Test(arguments: [true, false])
    func `a sync goes on whose checked range returns under another name`(serverLeaves: Bool) throws
    {
        try reach(40)
        node.holds = { if case .verified(.range, _, _) = $0 { true } else { false } }
        network.start([4])
        try #require(network.run { !node.held.isEmpty })
        node.holds = { _ in false }
        if serverLeaves { leave() }
        for case .verified(let range, let instance, _) in node.held {
            let other = Peer(key: ReplicaNetwork.networkKey(9))
            node.give(.verified(range, instance: instance, from: other))
        }
        try #require(node.height == 0)
        if serverLeaves {
            network.heal()
        } else {
            network.pause(milliseconds: RangeSync.checkMilliseconds)
        }
        #expect(network.run(milliseconds: 3_000) { node.height >= 40 })
    }

    @Test func `a server is not left because the own disk has passed the question`() throws {
        node.holds = { if case .committed = $0 { true } else { false } }
        network.start([4])
        try reach(5)
        leave()
        try #require(!node.held.isEmpty)
        try reach(45)
        var asked: [Int] = []
        network.delay = { from, to, message in
            if from == 4, case .rangeRequest = message { asked.append(to) }
            return 10
        }
        network.heal()
        try #require(network.run { !asked.isEmpty })
        node.release()
        #expect(network.run(milliseconds: 500) { node.height >= 44 })
        #expect(Set(asked).count == 1)
    }
}
