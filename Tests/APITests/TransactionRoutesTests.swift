import Chain
import Codec
import Cryptography
import Foundation
import StateQueries
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct TransactionRoutesTests {
    private func batch(_ transactions: [SignedTransaction]) -> [UInt8] {
        var writer = ByteWriter()
        writer.writeList(transactions)
        return writer.bytes
    }

    @Test func `a transaction in binary is taken and named by its hash`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            let answer = try await client.post("/v1/txs", transaction.encoded())
            #expect(answer.status == 202)
            #expect(answer.keys == ["hash"])
            #expect(answer.string("hash") == transaction.id.hex)
            #expect(chain.mempoolCount == 1)
        }
    }

    @Test func `digits are taken in UTF-8 only, and without their type get a hint`()
        async throws
    {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            let digits = Array((transaction.encoded().hex + "\r\n").utf8)
            let utf16: [UInt8] = [0xFF, 0xFE] + digits.flatMap { [$0, 0] }
            let refused = try await client.post("/v1/txs", utf16, type: "text/plain")
            #expect(refused.string("hint")?.contains("UTF-8") == true)
            let marked: [UInt8] = [0xEF, 0xBB, 0xBF] + digits
            let taken = try await client.post("/v1/txs", marked, type: "text/plain")
            #expect(taken.string("hash") == transaction.id.hex)
            let untyped = try await client.post("/v1/txs", marked)
            #expect(untyped.string("hint")?.contains("text/plain") == true)
        }
    }

    @Test(arguments: ["text/plain", "TEXT/Plain; charset=UTF-8"])
    func `a transaction in hexadecimal digits is taken`(type: String) async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            let digits = Array((transaction.encoded().hex + "\n").utf8)
            let answer = try await client.post("/v1/txs", digits, type: type)
            #expect(answer.status == 202)
            #expect(answer.string("hash") == transaction.id.hex)
        }
    }

    @Test func `the same transaction again is no error, before and after it is final`()
        async throws
    {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            for _ in 0..<2 {
                let answer5 = try await client.post("/v1/txs", transaction.encoded())
                #expect(answer5.status == 202)
            }
            chain.makeBlock()
            let answer = try await client.post("/v1/txs", transaction.encoded())
            #expect(answer.status == 202)
            #expect(answer.string("hash") == transaction.id.hex)
            #expect(chain.mempoolCount == 0)
        }
    }

    @Test func `a refused transaction has a problem with its code and a hint`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let late = chain.transfer(validUntil: 0)
            let answer = try await client.post("/v1/txs", late.encoded())
            #expect(answer.status == 422)
            #expect(answer.headers["content-type"] == "application/problem+json")
            #expect(
                answer.keys == [
                    "code", "detail", "details", "facts", "hint", "status", "title", "type",
                ])
            #expect(answer.code == "tx.expired")
            #expect(answer.int("status") == 422)
            #expect(answer.string("type") == "urn:althing:error:tx.expired")
            let forged = chain.transfer(signer: FakeChain.bob)
            let answer6 = try await client.post("/v1/txs", forged.encoded())
            #expect(answer6.code == "tx.wrong_signers")
        }
    }

    @Test(arguments: [
        ("pool.full", 503), ("pool.busy", 503), ("node.stopping", 503), ("tx.expired", 422),
        ("pool.lane_full", 422),
    ])
    func `only what is no fault of the transaction is an unavailable service`(
        code: String, status: Int
    ) {
        let chain = FakeChain()
        let problem = Problem(
            Refusal(Reason(code), mayBeCuredByWaiting: true),
            chain.access().chain, DeadlineDates(after: chain.status))
        #expect(problem.kind == ProblemKind(UInt16(status), code))
    }

    @Test(arguments: [
        ([UInt8](), "application/octet-stream"), ([1, 2, 3], "application/octet-stream"),
        ([UInt8](repeating: 255, count: 1_000), "application/octet-stream"),
        (Array("zz".utf8), "text/plain"), (Array("abc".utf8), "text/plain"),
    ])
    func `bytes that are no transaction are refused with a reason`(
        body: [UInt8], type: String
    ) async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await client.post("/v1/txs", body, type: type)
            #expect(answer.status == 400)
            #expect(answer.code == "tx.malformed")
            #expect(answer.string("detail")?.isEmpty == false)
        }
    }

    @Test func `a byte after a transaction is refused`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let answer = try await client.post("/v1/txs", chain.transfer().encoded() + [0])
            #expect(answer.code == "tx.malformed")
            #expect(chain.mempoolCount == 0)
        }
    }

    @Test func `a body above 64 KiB is no transaction`() async throws {
        try await withServer(FakeChain()) { client in
            let most = [UInt8](repeating: 0, count: Limits.transactionBytesMax)
            let answer7 = try await client.post("/v1/txs", most)
            #expect(answer7.status == 400)
            let answer = try await client.post("/v1/txs", most + [0])
            #expect(answer.status == 413)
            #expect(answer.code == "request.too_large")
        }
    }

    @Test func `a simulation refuses what the pool would refuse`() async throws {
        let chain = FakeChain()
        let forged = chain.transfer(signer: FakeChain.bob)
        var broken = chain.transfer()
        broken = SignedTransaction(
            transaction: broken.transaction,
            signatures: [
                TransactionSignature(
                    key: FakeChain.alice.key, signature: FakeChain.alice.sign([1, 2, 3]))
            ])
        let refused = [
            forged, broken, chain.transfer(sequence: 64), chain.transfer(validUntil: 0),
            chain.transfer(from: FakeChain.nobody),
        ]
        try await withServer(chain) { client in
            for transaction in refused {
                let simulated = try await client.post("/v1/txs/simulate", transaction.encoded())
                let sent = try await client.post("/v1/txs", transaction.encoded())
                #expect(sent.status == 422)
                #expect(simulated.string("code") == sent.code)
            }
            for sequence in [0, 63] as [UInt64] {
                let transaction = chain.transfer(sequence: sequence)
                let simulated = try await client.post("/v1/txs/simulate", transaction.encoded())
                #expect(simulated.string("code") == "ok")
                let sent = try await client.post("/v1/txs", transaction.encoded())
                #expect(sent.status == 202)
            }
        }
    }

    /// Clients try a transaction before they settle its fee, so that the trial must not fail by it.
    @Test func `a simulation says what the pool has against it, and which fee gets in`()
        async throws
    {
        let chain = FakeChain()
        let refusal = Refusal(Reason("pool.full"), mayBeCuredByWaiting: true)
        let signed = chain.transfer()
        let unsigned = SignedTransaction(transaction: signed.transaction, signatures: [])
        try await withServer(chain) { client in
            let before = try await client.post("/v1/txs/simulate", signed.encoded())
            #expect(before["pool"] is NSNull)
            var outbid = refusal
            outbid.leastFee = Amount(2_500_000)
            chain.object(outbid)
            for (transaction, code) in [(signed, "pool.full"), (unsigned, "ok")] {
                let answer = try await client.post("/v1/txs/simulate", transaction.encoded())
                #expect(answer.string("code") == code)
                #expect(answer.string("gasUsed") != "0")
                let pool = answer["pool"] as? [String: Any]
                #expect(pool?["code"] as? String == "pool.full")
                #expect(pool?["leastFee"] as? String == "2500000")
                #expect(pool?["hint"] as? String == "Offer at least 2.5 ALT.")
            }
            chain.object(refusal)
            let answer = try await client.post("/v1/txs/simulate", signed.encoded())
            #expect(answer.string("hint") == "Raise the maximum fee, or wait.")
        }
    }

    @Test func `a batch answers each transaction with its hash or the reason`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transactions = [
                chain.transfer(sequence: 0), chain.transfer(validUntil: 0),
                chain.transfer(sequence: 1), chain.transfer(sequence: 500),
            ]
            let answer = try await client.post("/v1/txs/batch", batch(transactions))
            #expect(answer.status == 200)
            #expect(answer.keys == ["accepted", "results"])
            #expect(answer.int("accepted") == 2)
            let results = answer["results"] as? [[String: Any]] ?? []
            #expect(
                results.map { $0["hash"] as? String } == transactions.map { $0.id.hex })
            #expect(
                results.map { $0["code"] as? String }
                    == [nil, "tx.expired", nil, "tx.sequence_too_high"])
            #expect(results[1]["error"] as? String != nil)
            #expect(chain.mempoolCount == 2)
        }
    }

    @Test(arguments: [0, 1, 3] as [UInt8])
    func `the answer to a batch that was taken whole is the encoder's`(count: UInt8) {
        let ids = (0..<count).map { Digest(.block, [$0]) }
        let answer = BatchJSON(ids.map { BatchJSON.Entry(hash: $0, refusal: nil) })
        #expect(Array(BatchJSON.text(accepting: ids).utf8) == json(answer))
    }

    @Test func `a batch may be empty and may be final already`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let empty = try await client.post("/v1/txs/batch", batch([]))
            #expect(empty.int("accepted") == 0)
            let transactions = batch([chain.transfer()])
            _ = try await client.post("/v1/txs/batch", transactions)
            chain.makeBlock()
            let again = try await client.post("/v1/txs/batch", transactions)
            #expect(again.int("accepted") == 1)
        }
    }

    @Test func `a batch that cannot be read names the transaction`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let bytes = batch([chain.transfer(), chain.transfer()]).dropLast()
            let answer = try await client.post("/v1/txs/batch", Array(bytes))
            #expect(answer.string("detail")?.contains("at index 1") == true)
        }
    }

    @Test func `a batch with garbage is refused as a whole`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let bytes = batch([chain.transfer()]) + [9]
            let answer = try await client.post("/v1/txs/batch", bytes)
            #expect(answer.status == 400)
            #expect(answer.code == "tx.malformed_batch")
            #expect(chain.mempoolCount == 0)
        }
    }

    @Test func `a batch of a megabyte is read, one byte more is not`() async throws {
        try await withServer(FakeChain()) { client in
            let most = [UInt8](repeating: 1, count: 1 << 20)
            let answer8 = try await client.post("/v1/txs/batch", most)
            #expect(answer8.status == 400)
            let answer = try await client.post("/v1/txs/batch", most + [0])
            #expect(answer.status == 413)
            #expect(answer.code == "request.too_large")
        }
    }

    @Test func `waiting for finality answers with the fate of the transaction`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer(memo: "rent")
            async let waiting = client.post(
                "/v1/txs?wait=final&timeout=60000", transaction.encoded())
            while chain.mempoolCount == 0 {
                await Task.yield()
            }
            chain.makeBlock()
            let answer = try await waiting
            #expect(answer.status == 200)
            #expect(answer.string("hash") == transaction.id.hex)
            #expect(answer.string("status") == "ok")
            #expect(answer.int("height") == 1)
        }
    }

    @Test(arguments: ["wait=final", "wait=final&timeout=60000"])
    func `waiting for a transaction that is final already ends at once`(
        query: String
    ) async throws {
        let chain = FakeChain()
        chain.makeBlock(of: [chain.transfer()])
        try await withServer(chain) { client in
            let answer = try await client.post("/v1/txs?\(query)", chain.transfer().encoded())
            #expect(answer.status == 200)
            #expect(answer.string("status") == "ok")
        }
    }

    @Test func `waiting longer than allowed ends with the hash`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            let answer = try await client.post(
                "/v1/txs?wait=final&timeout=20", transaction.encoded())
            #expect(answer.status == 504)
            #expect(answer.code == "tx.timeout")
            let details = answer["details"] as? [String: Any]
            #expect(details?["hash"] as? String == transaction.id.hex)
        }
    }

    @Test(arguments: ["wait=maybe", "wait=final&timeout=0", "wait=final&timeout=60001"])
    func `a wait that is not offered is refused`(query: String) async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let answer = try await client.post("/v1/txs?\(query)", chain.transfer().encoded())
            #expect(answer.status == 400)
            #expect(answer.code == "request.bad_parameter")
            #expect(chain.mempoolCount == 0)
        }
    }

    @Test func `a final transaction is shown with its receipt`() async throws {
        let chain = FakeChain()
        let transaction = chain.transfer(memo: "rent")
        let block = chain.makeBlock(of: [transaction])
        try await withServer(chain) { client in
            let answer = try await client.get("/v1/txs/\(transaction.id.hex)")
            #expect(answer.status == 200)
            #expect(
                answer.keys == [
                    "actions", "code", "error", "events", "facts", "fee", "feePayer", "gasLimit",
                    "gasUsed", "hash", "height", "hint", "index", "lane", "maxFee", "memo",
                    "memoText", "sender", "sequence", "status", "validUntil",
                ])
            #expect(answer.string("status") == "ok")
            #expect(answer.string("code") == "ok")
            #expect(answer.int("height") == 1)
            #expect(answer.int("index") == 0)
            #expect(answer.string("sender") == FakeChain.alice.text)
            #expect(answer.string("sequence") == "0")
            #expect(answer.string("memo") == "72656e74")
            #expect(answer.string("memoText") == "rent")
            #expect(answer.string("fee") == String(block.receipts[0].fee.value))
            let action = (answer["actions"] as? [[String: Any]])?.first
            #expect(action.map { Set($0.keys) } == ["amount", "asset", "to", "type"])
            #expect(action?["type"] as? String == "transfer")
            #expect(action?["amount"] as? String == "1000")
            #expect(action?["to"] as? String == FakeChain.bob.text)
            let event = (answer["events"] as? [[String: Any]])?.first
            #expect(event?["type"] as? String == "transferred")
            #expect(event?["from"] as? String == FakeChain.alice.text)
            #expect(answer.headers["etag"] != nil)
            // Until the epoch ends, a standstill moves the dates that it may have told.
            #expect(answer.headers["cache-control"] == "no-cache")
        }
    }

    @Test func `a transaction that failed says why`() async throws {
        let chain = FakeChain()
        let transaction = chain.transfer(amount: 2_000_000_000_000)
        chain.makeBlock(of: [transaction])
        try await withServer(chain) { client in
            let answer = try await client.get("/v1/txs/\(transaction.id.hex)")
            #expect(answer.string("status") == "failed")
            #expect(answer.string("code") == "bank.insufficient_funds")
            #expect(answer.string("error")?.isEmpty == false)
        }
    }

    @Test func `a transaction in the mempool is pending`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            _ = try await client.post("/v1/txs", transaction.encoded())
            let answer = try await client.get("/v1/txs/\(transaction.id.hex)")
            #expect(answer.status == 200)
            #expect(answer.string("status") == "pending")
            #expect(answer.int("height") == nil)
            #expect(answer.headers["etag"] == nil)
        }
    }

    /// The node asks its store, then its pool: a block may be written in between.
    @Test func `a transaction whose block is written while it is asked for is found`() async throws
    {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            _ = try await client.post("/v1/txs", transaction.encoded())
            chain.writeWhenAsked()
            let answer = try await client.get("/v1/txs/\(transaction.id.hex)")
            #expect(answer.status == 200)
            #expect(answer.string("status") == "ok")
        }
    }

    @Test func `a transaction that the node let go of says why`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let transaction = chain.transfer()
            _ = try await client.post("/v1/txs", transaction.encoded())
            let reason = Reason(
                "tx.dropped", ["cause": .word("waitedTooLong"), "blocks": .number(20_000)])
            chain.dropAll(Refusal(reason, mayBeCuredByWaiting: true))
            let answer = try await client.get("/v1/txs/\(transaction.id.hex)")
            #expect(answer.status == 404)
            #expect(answer.code == "tx.dropped")
            #expect(
                answer.string("detail")
                    == "The node dropped the transaction: it was not included within 20000 blocks.")
            #expect((answer["facts"] as? [String: Any])?.keys.sorted() == ["blocks", "cause"])
            let details = answer["details"] as? [String: Any]
            #expect(details?["mayStillHappen"] as? String == "true")
        }
    }

    @Test func `an unknown transaction is not found, a wrong hash is a bad parameter`()
        async throws
    {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let unknown = try await client.get("/v1/txs/\(chain.transfer().id.hex)")
            #expect(unknown.status == 404)
            #expect(unknown.code == "tx.not_found")
            let wrong = try await client.get("/v1/txs/12")
            #expect(wrong.status == 400)
            #expect(wrong.code == "request.bad_parameter")
        }
    }

    @Test func `a simulation tells cost and outcome and changes nothing`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let signed = chain.transfer()
            let unsigned = SignedTransaction(transaction: signed.transaction, signatures: [])
            let answer = try await client.post("/v1/txs/simulate", unsigned.encoded())
            #expect(answer.status == 200)
            #expect(
                answer.keys == [
                    "code", "error", "events", "facts", "fee", "gasUsed", "hint", "pool",
                    "proposals",
                ])
            #expect(answer.code == "ok")
            #expect(answer.string("gasUsed").flatMap { UInt64($0) } ?? 0 > 0)
            #expect((answer["events"] as? [Any])?.count == 1)
            let late = SignedTransaction(
                transaction: chain.transfer(validUntil: 0).transaction, signatures: [])
            let answer9 = try await client.post("/v1/txs/simulate", late.encoded())
            #expect(answer9.code == "tx.expired")
            #expect(chain.mempoolCount == 0)
        }
    }
}
