import Chain
import Codec
import Cryptography
import TestScale
import Testing

@Suite(.live, .timeLimit(.minutes(10)))
struct TransactionStatusTests {
    private let chain = FakeChain()

    /// Asks without signatures, as the holder of a half-signed file does.
    private func status(_ signed: SignedTransaction, _ client: Client) async throws -> String? {
        let unsigned = SignedTransaction(transaction: signed.transaction, signatures: [])
        let answer = try await client.post("/v1/txs/status", unsigned.encoded())
        return answer["unused"] as? Bool == true ? "unused" : answer.string("status")
    }

    @Test(arguments: [0, 7] as [UInt16])
    func `every status is reported, and pruning never denies a payment`(lane: UInt16) async throws {
        let paid = chain.transfer(lane: lane, validUntil: 5)
        let rival = chain.transfer(amount: 2_000, lane: lane, validUntil: 5)
        let failed = chain.transfer(amount: .max / 2, lane: lane, sequence: 1, validUntil: 5)
        let unsent = chain.transfer(lane: lane, sequence: 2, validUntil: 5)
        try await withServer(chain) { client in
            func expect(_ expected: String...) async throws {
                for (one, expected) in zip([paid, rival, failed, unsent], expected) {
                    let found = try await status(one, client)
                    #expect(found == expected)
                }
            }
            let path = "/v1/txs/\(paid.id.hex)/status"
            try await expect("unused", "unused", "unused", "unused")
            #expect(try await client.get(path).string("status") == "unknown")
            _ = try await client.post("/v1/txs", paid.encoded())
            try await expect("pending", "pending", "unused", "unused")
            #expect(try await client.get(path).string("status") == "pending")
            chain.makeBlock()
            chain.makeBlock(of: [failed])
            try await expect("succeeded", "replaced", "failed", "unused")
            #expect(try await client.get(path).string("status") == "succeeded")
            chain.makeBlocks(70)
            try await expect("succeeded", "replaced", "failed", "expired")
            chain.prune(below: 4)
            let lookup = try await client.get("/v1/txs/\(paid.id.hex)")
            #expect(lookup.string("hint")?.contains("archive node") == true)
            try await expect("unknown", "unknown", "unknown", lane == 0 ? "expired" : "unknown")
            #expect(try await client.get(path).string("status") == "unknown")
        }
    }

    @Test func `a transaction that lost its signers may have been executed as a copy`() async throws
    {
        let signed = chain.transfer()
        try await withServer(chain) { client in
            _ = try await client.post("/v1/txs", signed.encoded())
            chain.dropAll(Refusal(.wrongSigners(FakeChain.alice.address)))
            let answer = try await client.get("/v1/txs/\(signed.id.hex)/status")
            #expect(answer.string("status") == "unknown")
        }
    }
}
