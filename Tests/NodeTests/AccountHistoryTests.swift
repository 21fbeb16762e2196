import API
import Chain
import Codec
import Cryptography
import Foundation
import Host
import Node
import Storage
import TestScale
import Testing

/// Histories of accounts, from a real node with its disk.
@Suite(.live, .serialized) struct AccountHistoryTests {
    private static func history(
        _ client: TestClient, of index: UInt8, _ query: String = ""
    ) async throws -> HistoryJSON {
        let address = Address(TestNetwork.userKey(index).publicKey).text(prefix: "alth")
        return try await client.get(
            "/v1/accounts/\(address)/history?\(query)", as: HistoryJSON.self)
    }

    /// Runs the one validator of a network while something is asked of it.
    private static func run(
        _ network: TestNetwork, _ body: (TestClient) async throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            let (node, port) = try network.node(0)
            group.addTask { try await node.run() }
            let client = try await TestClient(port: port.value())
            try await body(client)
            group.cancelAll()
        }
        try await network.waitUntilClosed()
    }

    /// Takes out what release 0.1 did not write.
    private static func forgetIndex(of network: TestNetwork) throws {
        let database = try Database(path: network.members[0].home.database, createIfMissing: false)
        let batch = WriteBatch(database)
        var rows = database.rows(.index, from: [UInt8(ascii: "a")], to: [UInt8(ascii: "b")])
        while let row = rows.next() { batch.delete(.index, row.key) }
        batch.delete(.meta, MetaKey.accountsFrom.bytes)
        batch.delete(.meta, MetaKey.accountsThrough.bytes)
        database.write(batch, sync: true)
    }

    @Test(.timeLimit(.minutes(10)))
    func `a payment is in the histories of both as soon as it is final`() async throws {
        let network = try TestNetwork(validators: 1)
        defer { network.remove() }
        try await Self.run(network) { client in
            let signed = NodeTests.transfer(network, from: 0, sequence: 0, amount: 5)
            let answer = try await client.post("/v1/txs?wait=final&timeout=60000", signed.encoded())
            #expect(answer.code == 200)
            for index in 0..<2 as Range<UInt8> {
                let history = try await Self.history(client, of: index, "kind=transfers")
                #expect(history.items.map(\.tx) == [signed.id])
                #expect(history.completeFrom == Height(1))
            }
            #expect(try await Self.history(client, of: 0, "kind=stake").items.isEmpty)
        }
    }

    @Test(.timeLimit(.minutes(10)))
    func `a home of release 0.1 gets its histories while blocks come`() async throws {
        let network = try TestNetwork(validators: 1, blockInterval: 20)
        defer { network.remove() }
        let first = NodeTests.transfer(network, from: 0, sequence: 0, amount: 5)
        let second = NodeTests.transfer(network, from: 0, sequence: 1, amount: 6)
        try await Self.run(network) { client in
            _ = try await client.post("/v1/txs?wait=final&timeout=60000", first.encoded())
        }
        try Self.forgetIndex(of: network)
        try await Self.run(network) { client in
            _ = try await client.post("/v1/txs?wait=final&timeout=60000", second.encoded())
            var history = try await Self.history(client, of: 1)
            #expect(history.items.first?.tx == second.id)
            while history.completeFrom > Height(1) {
                try await Task.sleep(for: .milliseconds(50))
                history = try await Self.history(client, of: 1)
            }
            #expect(history.items.map(\.tx) == [second.id, first.id])
        }
    }
}
