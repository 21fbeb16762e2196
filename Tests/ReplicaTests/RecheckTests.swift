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

    @Test mutating func `what lost its right goes, and frees its sequence for the new key`() throws
    {
        let lost = [
            try admit(by: old), try admit(lane: 1, by: new, old), try admit(lane: 2, by: bot),
            try admit(from: 2, by: bot, old, payer: account),
            try admit(from: 3, lane: 3, by: bot, payer: account),
        ]
        let kept = [
            try admit(lane: 3, by: bot), try admit(lane: 4, by: new), try admit(from: 4, by: old),
            try admit(from: 5, by: bot, new, payer: account),
        ]
        let session = Session(
            key: .ed25519(bot), may: [.pay], until: Timestamp(.max), lane: 3, daily: [])
        pool.recheck([SigningRights(of: account, signers: SignerSet(new), sessions: [session])])
        #expect(pool.isConsistent && kept.allSatisfy(pool.contains))
        for id in lost {
            #expect(pool.departure(id) == .lostRight(account))
        }
        #expect(Departure.lostRight(account).refusal.code == "tx.wrong_signers")
        let next = try admit(by: new)
        #expect(pool.contains(next))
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
