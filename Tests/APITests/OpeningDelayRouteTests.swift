import Chain
import Codec
import Cryptography
import Foundation
import Ledger
import TestScale
import Testing

@testable import API

@Suite(.live, .timeLimit(.minutes(10)))
struct OpeningDelayRouteTests {
    private static let path = "/v1/gov/opening-delay"
    private let chain = FakeChain(kind: .main)
    private let poll = ProposalDraft(
        title: "A poll", body: "", decisions: [], deposit: Amount(10_000_000_000))

    private func send(
        _ actions: [Action], from person: Person = FakeChain.alice, sequence: UInt64 = 0
    ) throws {
        let block = chain.makeBlock(of: [
            chain.signed(actions, from: person, sequence: sequence, gasLimit: 9_000_000)
        ])
        try #require(block.receipts.map(\.status) == [.ok])
        chain.makeBlock()
    }

    @Test func `a new chain estimates the end of its delay and names the tracks`() async throws {
        chain.makeBlocks(2)
        try await withServer(chain) { client in
            let delay = try await client.get(Self.path)
            let election = try await client.get("/v1/staking")["nextElection"] as? [String: Any]
            let epochEnd = try #require((election?["expected"] as? [String: Any])?["atMs"] as? Int)
            let end = try #require(delay["end"] as? [String: Any])
            #expect(end["atMs"] as? Int == epochEnd + 14 * 86_400_000)
            #expect(end["isEstimate"] as? Bool == true)
            let tracks = try #require(delay["tracks"] as? [String])
            #expect(Set(Track.allCases.map(\.name)).subtracting(tracks) == ["text", "fast"])
            #expect(try await client.get(Self.path + "?proposal=1").status == 404)
            #expect(try await client.get(Self.path + "?proposal=x").status == 400)
        }
    }

    @Test func `a chain without a warm-up has no delay`() async throws {
        try await withServer(FakeChain()) { client in
            let delay = try await client.get(Self.path)
            #expect(delay["end"] is NSNull)
            #expect(delay["tracks"] as? [String] == [])
        }
    }

    @Test func `an early poll says whom it leaves out, before and after submission`() async throws {
        let invitation = CommunityAction.createInvitation(
            key: Person(77).key, amount: Amount(50_000_000), lifetime: Milliseconds.day)
        try send([.community(invitation)], from: FakeChain.bob)
        try await withServer(chain) { client in
            let simulation = try await client.post(
                "/v1/txs/simulate", chain.signed([.submitProposal(poll)]).encoded())
            try send([.submitProposal(poll)])
            let delay = try await client.get(Self.path + "?proposal=1")
            let early = try #require(delay["earlyVote"] as? [String: Any])
            #expect(early["openInvitations"] as? Int == 1)
            let supply = try #require((early["supply"] as? String).flatMap { UInt64($0) })
            #expect(early["ineligible"] as? String == String(supply - 4_000_000_000))
            for text in [early["message"] as? String, (simulation["warnings"] as? [String])?.first]
            {
                #expect(text?.contains("99% of the supply") == true)
                #expect(text?.hasSuffix("1 invitation is still open.") == true)
            }
        }
    }
}
