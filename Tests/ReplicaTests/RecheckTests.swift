import Chain
import Cryptography
import Testing

@testable import Replica

/// What a change of an account's rights does to the transactions that wait.
@Suite struct RecheckTests {
    private var pool = Mempool()
    private let account = MempoolTests.address(1)
    private let old = key(1)
    private let new = key(2)
    private let bot = key(3)

    private static func key(_ byte: UInt8) -> PublicKey {
        PublicKey(Digest(.address, [byte]).bytes)
    }

    private mutating func admit(
        from sender: UInt64 = 1, lane: UInt16 = 0, by keys: PublicKey..., payer: Address? = nil
    ) throws -> Digest {
        var transaction = try MempoolTests.transaction(sender, 0, lane: lane).value.transaction
        transaction.feePayer = payer
        let mark = Signature([UInt8](repeating: 7, count: 64))
        let signed = SignedTransaction(
            transaction: transaction,
            signatures: keys.map { TransactionSignature(key: $0, signature: mark) })
        try MempoolTests.admit(&pool, .restored(signed))
        return signed.id
    }

    @Test mutating func `what a changed account sends or pays for is asked about again`() throws {
        let doubted = [try admit(by: old), try admit(from: 2, by: bot, old, payer: account)]
        _ = try admit(from: 3, by: old)
        #expect(pool.waiting(of: [account]).map(\.id) == doubted)
    }

    @Test mutating func `what lost its right goes, and frees its sequence for the new key`() throws
    {
        let lost = try admit(by: old)
        pool.drop(lost, for: .sequenceTooHigh(expected: 0, found: 1))
        #expect(throws: MempoolError.replacementUnderpriced) { try admit(by: new) }
        pool.drop(lost, for: .wrongSigners(account))
        #expect(pool.isConsistent && pool.departure(lost)?.refusal.code == "tx.wrong_signers")
        let next = try admit(by: new)
        #expect(pool.contains(next))
    }

    @Test mutating func `what stays first in its lane is asked about every four blocks`() throws {
        let stuck = try admit(by: old)
        try MempoolTests.admit(&pool, MempoolTests.transaction(1, 1))
        let asked = (11...20).map { (height: UInt64) in
            pool.blockFinalized([], height: Height(height))
            return pool.takeOverdue().map(\.id)
        }
        #expect(asked == [[], [], [], [], [stuck], [], [], [], [stuck], []])
        pool.drop(stuck, for: .cannotPayFee(payer: account, balance: .zero, needed: Amount(1)))
        #expect(pool.departure(stuck) == .dropped(.refused))
    }

    @Test mutating func `a thief who fills the account's places leaves the next one of lane 0`()
        throws
    {
        var limits = Mempool.Limits()
        limits.perAccount = 2
        pool = Mempool(limits: limits)
        _ = (try admit(lane: 1, by: old), try admit(lane: 2, by: old))
        #expect(throws: MempoolError.accountFull(limit: 2)) { try admit(lane: 3, by: old) }
        let next = try admit(by: old)
        #expect(pool.contains(next))
    }
}
