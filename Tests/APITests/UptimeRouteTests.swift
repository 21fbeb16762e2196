import Chain
import Cryptography
import Ledger
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct UptimeRouteTests {
    @Test func `a validator's uptime is told by epoch`() async throws {
        let chain = FakeChain()
        chain.makeBlocks(3)
        try await withServer(chain) { client in
            for id in ["0", FakeChain.validator.text] {
                let answer = try await client.get("/v1/validators/\(id)/uptime")
                #expect(answer.int("completeFrom") == 0)
                #expect(answer.next == nil)
                let epoch = try #require(answer.items.first)
                #expect(answer.items.count == 1)
                #expect(epoch["epoch"] as? Int == 0)
                #expect(epoch["blocks"] as? Int == 3)
                #expect(epoch["votes"] as? Int == 0)
                #expect((epoch["expected"] as? Int ?? 0) >= 3)
                #expect(epoch["done"] as? Int == epoch["led"] as? Int)
            }
            #expect(try await client.get("/v1/validators/7/uptime").status == 404)
            #expect(
                try await client.get("/v1/validators/0/uptime?cursor=x").code
                    == "request.bad_parameter")
            for query in ["cursor=0", "cursor=18446744073709551615&limit=1", "limit=100"] {
                #expect(try await client.get("/v1/validators/0/uptime?\(query)").status == 200)
            }
        }
    }
}
