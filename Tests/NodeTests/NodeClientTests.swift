import API
import AlthingClient
import Chain
import Cryptography
import LightClient
import Node
import TestScale
import Testing

/// The library, against a real node.
@Suite(.live) struct NodeClientTests {
    private static let friend = Address(TestNetwork.userKey(9).publicKey)

    private static func pay(_ amount: UInt64, _ node: NodeClient, feeLimit: UInt64 = 1_000)
        async throws -> TransactionJSON
    {
        try await node.send(
            [.transfer(to: friend, asset: .native, amount: Amount(amount))],
            signedBy: TestNetwork.userKey(0), feeLimit: Amount(feeLimit), memo: "rent")
    }

    /// The name of the case that the work fails with.
    private static func failure(of work: () async throws -> Void) async -> String? {
        let error = await #expect(throws: NodeClientError.self) { try await work() }
        return error.map { String("\($0)".prefix { $0 != "(" }) }
    }

    @Test(.timeLimit(.minutes(10)))
    func `a program pays, checks the balance, and is told why it cannot`() async throws {
        let network = try TestNetwork(validators: 1)
        defer { network.remove() }
        try await withThrowingTaskGroup(of: Void.self) { group in
            let (running, port) = try network.node(0)
            group.addTask { try await running.run() }
            let address = "127.0.0.1:\(try await port.value())"
            let node = try await NodeClient(address, genesisHash: network.genesis.hash)
            #expect(try await Self.pay(70_000, node).status == "ok")
            #expect(
                try await node.balance(of: Self.friend).amount == Amount(70_000))
            let nobody = Address(TestNetwork.userKey(8).publicKey)
            #expect(try await node.balance(of: nobody).amount == .zero)
            #expect(try await node.get(Routes.status).height >= node.light.height)

            #expect(
                await Self.failure { _ = try await NodeClient(address, genesisHash: .zero) }
                    == "otherChain")
            #expect(await Self.failure { _ = try await Self.pay(1 << 60, node) } == "wouldFail")
            #expect(
                await Self.failure { _ = try await Self.pay(5, node, feeLimit: 1) } == "feeTooHigh")
            #expect(
                await Self.failure { _ = try await node.get(Routes.block, "999999") } == "refused")
            let other = try LightClient(try TestNetwork(validators: 2, like: network).genesis)
            let misled = try await NodeClient(
                address, genesisHash: network.genesis.hash, light: other)
            await #expect(throws: LightClientError.self) {
                try await misled.balance(of: Self.friend)
            }
            group.cancelAll()
        }
        try await network.waitUntilClosed()
    }
}
