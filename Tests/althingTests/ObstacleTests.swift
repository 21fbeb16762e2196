import API
import Chain
import Cryptography
import Terminal
import TestScale
import Testing

@testable import CommandSupport

/// An error names what stands in the way.
@Suite(.live) struct ObstacleTests {
    @Test(arguments: [
        (5, "it has sequence 7, but 5 is missing"), (8, "it may still be included"),
    ])
    func `a wait that is over names the sequence that is missing`(_ next: Int, _ reason: String)
        async throws
    {
        let sender = ModuleID.treasury.address.text(prefix: "alth")
        let pending = try Sample.text(
            TransactionJSON.self,
            #"{"status": "pending", "lane": 0, "sequence": "7", "sender": "\#(sender)"}"#)
        let account = try Sample.text(AccountJSON.self, #"{"pendingSequence": "\#(next)"}"#)
        let node = try StubNode { .answer(200, $0.line.contains("/txs/") ? pending : account) }
        let waiter = TransactionWaiter(
            client: try Client(base: node.address), timeoutMilliseconds: 0)
        let error = await #expect(throws: CommandError.self) { try await waiter.result(of: .zero) }
        #expect(error?.code == "tx.timeout")
        #expect(error?.message == "\(Digest.zero) is not final yet; \(reason)")
        #expect(node.requests.count == (next < 7 ? 2 : 4))
    }

    @Test func `a transaction that the node does not know is not called pending`() async throws {
        let node = try StubNode { _ in .answer(404, #"{"code": "tx.not_found", "hint": "Pruned?"}"#)
        }
        let waiter = TransactionWaiter(
            client: try Client(base: node.address), timeoutMilliseconds: 0)
        let error = await #expect(throws: CommandError.self) { try await waiter.result(of: .zero) }
        #expect(error?.message == "\(Digest.zero) is unknown to this node")
        #expect(error?.hint == CommandError.unknownTransactionHint)
    }

    @Test func `a stall is explained by its missing validators, not in the node's words`()
        async throws
    {
        let missing = #"[{"index": 3, "moniker": "olga", "operator": null, "power": "1"}]"#
        let standstill = try Sample.text(
            StatusJSON.Standing.self, #"{"message": "Pay again.", "missing": \#(missing)}"#)
        let status = try Sample.text(
            StatusJSON.self, #"{"startsAt": null, "halt": null, "standstill": \#(standstill)}"#)
        let node = try StubNode { _ in .answer(200, status) }
        defer { withExtendedLifetime(node) {} }
        let cause = try await Client(base: node.address).haltCause()
        #expect(cause == "the chain has stalled; missing validators: olga")
    }

    @Test(.timeLimit(.minutes(1)))
    func `a wait counts the time for which the submission has waited`() async throws {
        let node = try StubNode { _ in .answer(404, #"{"code": "tx.not_found"}"#) }
        let waiter = TransactionWaiter(
            client: try Client(base: node.address), timeoutMilliseconds: 3_600_000)
        let error = await #expect(throws: CommandError.self) {
            try await waiter.result(of: .zero, since: .now - .seconds(3_600))
        }
        #expect(error?.code == "tx.timeout")
        #expect(node.requests.count == 1)
    }

    @Test func `a proposal of several topics is told the topic of each action`() {
        let contract = ModuleID.treasury.address
        let draft = ProposalDraft(
            title: "Both", body: "",
            decisions: [.contract(.setKeeper(contract, nil)), .resumeContract(contract)],
            deposit: Amount(1))
        let text = TransactionPlanner.topics(of: [.submitProposal(draft)], .standard)
        #expect(text.hasSuffix("different topics: treasury (action 1), default (action 2)."))
    }
}
