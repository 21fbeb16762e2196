import Chain
import Host
import Storage
import TestScale
import Testing

@testable import Node

@Suite(.live, .timeLimit(.minutes(10))) struct EpochReplayTests {
    @Test func `the stored blocks alone give the proofs of epochs with other sets`() async throws {
        var network = try TestNetwork(validators: 1)
        defer { network.remove() }
        try network.genesis.parameters.set("consensus.idleInterval", to: .integer(50))
        try network.genesis.parameters.set("consensus.epochLength", to: .integer(8))
        try await withThrowingTaskGroup(of: Void.self) { group in
            let (node, port) = try network.node(0)
            group.addTask { try await node.run() }
            _ = try await TestClient(port: port.value()).waitForHeight(6 * 8 + 2)
            group.cancelAll()
        }
        try await network.waitUntilClosed()
        let blocks = try DataFolder.open(network.members[0].home, genesis: network.genesis).blocks
        let epochs = (0...5).map { Epoch($0) }
        let kept = try epochs.map { try #require(blocks.epochProof($0)) }
        // Rewards have changed the validator's power.
        #expect(kept[0].validators != kept[5].validators)

        let first = UInt8(ascii: "e")
        blocks.tables.write([.deleteAll(.certificates, from: [first], to: [first + 1])])
        #expect(blocks.oldestEpochProof == nil)
        var replay = EpochReplay(network.genesis, blocks, through: Epoch(5))
        while replay.step() {}
        #expect(epochs.map(blocks.epochProof) == kept)
    }
}
