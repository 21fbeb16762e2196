import Chain
import Consensus
import Cryptography
import Host
import Testing

@testable import Node

@Suite struct ChunkTurnsTests {
    private static func question(of peer: UInt8) -> ChunkTurns.Question {
        ChunkTurns.Question(
            message: .snapshotsQuestion(above: .genesis),
            peer: PublicKey([UInt8](repeating: peer, count: 32)), credit: nil)
    }

    @Test func `a peer that only takes is served last, and takers in turn`() {
        var turns = ChunkTurns()
        for peer in [1, 1, 1, 2] as [UInt8] { turns.append(Self.question(of: peer), gives: false) }
        for _ in 0..<2 { turns.append(Self.question(of: 3), gives: true) }
        var order: [UInt8] = []
        while let now = turns.nextAt, let question = turns.next(at: now) {
            order.append(question.peer.bytes[0])
            turns.charge(question.peer, bytes: 1 << 20, at: now)
        }
        #expect(order == [3, 3, 1, 2, 1, 1])
    }

    @Test func `nothing is served faster than the rate for all`() {
        var turns = ChunkTurns()
        turns.append(Self.question(of: 1), gives: true)
        turns.charge(Self.question(of: 2).peer, bytes: 64 << 20, at: .zero)
        #expect(turns.next(at: Instant.zero.advanced(byMilliseconds: 999)) == nil)
        #expect(turns.next(at: Instant.zero.advanced(byMilliseconds: 1_001)) != nil)
    }
}
