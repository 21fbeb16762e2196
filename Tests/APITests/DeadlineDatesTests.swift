import Chain
import Cryptography
import Foundation
import Ledger
import StateTree
import TestScale
import Testing

@testable import API
@testable import APIServer

/// Deadlines run on the chain's own clock, and people read them as dates.
@Suite(.live, .timeLimit(.minutes(10)))
struct DeadlineDatesTests {
    private static let step = 2 * Int(Milliseconds.minute)
    private static let hour = Int(Milliseconds.hour)

    private let chain = FakeChain(kind: .test)

    /// A chain with one vote that is open.
    private func propose() throws {
        let draft = ProposalDraft(
            title: "One", body: "", decisions: [], deposit: Amount(100_000_000))
        let submission = chain.signed([.submitProposal(draft)], from: FakeChain.alice)
        let receipt = chain.makeBlock(of: [submission]).receipts.first
        try #require(receipt?.status == .ok, "\(String(describing: receipt?.status))")
        chain.makeBlock()
    }

    private func dates(_ client: Client) async throws -> [String: Int] {
        let answer = try await client.get("/v1/gov/proposals/1")
        let names = ["submittedAtMs", "opensAtMs", "endsAtMs", "hardEndsAtMs"]
        return Dictionary(uniqueKeysWithValues: names.map { ($0, answer.int($0) ?? 0) })
    }

    @Test func `an end that is to come moves with a standstill, and the past stays`() async throws {
        try propose()
        try await withServer(chain) { client in
            let before = try await dates(client)
            #expect(try await client.get("/v1/status").int("stoodStillMs") == 0)
            chain.makeBlock(afterSeconds: 3_600)
            let standstill = Self.hour - Self.step
            #expect(try await client.get("/v1/status").int("stoodStillMs") == standstill)
            let after = try await dates(client)
            for (name, time) in before {
                let isPast = ["submittedAtMs", "opensAtMs"].contains(name)
                #expect(after[name] == time + (isPast ? 0 : standstill), "\(name)")
            }
            // The other places that tell it agree.
            let tally = try await client.get("/v1/gov/proposals/1/tally")
            #expect(tally.int("endsAtMs") == after["endsAtMs"])
            #expect(tally.int("hardEndsAtMs") == after["hardEndsAtMs"])
            let line = try await client.get("/v1/gov/proposals/1/timeline")
            let next = line["next"] as? [[String: Any]]
            #expect(next?.first?["atMs"] as? Int == after["endsAtMs"])
        }
    }

    @Test func `while the chain stands still the date moves on, and nothing else`() async throws {
        try propose()
        try await withServer(chain) { client in
            let before = try await dates(client)
            for (age, moved) in [
                (Self.step, 0), (Self.step + 1, 1), (Self.hour, Self.hour - Self.step),
            ] {
                chain.set(finalityAge: UInt64(age))
                #expect(try await dates(client)["endsAtMs"] == (before["endsAtMs"] ?? 0) + moved)
                #expect(try await dates(client)["opensAtMs"] == before["opensAtMs"])
                #expect(try await client.get("/v1/status").int("stoodStillMs") == 0)
            }
        }
    }

    @Test func `on a chain of development every date is the header's`() async throws {
        let chain = FakeChain()
        let draft = ProposalDraft(
            title: "One", body: "", decisions: [], deposit: Amount(10_000_000))
        chain.makeBlock(of: [chain.signed([.submitProposal(draft)], from: FakeChain.alice)])
        chain.makeBlock()
        chain.set(finalityAge: 3_600_000)
        try await withServer(chain) { client in
            let answer = try await client.get("/v1/gov/proposals/1")
            let opened = try #require(answer.int("opensAtMs"))
            #expect(answer.int("endsAtMs") == opened + 20_000)
            #expect(try await client.get("/v1/status").int("stoodStillMs") == 0)
        }
    }

    @Test func `a vote that is closed keeps its dates through later standstills`() async throws {
        try propose()
        chain.makeBlock(afterSeconds: 3_600)
        let cancel = chain.signed(
            [.cancelProposal(ProposalID(1))], from: FakeChain.alice, sequence: 1)
        try #require(chain.makeBlock(of: [cancel]).receipts.first?.status == .ok)
        try await withServer(chain) { client in
            let before = try await dates(client)
            chain.makeBlock(afterSeconds: 86_400)
            #expect(try await dates(client) == before)
        }
    }

    /// A commission that rises is told by the event and by the validator.
    @Test func `an event tells its deadline as the chain stood when its epoch ended`() async throws
    {
        chain.makeBlock()
        chain.makeBlock(afterSeconds: 3_600)
        let rise = chain.signed(
            [.staking(.editValidator(ValidatorEdit(commission: 600)))], from: FakeChain.validator)
        let block = chain.makeBlock(of: [rise])
        try #require(block.receipts.first?.status == .ok)
        let expected = Int(block.block.header.timestamp.value + 7 * Milliseconds.day)
        try await withServer(chain) { client in
            let events = try await client.get("/v1/events")
            let told = events.items.first { $0["type"] as? String == "commissionAnnounced" }
            #expect(told?["notBeforeMs"] as? Int == expected)
            let transaction = try await client.get("/v1/txs/\(rise.id.hex)")
            let own = (transaction["events"] as? [[String: Any]])?.first {
                $0["type"] as? String == "commissionAnnounced"
            }
            #expect(own?["notBeforeMs"] as? Int == expected)
            let validator = try await client.get("/v1/validators/\(FakeChain.validator.text)")
            let shown = validator["rise"] as? [String: Any]
            #expect(shown?["notBeforeMs"] as? Int == expected)
        }
    }
}
