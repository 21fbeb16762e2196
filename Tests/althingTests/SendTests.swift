import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal
import TestScale
import Testing

@testable import ClientCommands
@testable import CommandSupport

/// What `althing send` asks a node, and what it does where no answer comes.
@Suite(.live) struct SendTests {
    private static let key = SigningKey(seed: Array(1...32))

    private static func answer(_ type: any Codable.Type, _ changes: String) -> StubNode.Reply {
        do {
            return .answer(200, try Sample.text(type, changes))
        } catch {
            return .answer(500, "\(error)")
        }
    }

    private static func final(_ status: String = "ok", sequence: Int = 4) -> StubNode.Reply {
        answer(
            TransactionJSON.self,
            """
            {"status": "\(status)", "code": "\(status)", "height": 11,
             "sequence": "\(sequence)", "sender": "\(Address(key.publicKey).text())", "fee": "1"}
            """)
    }

    private static func problem(_ status: Int, _ code: String) -> StubNode.Reply {
        .answer(status, "{\"code\": \"\(code)\", \"detail\": \"So it is.\"}")
    }

    /// What a node of one account answers that stands at sequence 4.
    private static func answer(_ request: StubNode.Request) -> StubNode.Reply {
        switch request.line {
        case "GET /v1/chain": answer(ChainJSON.self, TestChain.changes())
        case "GET /v1/status": answer(StatusJSON.self, #"{"height": 10}"#)
        case "POST /v1/txs/simulate":
            answer(
                SimulationJSON.self,
                #"{"code": "ok", "gasUsed": "20000", "pool": null, "congestion": null}"#)
        case "POST /v1/txs": final()
        case let line where line.hasPrefix("GET /v1/accounts/"):
            answer(
                AccountJSON.self,
                """
                {"sequence": "4", "pendingSequence": "4",
                 "authority": {"publicKey": "\(key.publicKey)"},
                 "balances": [{"asset": 0, "symbol": "alt", "decimals": 6, "amount": "9"}]}
                """)
        default: problem(404, "request.unknown_route")
        }
    }

    private static func home() throws -> ScratchFolder {
        let home = try ScratchFolder()
        try Keystore(home: home.path).create(
            "alice", key: SigningKey(seed: Array(1...32)), password: nil)
        return home
    }

    private static func send(
        _ node: StubNode, _ home: ScratchFolder, _ flags: String...
    ) async throws {
        let to = Address(SigningKey(seed: [UInt8](repeating: 7, count: 32)).publicKey).text()
        let words = [to, "1alt", "--from", "alice", "-q", "--home", home.path]
        let command = try SendCommand.parse(
            words + ["--no-verify", "--node", node.address] + flags)
        try await command.run()
    }

    @Test(
        arguments: [
            problem(504, "tx.timeout"), .answer(504, "<html>"), .answer(502, "<html>"), .silence,
            problem(429, "http.429"),
        ] as [StubNode.Reply])
    func `a transaction whose answer does not come is asked for`(
        _ reply: StubNode.Reply
    ) async throws {
        let node = try StubNode { request in
            switch (request.line, request.count) {
            case ("POST /v1/txs", 1): reply
            case (let line, 0) where line.hasPrefix("GET /v1/txs/"):
                Self.problem(404, "tx.dropped")
            case (let line, _) where line.hasPrefix("GET /v1/txs/"): Self.final()
            default: Self.answer(request)
            }
        }
        try await Self.send(node, try Self.home())
        // Sent, awaited and sent again, since the node had let go of it or had asked for patience.
        #expect(node.requests.count { $0 == "POST /v1/txs" } == 3)
    }

    @Test(
        arguments: [
            ("tx.expired", .failed), ("tx.superseded", .failed), ("tx.replaced", .timedOut),
        ] as [(String, CommandError.Exit)])
    func `what became of a transaction is the exit code`(
        _ code: String, _ exit: CommandError.Exit
    ) async throws {
        let node = try StubNode { request in
            switch request.line {
            case "POST /v1/txs" where request.query.contains("wait"):
                Self.problem(504, "tx.timeout")
            case let line where line.hasPrefix("GET /v1/txs/"): Self.problem(404, code)
            default: Self.answer(request)
            }
        }
        let error = await #expect(throws: CommandError.self) {
            try await Self.send(node, try Self.home(), "--timeout", "50ms")
        }
        #expect(error?.exit == exit)
    }

    @Test(arguments: [problem(504, "tx.timeout"), problem(422, "fee.too_low")])
    func `a payment that ended in an error is repeated only under another memo`(
        _ reply: StubNode.Reply
    ) async throws {
        let node = try StubNode { request in
            request.line == "POST /v1/txs" && request.count == 0 ? reply : Self.answer(request)
        }
        let home = try Self.home()
        await #expect(throws: CommandError.self) { try await Self.send(node, home) }
        let error = await #expect(throws: CommandError.self) {
            try await Self.send(node, home, "--yes")
        }
        #expect(error?.code == "tx.unsettled")
        #expect(node.requests.count { $0 == "POST /v1/txs" } == 1)
        for _ in 0..<2 { try await Self.send(node, home, "--memo", "Rent") }
    }

    @Test func `a transaction in a pruned block is not called pending`() async throws {
        let node = try StubNode { request in
            switch request.line {
            case "POST /v1/txs": Self.problem(409, "tx.sequence_too_low")
            case "POST /v1/txs/status":
                Self.answer(TransactionStatusJSON.self, #"{"status": "unknown"}"#)
            case let line where line.hasPrefix("GET /v1/txs/"): Self.problem(404, "tx.not_found")
            default: Self.answer(request)
            }
        }
        let signed = SignedTransaction(
            transaction: Transaction(
                chainID: try #require(ChainID("test-1")), sender: Address(Self.key.publicKey),
                sequence: 0, validUntil: Height(100), maxFee: .zero, gasLimit: 1, actions: []),
            signatures: [])
        let waiter = TransactionWaiter(
            client: try Client(base: node.address), timeoutMilliseconds: 0)
        let error = await #expect(throws: CommandError.self) {
            try await waiter.result(of: signed.id, sent: signed)
        }
        #expect(error?.message == "\(signed.id) is unknown to this node")
    }

    @Test func `nobody waits for a node that is not there`() async throws {
        let range = try PortRange()
        let client = try Client(base: "http://127.0.0.1:\(range.first)")
        let transaction = SignedTransaction(
            transaction: Transaction(
                chainID: try #require(ChainID("test-1")), sender: Address(Self.key.publicKey),
                sequence: 0, validUntil: Height(1), maxFee: .zero, gasLimit: 1, actions: []),
            signatures: [])
        let error = await #expect(throws: CommandError.self) {
            try await client.submit(transaction, waitingFor: 10_000)
        }
        #expect(error?.code == "node.unreachable")
    }
}
