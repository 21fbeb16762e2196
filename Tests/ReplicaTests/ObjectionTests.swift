import Chain
import Testing

@testable import Replica

@Suite struct ObjectionTests {
    private func objection(_ pool: Mempool, _ fee: UInt64, sender: UInt64) throws -> Refusal? {
        let transaction = try MempoolTests.transaction(sender, 0, fee: fee, gas: 200, memo: 1)
        return pool.objection(
            to: transaction.value, facts: MempoolTests.facts(), height: Height(10))
    }

    /// Whether the pool takes it in fact.
    private func isTaken(_ pool: Mempool, _ fee: UInt64, sender: UInt64) throws -> Bool {
        var pool = pool
        let transaction = try MempoolTests.transaction(sender, 0, fee: fee, gas: 200, memo: 1)
        do {
            try MempoolTests.admit(&pool, transaction)
            return true
        } catch is MempoolError {
            return false
        }
    }

    @Test(arguments: [(9, MempoolError.poolFull, 219), (1, .replacementUnderpriced, 225)])
    func `an objection names the least fee that gets in`(
        sender: UInt64, error: MempoolError, leastFee: UInt64
    ) throws {
        var limits = Mempool.Limits()
        limits.transactions = 4
        var pool = Mempool(limits: limits)
        for other in 1...4 as ClosedRange<UInt64> {
            try MempoolTests.admit(
                &pool, MempoolTests.transaction(other, 0, fee: other == 1 ? 100 : 97))
        }
        var refusal = error.refusal
        refusal.leastFee = Amount(leastFee)
        #expect(try objection(pool, 194, sender: sender) == refusal)
        #expect(try objection(pool, leastFee, sender: sender) == nil)
        #expect(try isTaken(pool, leastFee, sender: sender))
        #expect(try !isTaken(pool, 194, sender: sender))
    }

    @Test func `no fee helps against a sequence that was used, and what waits meets nothing`()
        throws
    {
        var pool = Mempool()
        let first = try MempoolTests.transaction(1, 0)
        try MempoolTests.admit(&pool, first)
        #expect(
            pool.objection(to: first.value, facts: MempoolTests.facts(), height: Height(10)) == nil)
        pool.blockFinalized([first.value], height: Height(11))
        #expect(
            try objection(pool, 900, sender: 1)
                == MempoolError.sequenceTooLow(next: 1).refusal)
    }
}
