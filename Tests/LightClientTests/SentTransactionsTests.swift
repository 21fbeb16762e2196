import Chain
import Codec
import Cryptography
import Testing

@testable import AlthingClient

@Suite struct SentTransactionsTests {
    private static let sender = Address(Digest.zero.bytes)
    private static let payment = Action.transfer(to: sender, asset: .native, amount: Amount(5))

    /// With the sequence that a dishonest node proposes.
    private static func draft(
        _ memo: String, _ actions: [Action] = [payment], lane: UInt16 = 0, validUntil: UInt64 = 100
    ) throws -> Transaction {
        Transaction(
            chainID: try #require(ChainID("journal")), sender: sender, sequence: 900, lane: lane,
            validUntil: Height(validUntil), maxFee: Amount(1), gasLimit: 1, actions: actions,
            memo: Array(memo.utf8))
    }

    private static func account(next: UInt64, at height: UInt64 = 10) -> ProvenAccount {
        let header = Header(
            genesisHash: .zero, epoch: .zero, height: Height(height), view: View(1),
            parentView: View(0), parentHash: .zero, timestamp: Timestamp(1), proposer: 0,
            transactionsRoot: .zero, stateRoot: .zero, receiptsRoot: .zero, setHash: .zero,
            nextSetHash: .zero, evidenceRoot: .zero, participationRoot: .zero, gasUsed: 0,
            gasLimit: 0)
        return ProvenAccount(
            header: header, account: Account(sequence: next, authority: .rights).encoded(),
            lanes: nil)
    }

    @discardableResult
    private static func send(
        _ draft: Transaction, _ journal: inout SentTransactions,
        after account: ProvenAccount = account(next: 7)
    ) throws -> SignedTransaction {
        let signed = SignedTransaction(
            transaction: try journal.sequenced(draft, after: account), signatures: [])
        journal.record(signed)
        return signed
    }

    @Test func `sequences continue from the proven one, in each lane`() throws {
        var journal = SentTransactions()
        for (memo, lane) in [("a", 0), ("b", 3), ("c", 0), ("d", 3)] as [(String, UInt16)] {
            try Self.send(Self.draft(memo, lane: lane), &journal)
        }
        #expect(journal.unsettled.map(\.transaction.sequence) == [7, 8, 0, 1])
    }

    @Test(arguments: [7, 8] as [UInt64], [0, 3] as [UInt16])
    func `a repeat is refused until it is settled, even if its sequence is used`(
        next: UInt64, lane: UInt16
    ) throws {
        var journal = SentTransactions()
        let first = try Self.send(Self.draft("rent"), &journal)
        let (again, account) = (try Self.draft("rent", lane: lane), Self.account(next: next))
        #expect(throws: NodeClientError.self) { try journal.sequenced(again, after: account) }
        journal.settle(first.transaction, by: nil)
        #expect(journal.unsettled.isEmpty)
        #expect(try journal.sequenced(again, after: account).sequence == (lane == 0 ? next : 0))
    }

    @Test func `after a failed submission, only a copy can repeat it`() throws {
        var journal = SentTransactions()
        let first = try Self.send(Self.draft("rent"), &journal)
        journal.releaseSequence(of: first)
        let account = Self.account(next: 7)
        #expect(try journal.sequenced(Self.draft("other"), after: account).sequence == 7)
        let again = try Self.draft("rent", validUntil: 500)
        #expect(try journal.sequenced(again, after: account) == first.transaction)
        #expect(throws: NodeClientError.self) {
            try journal.sequenced(again, after: Self.account(next: 8))
        }
    }

    @Test func `nothing follows a refused transaction until it is settled or replaced`() throws {
        var journal = SentTransactions()
        let first = try Self.send(Self.draft("rent"), &journal)
        journal.releaseSequence(of: first, isRefused: true)
        let (corrected, used) = (try Self.draft("corrected"), Self.account(next: 8))
        #expect(throws: NodeClientError.self) { try journal.sequenced(corrected, after: used) }
        // It may have executed before it expired.
        #expect(throws: NodeClientError.self) {
            try journal.sequenced(corrected, after: Self.account(next: 8, at: 101))
        }
        #expect(throws: NodeClientError.self) {
            try journal.sequenced(Self.draft("corrected", lane: 3), after: Self.account(next: 7))
        }
        let ballot = Action.signPetition(PetitionSignature(proposal: ProposalID(1), kind: .reopen))
        #expect(try journal.sequenced(Self.draft("", [ballot]), after: used).sequence == 8)

        var settled = journal
        settled.settle(first.transaction, by: nil)
        #expect(try settled.sequenced(corrected, after: used).sequence == 8)

        // The node can still execute the refused transaction instead of its replacement.
        #expect(try Self.send(Self.draft("other"), &journal).transaction.sequence == 7)
        #expect(throws: NodeClientError.self) { try journal.sequenced(corrected, after: used) }
    }

    @Test(arguments: [payment, .committee(.execute(MotionID(1), contentHash: .zero))])
    func `a retry does not undo the refusal of anything that pays`(action: Action) throws {
        var journal = SentTransactions()
        let refused = try Self.send(Self.draft("rent", [action]), &journal)
        journal.releaseSequence(of: refused, isRefused: true)
        journal.record(refused)
        #expect(throws: NodeClientError.self) {
            try journal.sequenced(Self.draft("corrected"), after: Self.account(next: 8))
        }
    }

    @Test func `a correction does not take an earlier sequence than a refused payment`() throws {
        var journal = SentTransactions()
        let lost = try Self.send(Self.draft("earlier"), &journal)
        journal.releaseSequence(of: try Self.send(Self.draft("rent"), &journal), isRefused: true)
        journal.releaseSequence(of: lost)
        #expect(throws: NodeClientError.self) { try Self.send(Self.draft("corrected"), &journal) }
    }

    @Test func `expiry frees a payment only if its sequence is proven unused`() throws {
        var journal = SentTransactions()
        try Self.send(Self.draft("rent"), &journal)
        let again = try Self.draft("rent", validUntil: 500)
        for account in [Self.account(next: 7, at: 99), Self.account(next: 8, at: 100)] {
            #expect(throws: NodeClientError.self) { try journal.sequenced(again, after: account) }
        }
        let fresh = try journal.sequenced(again, after: Self.account(next: 7, at: 100))
        #expect(fresh.sequence == 7 && fresh.validUntil == Height(500))
    }

    @Test func `a defence can be repeated, but not with a payment`() throws {
        var journal = SentTransactions()
        let stop = try Self.draft("", [.account(.stop)])
        try Self.send(stop, &journal)
        #expect(try journal.sequenced(stop, after: Self.account(next: 7)).sequence == 7)
        #expect(try !Self.draft("", [.account(.stop), Self.payment]).defendsAccount)
    }
}
