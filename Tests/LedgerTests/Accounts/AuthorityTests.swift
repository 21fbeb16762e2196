import Chain
import Cryptography
import Testing

@testable import Ledger

/// An account that changes its keys.
@Suite struct AuthorityTests {
    private let alice = TestChain.alice
    /// In the order of their keys, with the weights 1, 1 and 2.
    private let members = TestChain.people[1...3].sorted { $0.key < $1.key }
    private var chain = TestChain(TestChain.genesis(revision: .newest))

    private var council: SignerSet {
        SignerSet(
            keys: zip(members, [1, 1, 2]).map { Signer(key: .ed25519($0.key), weight: $1) },
            threshold: 2
        )
    }

    private func change(to sets: SignerSet..., lane: UInt16 = 0) -> Transaction {
        var transaction = chain.transfer(lane: lane)
        transaction.actions = sets.map { .account(.setAuthority(Custody($0))) }
        transaction.gasLimit = 500_000
        return transaction
    }

    @Test func `old and new keys sign a change`() {
        let change = change(to: council)
        for few in [[alice], [members[2]], [alice, members[0]], [members[2], alice]] {
            #expect(chain.rejection(change, by: few) == .wrongSigners(alice.address))
        }
        #expect(chain.rejection(change, by: [alice, members[2]]) == nil)
    }

    @Test(arguments: [0, 1] as [UInt16])
    mutating func `only the shortest lists in order sign afterwards`(lane: UInt16) throws {
        try chain.append([chain.signed(change(to: council, lane: lane), by: [alice, members[2]])])
        let transfer = chain.transfer(sequence: lane == 0 ? 1 : 0)
        var lists: [[Person]] = [[]]
        for _ in 0..<3 {
            lists += lists.flatMap { list in (members + [alice]).map { list + [$0] } }
        }
        let accepted = Set(lists).filter { chain.rejection(transfer, by: $0) == nil }
        #expect(accepted == [[members[0], members[1]], [members[2]]])
        let shown = Queries.account(alice.address, over: chain.state).rights
        #expect(shown?.custody.signers == council)
    }

    @Test mutating func `a key signs once for the sender and the fee payer`() throws {
        try chain.append([chain.signed(change(to: council), by: [alice, members[2]])])
        var transfer = chain.transfer(from: members[0])
        transfer.feePayer = alice.address
        #expect(chain.rejection(transfer, by: [members[0], members[1]]) == nil)
        #expect(chain.rejection(transfer, by: [members[0]]) == .wrongSigners(alice.address))
        #expect(chain.rejection(transfer, by: [members[0], alice]) == .wrongSigners(alice.address))
    }

    @Test mutating func `a transaction that fails changes no key`() throws {
        var change = change(to: council)
        change.actions += chain.transfer(amount: 0).actions
        try chain.append([chain.signed(change, by: [alice, members[2]])])
        #expect(chain.rejection(chain.transfer(sequence: 1), by: [alice]) == nil)
    }

    @Test func `signers that are not well formed are in no block`() {
        let keys = council.keys
        let lists: [([Signer], UInt32)] = [
            ([], 1), (keys, 0), (keys, 5), (keys.reversed(), 2), ([keys[0], keys[0]], 2),
            ([Signer(key: keys[0].key, weight: 0), keys[1]], 1),
        ]
        for (keys, threshold) in lists {
            let set = SignerSet(keys: keys, threshold: threshold)
            #expect(chain.rejection(change(to: set)) == .account(.signers))
        }
        #expect(chain.rejection(change(to: council, council)) == .account(.signers))
    }

    @Test func `version 1 has no such action`() {
        #expect(
            TestChain(TestChain.genesis(revision: .one)).rejection(change(to: council))
                == .needsRevision(.two))
    }
}
