import Chain
import Consensus
import Cryptography
import Testing

@testable import Replica

@Suite struct GossipTests {
    @Test func `a transaction is told at once, and the next ones together after a pause`() throws {
        var one = try OneValidator()
        one.give(.connected(Peer(key: PublicKey(words: Words32(1, 2, 3, 4)))))
        let (start, facts) = (one.now.monotonic, AdmissionFacts(nextSequence: 0, source: nil))
        for sender in 1...2 as ClosedRange<UInt64> {
            one.give(.transaction(try MempoolTests.transaction(sender, 0), facts, ticket: nil))
        }
        #expect(one.timers[.gossip] == start)
        one.give(.timer(.gossip))
        for sender in 3...5 as ClosedRange<UInt64> {
            one.give(.transaction(try MempoolTests.transaction(sender, 0), facts, ticket: nil))
        }
        #expect(one.timers[.gossip] == start.advanced(byMilliseconds: 2))
        #expect(one.told == [2])
        one.give(.timer(.gossip))
        #expect(one.told == [2, 3])
    }
}
