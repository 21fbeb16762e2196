import API
import Chain
import Testing

@testable import Node

@Suite struct StartLogTests {
    @Test func `a node names its chain and role at once, and then its first block`() throws {
        let chain = try #require(ChainID("test-1"))
        let health = HealthJSON(role: "validator", shouldVote: true, problems: [])
        var log = StartLog()
        let lines = [0, 0, 2, 3].map { log.note(health, on: chain, at: Height($0)) }
        #expect(
            lines == [
                ["Joined test-1 as a validator. Waiting for the first block."], [],
                ["Block 2 is final. Progress is logged at intervals."], [],
            ])
    }

    @Test func `waiting for the launch is healthy`() {
        #expect(HealthJSON(problems: [.init(.genesis, "Not yet.")]).healthy)
    }
}
