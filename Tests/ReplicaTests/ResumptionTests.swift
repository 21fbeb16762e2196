import Chain
import Consensus
import Cryptography
import TestScale
import Testing

@testable import Replica

/// One of three equal validators, whose home comes from a backup: nothing becomes final without it,
/// and what it signed last is not in its record.
@Suite struct ResumptionTests {
    /// Votes of one key in one view that no honest validator casts
    /// (<doc:EvidenceAndHalts#Conflicting-votes>).
    private static func areConflicting(_ a: Statement, _ b: Statement) -> Bool {
        guard a != b else { return false }
        switch (a, b) {
        case (.notarize, .nullify), (.nullify, .notarize): return false
        case (.notarize(let one), .finalize(let other)), (.finalize(let one), .notarize(let other)):
            return one != other
        case (.notarize, .notarize), (.finalize, .finalize), (.nullify, .finalize),
            (.finalize, .nullify), (.nullify, .nullify):
            return true
        }
    }

    private static func conflicts(_ node: TestNode) -> Int {
        var count = 0
        for (index, one) in node.signed.enumerated() {
            for other in node.signed[..<index]
            where one.instance == other.instance && one.vote.view == other.vote.view {
                if areConflicting(one.vote.statement, other.vote.statement) { count += 1 }
            }
        }
        return count
    }

    /// A chain of three that stands still, and node 1 with the disk that it had some blocks ago.
    private static func standing(
        stoppedAfter milliseconds: UInt64, length: UInt64 = 4_000
    ) -> ReplicaNetwork {
        let network = ReplicaNetwork(count: 4, length: length) { _ in [0, 1, 2] }
        network.start([0, 1, 2])
        network.run { network.nodes[0].height >= 5 }
        network.nodes[3].copyDisk(of: network.nodes[1])
        network.run { network.nodes[0].height >= 10 }
        network.run(milliseconds: milliseconds)
        network.stop(1)
        network.nodes[1].copyDisk(of: network.nodes[3])
        network.run(milliseconds: 20_000)
        return network
    }

    @Test func `without a word it finds what it signed, and the chain stands still`() {
        let network = Self.standing(stoppedAfter: 0)
        let height = network.nodes[0].height
        network.nodes[1].watch = 8_000
        network.start([1])
        network.run(milliseconds: 60_000)
        #expect(network.nodes[1].usedElsewhere.count == 1)
        #expect(network.nodes[0].height <= height + 1)
        #expect(Self.conflicts(network.nodes[1]) == 0)
    }

    /// Whatever it was doing as it stopped: a block takes about 70 ms here.
    @Test(.slow, arguments: 0..<30)
    func `resumed it brings the chain on, and contradicts nothing that it ever signed`(
        step: UInt64
    ) throws {
        let network = Self.standing(stoppedAfter: 7 * step, length: step < 15 ? 4_000 : 12)
        let height = network.nodes[0].height
        let facts = try #require(network.nodes[0].facts)
        network.nodes[1].watch = 8_000
        network.nodes[1].resumption = Resumption(
            epoch: facts.epoch, first: facts.view, last: facts.view.advanced(by: 8))
        network.start([1])
        #expect(network.run(milliseconds: 120_000) { network.nodes[0].height >= height + 30 })
        #expect(Self.conflicts(network.nodes[1]) == 0)
        #expect(network.nodes.allSatisfy { $0.waitingEvidence == 0 })
        EpochTests.check(network)
    }
}
