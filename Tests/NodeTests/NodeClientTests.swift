import API
import AlthingClient
import Chain
import Cryptography
import Foundation
import FoundationNetworking
import LightClient
import Node
import Synchronization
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

    private static func balances(of account: Address, _ node: NodeClient) async throws -> [Amount] {
        let name = account.text(prefix: node.genesis.prefix)
        return try await node.verified(Routes.account, name).value.balances.map(\.amount)
    }

    /// The name of the case that the work fails with.
    private static func failure(of work: () async throws -> Void) async -> String? {
        let error = await #expect(throws: NodeClientError.self) { try await work() }
        return error.flatMap { Mirror(reflecting: $0).children.first?.label }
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
            #expect(try await Self.balances(of: Self.friend, node) == [Amount(70_000)])
            let nobody = Address(TestNetwork.userKey(8).publicKey)
            #expect(try await Self.balances(of: nobody, node).isEmpty)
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
                try await Self.balances(of: Self.friend, misled)
            }
            try await Self.checkGenesisDownload(address, network.genesis)
            try await Self.checkVerifiedReads(node)
            try await Self.checkSigners(node)
            try await Self.checkMotions(node)
            try await Self.checkRepeats(node)
            try await Self.checkOutcomes(node, address)
            try await Self.checkConcurrentPayments(node)
            group.cancelAll()
        }
        try await network.waitUntilClosed()
    }
}

