import API
import Chain
import Codec
import Cryptography
import TestScale
import Testing

@Suite(.live, .timeLimit(.minutes(10)))
struct KeyIndexTests {
    private let chain = FakeChain()

    private func rotateAlice(from old: Person, to new: Person, sequence: UInt64) {
        let action = Action.account(.setAuthority(Custody(SignerSet(new.key))))
        let transaction = chain.signed([action], sequence: sequence, gasLimit: 500_000).transaction
        let bytes = transaction.signBytes(genesisHash: chain.genesis.hash)
        let signatures = [old, new].map {
            TransactionSignature(key: $0.key, signature: $0.sign(bytes))
        }
        chain.makeBlock(of: [SignedTransaction(transaction: transaction, signatures: signatures)])
    }

    @Test func `the index follows rotations, also through pruned blocks`() async throws {
        let (laptop, phone) = (Person(60), Person(61))
        try await withServer(chain) { client throws in
            func accounts(_ person: Person) async throws -> [String?] {
                try await client.get("/v1/keys/\(person.key.hex)/accounts").items
                    .map { $0["address"] as? String }
            }
            #expect(try await accounts(laptop) == [])
            rotateAlice(from: FakeChain.alice, to: laptop, sequence: 0)
            #expect(try await accounts(laptop) == [FakeChain.alice.text])
            rotateAlice(from: laptop, to: phone, sequence: 1)
            #expect(try await accounts(laptop) == [])
            rotateAlice(from: phone, to: Person(62), sequence: 2)
            chain.makeBlocks(70)
            chain.prune(below: 60)
            #expect(try await accounts(Person(62)) == [FakeChain.alice.text])
            #expect(try await client.get("/v1/keys/alice/accounts").status == 400)
        }
    }

    @Test func `multisigs with a replaced key are found, the first key without history`()
        async throws
    {
        let (alice, laptop, phone) = (FakeChain.alice, Person(60), Person(61))
        for person in [alice, laptop, phone] {
            let keys = [person, FakeChain.bob].map { AccountKey.ed25519($0.key) }.sorted()
            let signers = SignerSet(keys: keys.map { .init(key: $0) }, threshold: 1)
            try await chain.run([.account(.create(Custody(signers)))], from: FakeChain.bob)
        }
        try await withServer(chain) { client throws in
            func keys() async throws -> Set<String> {
                let page = try await client.get("/v1/accounts/\(alice.text)/former-keys")
                return Set(page.items.flatMap { $0["keys"] as? [String] ?? [] })
            }
            #expect(try await keys() == [])
            rotateAlice(from: alice, to: laptop, sequence: 0)
            #expect(try await keys() == [alice.key.hex])
            rotateAlice(from: laptop, to: phone, sequence: 1)
            #expect(try await keys() == [alice.key.hex, laptop.key.hex])
            chain.makeBlocks(70)
            chain.prune(below: 60)
            #expect(try await keys() == [alice.key.hex])
        }
    }

    @Test func `path parameters may be percent-encoded`() async throws {
        let laptop = Person(60)
        rotateAlice(from: FakeChain.alice, to: laptop, sequence: 0)
        try await withServer(chain) { client throws in
            let found = try await client.get("/v1/keys/ed25519%3A\(laptop.key.hex)/accounts")
            #expect(found.items.map { $0["address"] as? String } == [FakeChain.alice.text])
            #expect(try await client.get("/v1/blocks/%6Catest").status == 200)
            for invalid in ["%FF", "%00", "%2F"] {
                #expect(try await client.get("/v1/keys/\(invalid)/accounts").status == 400)
            }
        }
    }
}
