import Chain
import Codec
import Cryptography
import Testing

@testable import Replica

@Suite struct PaceTests {
    /// The times of the blocks with transactions that come at these times, in milliseconds since an
    /// idle block. The interval is 100.
    private func blocks(for arrivals: [UInt64], isFinalityLost: Bool = false) throws -> [UInt64] {
        var one = try OneValidator(blockInterval: 100, idleInterval: 1_000)
        one.give(.start(blocks: []))
        while one.committed.count < 2 { one.wait() }
        one.isFinalityLost = isFinalityLost
        let start = one.now.wall.value
        for (sender, arrival) in arrivals.enumerated() {
            one.wait(milliseconds: start + arrival - one.now.wall.value)
            let transaction = try MempoolTests.transaction(.init(sender + 1), 0)
            one.give(.transaction(transaction, MempoolTests.facts(), ticket: nil))
        }
        one.wait(milliseconds: 100)
        return one.builds.filter { !$0.candidates.isEmpty }.map { $0.timestamp.value - start }
    }

    /// A leader that has just got a transaction, stores a block in 90 ms and finalizes none.
    private func slowLeader(isTransfer: Bool) throws -> OneValidator {
        var one = try OneValidator(blockInterval: 100, idleInterval: 1_000)
        one.give(.start(blocks: []))
        one.wait(milliseconds: 500)
        one.isFinalityLost = true
        one.storeMilliseconds = 90
        let transaction = try MempoolTests.transaction(
            1, 0, further: isTransfer ? [] : [.cancelProposal(ProposalID(1))])
        one.give(.transaction(transaction, MempoolTests.facts(), ticket: nil))
        return one
    }

    @Test func `a late block does not delay those after it`() throws {
        #expect(try blocks(for: [100, 290, 300, 400, 500]) == [100, 290, 300, 400, 500])
    }

    @Test func `transactions that come together share a ready leader's block`() throws {
        var one = try OneValidator()
        one.give(.start(blocks: []))
        one.wait(milliseconds: 500)
        for sender in 1...3 as ClosedRange<UInt64> {
            let transaction = try MempoolTests.transaction(sender, 0)
            one.give(.transaction(transaction, MempoolTests.facts(), ticket: nil))
        }
        one.wait(milliseconds: 0)
        #expect(one.builds.map(\.candidates.count) == [0, 3])
    }

    @Test(
        arguments: [(true, true, 1_000), (true, false, 190), (false, false, 100)]
            as [(Bool, Bool, UInt64)])
    func `a slow block of transfers has a whole interval to become final before an empty one`(
        isTransfer: Bool, becomesFinal: Bool, milliseconds: UInt64
    ) throws {
        var one = try slowLeader(isTransfer: isTransfer)
        one.wait(milliseconds: 150)
        if becomesFinal { one.finishVotes() }
        for _ in 0..<20 where one.builds.count < 3 { one.wait() }
        try #require(one.builds.map(\.candidates.count) == [0, 1, 0])
        #expect(one.builds[2].timestamp == one.builds[1].timestamp.advanced(by: milliseconds))
    }

    @Test(arguments: [true, false])
    func `a slow empty block over open transactions has a whole interval too`(isTransfer: Bool)
        throws
    {
        var one = try slowLeader(isTransfer: isTransfer)
        for _ in 0..<30 where one.builds.count < 4 { one.wait() }
        try #require(one.builds.map(\.candidates.count) == [0, 1, 0, 0])
        #expect(one.builds[3].timestamp == one.builds[2].timestamp.advanced(by: 190))
    }

    @Test(arguments: [false, true])
    func `a long pause lets two blocks come early, and no third`(isFinalityLost: Bool) throws {
        let times = try blocks(for: [5, 10, 15, 110], isFinalityLost: isFinalityLost)
        #expect(times == [5, 10, 100, 200])
    }

    @Test(arguments: 1...10 as ClosedRange<UInt64>)
    func `no stretch of a chain is more than two blocks ahead of time`(seed: UInt64) throws {
        let arrivals = (0..<100).map { Digest(.address, encoding: seed << 8 + $0).words.w0 % 8_000 }
        let times = try blocks(for: arrivals.sorted())
        #expect(zip(times, times.dropFirst()).contains { $1 - $0 < 100 })
        for last in times.indices {
            #expect((0..<last).allSatisfy { times[last] - times[$0] >= (last - $0 - 2) * 100 })
        }
    }

    @Test(
        arguments: [
            ([], 100), ([100], 100), ([130], 70), ([130, 260], 40), ([130, 200], 100),
            ([1, 2, 3, 133], 70), ([.max], 0), ([500, 400], 0), ([500, 501, 502], 98),
        ] as [([UInt64], UInt64)])
    func `whatever times leaders write, they save two intervals at most and leave no debt`(
        times: [UInt64], gap: UInt64
    ) {
        var pace = Pace(
            after: BlockSummary(hash: .zero, height: .genesis, view: .zero, timestamp: Timestamp(0))
        )
        for time in times { pace.note(blockAt: Timestamp(time), intervalMilliseconds: 100) }
        #expect(pace.gapMilliseconds(intervalMilliseconds: 100) == gap)
    }
}
