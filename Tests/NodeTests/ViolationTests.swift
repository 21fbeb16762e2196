import Chain
import Codec
import Cryptography
import Host
import Storage
import TestScale
import Testing

@testable import Node

@Suite(.live) struct ViolationTests {
    /// Records a session deposit that the deposit account does not hold.
    private static func plantDebt(to account: Address, in network: TestNetwork) throws {
        let data = try DataFolder.open(network.members[0].home, genesis: network.genesis)
        data.blocks.tables.write([
            .put(.values, StateKey.recordDeposit(account, kind: 0).bytes, Amount(1 << 40).encoded())
        ])
    }

    @Test(.timeLimit(.minutes(10)))
    func `a node survives, reports and bans a transaction that breaks an invariant`() async throws {
        let network = try TestNetwork(validators: 1)
        defer { network.remove() }
        let good = NodeTests.transfer(network, from: 0, sequence: 0, amount: 5)
        try Self.plantDebt(to: good.transaction.sender, in: network)
        let key = TestNetwork.userKey(0)
        let session = Session(
            key: .ed25519(TestNetwork.userKey(9).publicKey),
            may: Array(Session.Permission.allCases.prefix(1)), until: Timestamp(1 << 60), lane: 1,
            daily: [])
        var transaction = good.transaction
        transaction.actions = [.account(.grant(session)), .account(.revoke(session.key))]
        let signature = key.sign(transaction.signBytes(genesisHash: network.genesis.hash))
        let bad = SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: key.publicKey, signature: signature)])
        try await withThrowingTaskGroup(of: Void.self) { group in
            let (node, port) = try network.node(0)
            group.addTask { try await node.run() }
            let client = try await TestClient(port: port.value())
            let simulation = try await client.post("/v1/txs/simulate", bad.encoded()).text
            try #require(simulation.contains("node.broken_invariant"))
            #expect(try await client.post("/v1/txs", bad.encoded()).code == 202)
            _ = try await client.waitForHeight(client.status().height + 4)
            #expect(
                try await client.post("/v1/txs", bad.encoded()).text.contains(
                    "node.broken_invariant"))
            // Its sequence is still free.
            #expect(
                try await client.post("/v1/txs?wait=final&timeout=60000", good.encoded()).code
                    == 200)
            let metrics = try await client.text("/metrics")
            for stage in ["simulation", "building"] {
                #expect(metrics.contains("ledger_broken_invariants_total{stage=\"\(stage)\"} 1"))
            }
            group.cancelAll()
        }
    }
}