extension NodeClientTests {
    @Test(.timeLimit(.minutes(10)))
    func `after the trusting period, a client only defends an account`() async throws {
        var network = try TestNetwork(validators: 4)
        defer { network.remove() }
        network.genesis.parameters = Parameters(kind: .test)
        network.genesis.time = network.genesis.time.lowered(by: 60 * Milliseconds.day)
        // Outside a devnet, the startup watch would withhold all votes for 13 seconds.
        for index in 0..<4 { network.members[index].configuration.watchMilliseconds = 0 }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for index in 1..<4 {
                let (peer, _) = try network.node(index)
                group.addTask { try await peer.run() }
            }
            let (running, port) = try network.node(0)
            group.addTask { try await running.run() }
            // A payment waits only ten seconds, which must not include the network's startup.
            _ = try await TestClient(port: port.value()).waitForHeight(1)
            let node = try await NodeClient(
                "127.0.0.1:\(try await port.value())", genesisHash: network.genesis.hash)
            #expect(!node.canVerify)
            await #expect(throws: BlockTrustError.trustingPeriodExpired) {
                try await Self.pay(70_000, node)
            }
            await #expect(throws: BlockTrustError.trustingPeriodExpired) {
                try await node.get(Routes.chain)
            }
            #expect(node.unsettled.isEmpty)

            let error = await #expect(throws: NodeClientError.self) {
                try await node.send(
                    [.account(.revokeAll)], signedBy: TestNetwork.userKey(0),
                    feeLimit: Amount(100_000))
            }
            #expect(error?.description == NodeClientError.unproven.description)
            let sent = try #require(node.unsettled.first)
            #expect(try await node.unverified(Routes.transaction, sent.id.hex).status == "ok")
            group.cancelAll()
        }
        try await network.waitUntilClosed()
    }

    private static func checkMotions(_ node: NodeClient) async throws {
        func send(_ action: Action, by index: UInt8) async throws -> TransactionJSON {
            try await node.send(
                [action], signedBy: TestNetwork.userKey(index), feeLimit: Amount(100_000))
        }
        let members = [1, 2].map { Address(TestNetwork.userKey($0).publicKey) }.sorted()
        _ = try await send(
            .committee(.create(name: "crew", Roster(members, threshold: 2))), by: 1)
        let crew = try #require(try await node.verified(Routes.committees).value.items.first)
        let content = MotionContent(
            committee: try Address(text: crew.address.text, prefix: node.genesis.prefix),
            title: "Lower", actions: [.committee(.setMembers(Roster(members, threshold: 1)))])
        _ = try await send(.openMotion(content), by: 1)
        _ = try await send(.approve(node.verified(Routes.motion, "1").value), by: 2)
        let approved = try await node.verified(Routes.motion, "1").value
        #expect(approved.approvals.count == 2)
        _ = try await send(.execute(approved), by: 1)
        // Twelve later motions leave only this one's hash in the state.
        let later = (2...13).flatMap {
            [
                Action.openMotion(content),
                .committee(.execute(MotionID($0), contentHash: content.hash)),
            ]
        }
        let result = try await node.send(
            later, signedBy: TestNetwork.userKey(1), feeLimit: Amount(1_000_000))
        #expect(result.status == "ok")
        let ended = try await node.verified(Routes.motion, "1").value
        #expect(ended.status == .executed && ended.actions?.count == 1)
    }

    private static func signedPayment(_ memo: String, _ node: NodeClient) async throws
        -> SignedTransaction
    {
        let transaction = try await node.build(
            [.transfer(to: friend, asset: .native, amount: Amount(70_000))],
            from: Address(TestNetwork.userKey(0).publicKey), feeLimit: Amount(1_000), memo: memo)
        return node.sign(transaction, with: TestNetwork.userKey(0))
    }

    private static func checkRepeats(_ node: NodeClient) async throws {
        let first = try await signedPayment("rent", node)
        try await node.broadcast(first)
        let second = try await signedPayment("deposit", node)
        #expect(second.transaction.sequence == first.transaction.sequence + 1)
        #expect(try await node.submit(second).status == "ok")
        // The first has been executed, but the program has not learnt that.
        #expect(await failure { _ = try await pay(70_000, node) } == "unsettled")
        #expect(node.unsettled.map(\.id) == [first.id])
        let status = try await node.status(of: first.transaction)
        #expect(status.status == .succeeded && status.hash == first.id)
        for _ in 0..<2 { #expect(try await pay(70_000, node).status == "ok") }
        #expect(try await balances(of: friend, node) == [Amount(280_000)])
    }

    private static func checkOutcomes(_ node: NodeClient, _ address: String) async throws {
        let loser = try await signedPayment("loser", node)
        #expect(try await node.status(of: loser.transaction).status == .pending)
        var late = loser.transaction
        late.validUntil = node.light.height
        #expect(try await node.status(of: late).status == .expired)

        let winner = try await pay(1, node)
        #expect(try await node.get(Routes.transaction, winner.hash.hex).status == "ok")
        let other = try NodeClient(address, genesis: node.genesis)
        let status = try await other.status(of: loser.transaction)
        #expect(status.status == .replaced && status.hash == winner.hash)
        #expect(await failure { _ = try await node.submit(loser) } == "notExecuted")
        #expect(node.unsettled.isEmpty)
    }

    private static func checkConcurrentPayments(_ node: NodeClient) async throws {
        try await withThrowingTaskGroup(of: TransactionJSON.self) { group in
            for amount in 1...UInt64(8) { group.addTask { try await pay(amount, node) } }
            for try await result in group { #expect(result.status == "ok") }
        }
        #expect(try await balances(of: friend, node) == [Amount(280_037)])
        #expect(node.unsettled.isEmpty)
    }

    private struct WrongSigner: TransactionSigner {
        let inner = SoftwareSigner(TestNetwork.userKey(0))
        var key: AccountKey { inner.key }

        func signature(for signBytes: [UInt8]) -> TransactionSignature {
            inner.signature(for: signBytes.reversed())
        }
    }

    private static func checkVerifiedReads(_ node: NodeClient) async throws {
        let name = friend.text(prefix: node.genesis.prefix)
        let before = try await node.verified(Routes.account, name)
        let paid = try await pay(5, node)
        #expect(
            try await node.verified(Routes.account, name).value.balances.map(\.amount) == [
                Amount(70_005)
            ])
        let past = try await node.verified(Routes.account, name, at: before.header.height)
        #expect(past.value.balances.map(\.amount) == [Amount(70_000)])
        #expect(await failure { _ = try await node.verified(Routes.proposal, "9") } == "refused")
        await #expect(throws: BlockTrustError.self) {
            try await node.verified(Routes.chain, maxAge: .seconds(-1))
        }

        let proven = try await node.verifiedReceipt(of: paid.hash)
        var other = proven.signed.transaction
        #expect(proven.receipt.status.isOK && !proven.rulesOut(other))
        other.memo = []
        #expect(proven.rulesOut(other))
        other.sequence += 1
        #expect(!proven.rulesOut(other))

        let events = node.events(since: Cursor(endOf: before.header.height))
        #expect(try await events.first { $0.first.tx != nil }?.first.tx == paid.hash)
    }

    private static func checkGenesisDownload(_ address: String, _ genesis: Genesis) async throws {
        let received = Mutex(0)
        let saved = try await NodeClient.downloadGenesis(from: address, hash: genesis.hash) {
            count in received.withLock { $0 = count }
        }
        let status = try await NodeClient(address, genesis: saved).get(Routes.status)
        #expect(saved == genesis)
        #expect(status.genesisBytes == Number(received.withLock { $0 }))

        let connection = try #require(NodeConnection(address))
        var request = try connection.request(Routes.genesis)
        let head = try await NodeTransport(timeout: .seconds(30)).fetch(request).head
        #expect(head.headers["content-encoding"] == "gzip")
        #expect(head.headers["cache-control"] == "no-cache")
        request.setValue(head.headers["etag"], forHTTPHeaderField: "If-None-Match")
        #expect(try await connection.reply(to: request).status == 304)
    }

    private static func checkSigners(_ node: NodeClient) async throws {
        let signers = [
            SoftwareSigner(TestNetwork.userKey(9)), SoftwareSigner(TestNetwork.userKey(0)),
        ]
        let payer = Address(TestNetwork.userKey(0).publicKey)
        let all = Action.transfer(to: payer, asset: .native, amount: Amount(70_005))
        let sponsored = try await node.build(
            [all], from: friend, lane: 3, feePayer: payer, feeLimit: Amount(1_000))
        #expect(try await node.simulate(sponsored).code == "ok")
        await #expect(throws: InvalidSignatureError.self) {
            try await node.sign(sponsored, with: [WrongSigner()])
        }
        let signed = try await node.sign(sponsored, with: signers)
        try await node.broadcast(signed)
        #expect(try await node.submit(signed).status == "ok")

        // A lane restarts once its transactions expire, so a rival counts only within its lifetime.
        let proven = try await node.verifiedReceipt(of: signed.id)
        var other = sponsored
        other.memo = [1]
        #expect(proven.rulesOut(other))
        for height in [sponsored.validUntil.advanced(by: 1), proven.header.height.lowered(by: 1)] {
            other.validUntil = height
            #expect(!proven.rulesOut(other))
        }
    }
}
