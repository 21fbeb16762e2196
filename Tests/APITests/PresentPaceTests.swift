import Chain
import TestScale
import Testing

@testable import API
@testable import APIServer

/// Dates of heights to come follow the blocks of now, whatever happened before them.
@Suite(.live, .timeLimit(.minutes(10)))
struct PresentPaceTests {
    private static let day: UInt64 = 86_400

    /// Expects the next election after as many seconds for each block that is left.
    private func expect(_ seconds: Int, forEachBlockOf chain: FakeChain) async throws {
        try await withServer(chain) { client in
            let staking = try await client.get("/v1/staking")
            let status = try await client.get("/v1/status")
            let election = try #require(staking["nextElection"] as? [String: Any])
            let expected = try #require(election["expected"] as? [String: Any])
            let time = try #require(expected["atMs"] as? Int)
            let now = try #require(status.int("timeMs"))
            let blocks =
                try #require(election["height"] as? Int) - (try #require(status.int("height")))
            #expect(blocks > 100)
            #expect(time - now == blocks * seconds * 1_000)
        }
    }

    @Test(arguments: [2, 9, 40])
    func `an old genesis does not slow what is told`(_ blocks: Int) async throws {
        let chain = FakeChain()
        chain.makeBlock(afterSeconds: 342 * Self.day)
        for _ in 1..<blocks { chain.makeBlock(afterSeconds: 2) }
        try await expect(2, forEachBlockOf: chain)
    }

    @Test func `a standstill tells nothing of the blocks after it`() async throws {
        let chain = FakeChain()
        chain.makeBlocks(50)
        chain.makeBlock(afterSeconds: 3 * Self.day)
        chain.makeBlocks(5)
        try await expect(1, forEachBlockOf: chain)
    }

    @Test func `a pace that changed is told soon`() async throws {
        let chain = FakeChain()
        chain.makeBlocks(60)
        for _ in 0..<40 { chain.makeBlock(afterSeconds: 5) }
        try await expect(5, forEachBlockOf: chain)
    }
}
