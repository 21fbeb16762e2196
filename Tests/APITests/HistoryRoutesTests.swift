import Chain
import Codec
import Cryptography
import Ledger
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct HistoryRoutesTests {
    private static let alice = FakeChain.alice.text
    private static let bob = FakeChain.bob.text

    private static func types(_ value: Any?) -> [String?] {
        (value as? [[String: Any]] ?? []).map { $0["type"] as? String }
    }

    @Test func `a history has what an account sent and got, the newest first`() async throws {
        let chain = FakeChain()
        let sent = chain.transfer(amount: 7)
        chain.makeBlock(of: [sent])
        chain.makeBlock()
        let failed = chain.transfer(amount: .max / 2, sequence: 1)
        chain.makeBlock(of: [
            chain.transfer(from: FakeChain.bob, to: FakeChain.alice.address), failed,
        ])
        try await withServer(chain) { client in
            let answer = try await client.get("/v1/accounts/\(Self.alice)/history")
            #expect(answer.status == 200)
            #expect(answer.int("completeFrom") == 1)
            #expect(answer.next == nil)
            #expect(answer.items.map { $0["height"] as? Int } == [3, 3, 1])
            #expect(
                answer.items.map { $0["code"] as? String } == [
                    "bank.insufficient_funds", "ok", "ok",
                ])
            #expect(
                answer.items.map { $0["sender"] as? String } == [Self.alice, Self.bob, Self.alice])
            let last = try #require(answer.items.last)
            #expect(
                Set(last.keys) == [
                    "actions", "code", "cursor", "events", "height", "sender", "time", "timeMs",
                    "tx",
                ])
            #expect(last["tx"] as? String == sent.id.hex)
            #expect(last["actions"] as? [String] == ["transfer"])
            #expect(last["cursor"] as? String == "1.1")
            #expect(Self.types(last["events"]) == ["transferred"])
            #expect(Self.types(answer.items[0]["events"]).isEmpty)
        }
    }

    /// A transaction of many payments tells each of those who are paid of its own alone.
    @Test func `events that name others are left out`() async throws {
        let chain = FakeChain()
        let actions = [FakeChain.bob, .init(50), .init(51)].map { person in
            Action.transfer(to: person.address, asset: .native, amount: Amount(1_000_000))
        }
        chain.makeBlock(of: [chain.signed(actions)])
        try await withServer(chain) { client in
            let bob = try await client.get("/v1/accounts/\(Self.bob)/history")
            #expect(Self.types(bob.items.first?["events"]) == ["transferred"])
            let alice = try await client.get("/v1/accounts/\(Self.alice)/history")
            #expect(Self.types(alice.items.first?["events"]).count == 3)
        }
    }

    @Test func `pages of a history follow one another`() async throws {
        let chain = FakeChain()
        for number in 0..<5 as Range<UInt64> {
            chain.makeBlock(of: [chain.transfer(sequence: number)])
        }
        try await withServer(chain) { client in
            var heights: [Int?] = []
            var next: String? = ""
            while let cursor = next {
                let page = try await client.get(
                    "/v1/accounts/\(Self.bob)/history?limit=2"
                        + (cursor.isEmpty ? "" : "&cursor=\(cursor)"))
                heights += page.items.map { $0["height"] as? Int }
                next = page.next
            }
            #expect(heights == [5, 4, 3, 2, 1])
        }
    }

    @Test func `a history has one kind alone if asked so`() async throws {
        let chain = FakeChain()
        let draft = ProposalDraft(title: "A", body: "", decisions: [], deposit: Amount(10_000_000))
        chain.makeBlock(of: [
            chain.transfer(), chain.signed([.submitProposal(draft)], sequence: 1),
            chain.signed([.staking(.claim)], sequence: 2),
        ])
        try await withServer(chain) { client in
            for (kind, actions) in [
                ("all", ["claimStake", "submitProposal", "transfer"]), ("transfers", ["transfer"]),
                ("votes", ["submitProposal"]), ("rewards", ["claimStake"]), ("stake", []),
            ] {
                let answer = try await client.get("/v1/accounts/\(Self.alice)/history?kind=\(kind)")
                #expect(answer.items.flatMap { $0["actions"] as? [String] ?? [] } == actions)
            }
        }
    }

    @Test func `a history says from where on it is complete`() async throws {
        let chain = FakeChain()
        chain.makeBlock(of: [chain.transfer()])
        chain.makeBlocks(3)
        chain.list(from: 3)
        try await withServer(chain) { client in
            let answer = try await client.get("/v1/accounts/\(Self.alice)/history")
            #expect(answer.int("completeFrom") == 3)
            #expect(answer.items.isEmpty)
            chain.list(from: 1)
            #expect(
                try await client.get("/v1/accounts/\(Self.alice)/history").items.count == 1)
        }
    }

    @Test(arguments: [
        "kind=", "kind=transfer", "limit=0", "limit=101", "limit=x", "cursor=x", "cursor=1.2.3",
        "cursor=-1", "cursor=1.99999999999999999999",
    ])
    func `a wrong question about a history is refused`(_ query: String) async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await client.get("/v1/accounts/\(Self.alice)/history?\(query)")
            #expect(answer.status == 400)
            #expect(answer.code == "request.bad_parameter")
        }
    }

    @Test func `each action has the name that its JSON has`() throws {
        let chain = ChainDescription(FakeChain().genesis)
        let draft = ProposalDraft(title: "A", body: "", decisions: [], deposit: .zero)
        let group = RepresentationAction(group: .general, representatives: [])
        let actions: [Action] = [
            .submitProposal(draft), .representation(group), .staking(.leave), .staking(.claim),
            .claimStream(StreamID(1)), .misplaced(.recallStream(StreamID(1))),
        ]
        for action in actions {
            let text = String(decoding: json(ActionJSON(action, chain)), as: UTF8.self)
            #expect(text.contains("\"type\":\"\(action.type)\""))
        }
    }

    // MARK: Votes

    /// Two proposals with the votes open, of which the validator answered the first.
    private func votes() async -> FakeChain {
        let chain = FakeChain()
        let drafts = ["One", "Two"].map {
            ProposalDraft(title: $0, body: "", decisions: [], deposit: Amount(10_000_000))
        }
        chain.makeBlock(
            of: drafts.enumerated().map {
                chain.signed(
                    [.submitProposal($1)], from: FakeChain.validator, sequence: UInt64($0))
            })
        chain.makeBlock()
        let state = await chain.access().state()
        let hash = GovernanceQueries.proposal(ProposalID(1), over: state)?.proposal.contentHash
        let cast = BallotCast(
            proposal: ProposalID(1), contentHash: hash ?? .zero,
            weights: BallotWeights(yes: 10_000), reason: "It helps.")
        chain.makeBlock(of: [
            chain.signed([.castBallot(cast)], from: FakeChain.validator, sequence: 2)
        ])
        return chain
    }

    @Test func `an account's votes have the proposals' titles and how they stand`() async throws {
        let chain = await votes()
        try await withServer(chain) { client in
            let path = "/v1/accounts/\(FakeChain.validator.text)/votes"
            let answer = try await client.get(path)
            let vote = try #require(answer.items.first)
            #expect(answer.items.count == 1)
            #expect(vote["proposal"] as? Int == 1)
            #expect(vote["title"] as? String == "One")
            #expect(vote["status"] as? String == "voting")
            #expect(vote["reason"] as? String == "It helps.")
            #expect((vote["weights"] as? [String: Int])?["yes"] == 10_000)
            #expect(try await client.get("\(path)?cursor=1").items.isEmpty)
            #expect(try await client.get("\(path)?cursor=x").code == "request.bad_parameter")
            #expect(try await client.get("/v1/accounts/\(Self.bob)/votes").items.isEmpty)
        }
    }

    @Test func `a list of proposals says what an account did and could do`() async throws {
        try await withServer(await votes()) { client in
            let answer = try await client.get(
                "/v1/gov/proposals?voter=\(FakeChain.validator.text)")
            let mine = answer.items.map { $0["mine"] as? [String: Any] }
            #expect(mine.map { $0?["ballot"] is [String: Any] } == [false, true])
            #expect(mine.allSatisfy { ($0?["power"] as? String).map { $0 != "0" } ?? false })
            let plain = try await client.get("/v1/gov/proposals")
            #expect(plain.items.allSatisfy { $0["mine"] == nil })
            #expect(
                try await client.get("/v1/gov/proposals?voter=x").code == "request.bad_parameter")
        }
    }
}
