import Chain
import Codec
import Cryptography
import Ledger
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct SearchRouteTests {
    private static let titles = ["Raise the quorum", "Pay for a garden", "The garden's gate"]

    private func chain() -> FakeChain {
        let chain = FakeChain()
        chain.makeBlock(
            of: Self.titles.enumerated().map { index, title in
                let draft = ProposalDraft(
                    title: title, body: "", decisions: [], deposit: Amount(10_000_000))
                return chain.signed(
                    [.submitProposal(draft)], from: FakeChain.validator, sequence: UInt64(index))
            })
        return chain
    }

    private func search(_ client: Client, _ text: String) async throws -> [[String]] {
        let allowed = text.utf8.map { byte in
            let character = Character(UnicodeScalar(byte))
            let isPlain = character.isASCII && (character.isLetter || character.isNumber)
            return isPlain ? String(character) : "%" + [byte].hex
        }
        let answer = try await client.get("/v1/search?q=\(allowed.joined())")
        #expect(answer.status == 200)
        return answer.items.map { item in
            ["type", "id", "title"].map { item[$0] as? String ?? "" }
        }
    }

    @Test func `a number is that of a block, a proposal, an epoch or an asset`() async throws {
        try await withServer(chain()) { client in
            let first = try await search(client, "1")
            #expect(
                first == [["block", "1", "Block 1"], ["proposal", "1", "Raise the quorum"]])
            #expect(try await search(client, "0").map { $0[0] } == ["epoch", "asset"])
            #expect(try await search(client, "18446744073709551615").isEmpty)
        }
    }

    @Test func `a hash is that of a block, a transaction or a validator's key`() async throws {
        let chain = chain()
        let transaction = chain.transfer()
        let block = chain.makeBlock(of: [transaction])
        let waiting = chain.transfer(sequence: 1)
        let key = SigningKey(seed: [UInt8](repeating: 201, count: 32)).publicKey
        try await withServer(chain) { client in
            _ = try await client.post("/v1/txs", waiting.encoded())
            let hex = block.block.hash.hex
            #expect(
                try await search(client, " \(hex.uppercased())\n") == [["block", hex, "Block 2"]])
            #expect(
                try await search(client, transaction.id.hex)
                    == [["transaction", transaction.id.hex, "Transaction in block 2"]])
            #expect(
                try await search(client, waiting.id.hex)
                    == [["transaction", waiting.id.hex, "Transaction, pending"]])
            #expect(
                try await search(client, key.hex)
                    == [["validator", FakeChain.validator.text, "first"]])
            #expect(try await search(client, Digest.zero.hex).isEmpty)
        }
    }

    @Test func `an address is an account, and its validator first`() async throws {
        try await withServer(chain()) { client in
            let bob = FakeChain.bob.text
            let found = try await search(client, bob.uppercased())
            #expect(found == [["account", bob, "Account"]])
            #expect(
                try await search(client, FakeChain.validator.text).map { $0[0] }
                    == ["validator", "account"])
        }
    }

    /// What begins so comes first, then the newest.
    @Test(arguments: [
        ("FIR", ["first"]), ("the gar", ["The garden's gate"]),
        ("GARDEN", ["The garden's gate", "Pay for a garden"]), ("raise quo", ["Raise the quorum"]),
        ("arden", []), ("gov.textquorum", ["gov.textQuorum"]), ("%/<script>", []),
    ])
    func `words are found by their beginnings, whatever the case`(
        text: String, titles: [String]
    ) async throws {
        try await withServer(chain()) { client in
            let found = try await search(client, text)
            #expect(found.map { $0[2] } == titles)
        }
    }

    @Test func `what comes later is found as well`() async throws {
        let chain = chain()
        try await withServer(chain) { client in
            let before = try await search(client, "bridge")
            #expect(before.isEmpty)
            let draft = ProposalDraft(
                title: "A bridge", body: "", decisions: [], deposit: Amount(10_000_000))
            chain.makeBlock(of: [
                chain.signed([.submitProposal(draft)], from: FakeChain.validator, sequence: 3)
            ])
            #expect(try await search(client, "bridge") == [["proposal", "4", "A bridge"]])
        }
    }

    @Test(arguments: ["", "?q=", "?q=%20", "?q=" + String(repeating: "a", count: 101)])
    func `a search for nothing or too much is refused`(_ query: String) async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await client.get("/v1/search\(query)")
            #expect(answer.status == 400)
            #expect(answer.code == "request.bad_parameter")
        }
    }
}
