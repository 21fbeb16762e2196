import Chain
import Cryptography
import TestScale
import Testing

@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct LabelRouteTests {
    @Test func `unknown accounts are omitted, and bad lists are refused`() async throws {
        try await withServer(FakeChain()) { client throws in
            let (alice, treasury) = (
                FakeChain.alice.text, ModuleID.treasury.address.text(prefix: "alth")
            )
            let found = try await client.get("/v1/labels?accounts=\(alice),\(treasury)&streams=0,9")
            #expect(found.items.map { $0["name"] as? String } == ["Treasury"])
            let most = "accounts=" + Array(repeating: alice, count: 50).joined(separator: ",")
            #expect(try await client.get("/v1/labels?" + most).status == 200)
            for query in [most + "&streams=1", "accounts=alice", "streams=-1", "streams=1,"] {
                #expect(try await client.get("/v1/labels?" + query).status == 400)
            }
        }
    }

    @Test func `only the newest numbered accounts are indexed`() {
        let index = NumberedAccounts(module: InvitationID.moduleID, capacity: 3)
        func known(through last: UInt64) -> [UInt64] {
            (0...20).compactMap { index.number(of: InvitationID($0).account, through: last) }
        }
        #expect(known(through: 2) == [1, 2])
        #expect(known(through: 4) == [2, 3, 4])
        #expect(known(through: 12) == [10, 11, 12])
    }
}
