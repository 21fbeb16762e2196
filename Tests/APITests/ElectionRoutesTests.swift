import AlthingClient
import Chain
import Cryptography
import Ledger
import TestScale
import Testing

@testable import API

@Suite(.live, .timeLimit(.minutes(10)))
struct ElectionRoutesTests {
    private let chain = FakeChain()
    private let alice = FakeChain.alice
    private let bob = FakeChain.bob
    private let voter = FakeChain.validator
    private let id = ProposalID(1)
    private let path = "/v1/gov/proposals/1"

    init() async throws { try await Self.nominate(on: chain) }

    /// Alice, Bob and the validator stand for two seats, in this order.
    private static func nominate(on chain: FakeChain) async throws {
        let parameters = chain.genesis.parameters
        let draft = ProposalDraft(
            title: "Board", body: "",
            decisions: [.committee(.elect(ElectionPlan(name: "board", seats: 2, threshold: 2)))],
            deposit: Amount(parameters.depositBase.value * parameters.row(.people).deposit))
        try await chain.run([
            .community(.propose(ProposalSubmission(draft), discussion: 60_000)),
            .community(.setProfile(PublicProfile(name: "Alice", statement: "Thrift", link: ""))),
        ])
        for person in [FakeChain.alice, FakeChain.bob, FakeChain.validator] {
            try await chain.run(
                [.committee(.stand(ProposalID(1), deposit: parameters.depositBase))], from: person)
        }
    }

    @Test func `candidates come with their profiles and a proof`() async throws {
        chain.keepState()
        try await withServer(chain) { client throws in
            let answer = try await client.get(path + "?proof=1")
            let election = try #require((answer.decoded() as ProposalJSON).election)
            #expect(election.candidates.map(\.profile?.statement) == ["Thrift", "", ""])
            #expect(election.minimumDeposit == chain.genesis.parameters.depositBase)
            #expect(election.tally == nil && election.leaders.isEmpty)
            #expect(answer.proves(.committees(.candidates(id))))
        }
    }

    @Test func `voters are warned that an election's conditions do not bind its result`()
        async throws
    {
        let parameters = chain.genesis.parameters
        let draft = ProposalDraft(
            title: "Panel", body: "",
            decisions: [.committee(.elect(ElectionPlan(name: "panel", seats: 2, threshold: 2)))],
            conditions: [.heightAtMost(Height(1_000))],
            deposit: Amount(parameters.depositBase.value * parameters.row(.people).deposit))
        try await chain.run([.community(.propose(ProposalSubmission(draft), discussion: 60_000))])
        try await withServer(chain) { client throws in
            for (number, isWarned) in [(1, false), (2, true)] {
                let warnings = try await client.get("/v1/gov/proposals/\(number)/warnings").text
                #expect(warnings.contains("only when its vote opens") == isWarned)
            }
        }
    }

    @Test func `the library builds a ballot that the ledger accepts`() async throws {
        chain.makeBlock(afterSeconds: 61)
        chain.makeBlock()
        try await withServer(chain) { client throws in
            let proposal: ProposalJSON = try await client.get(path).decoded()
            let shares = [bob, alice].map { VoteShare($0.address, weight: 5_000) }
            try await chain.run([try #require(Action.elect(shares, in: proposal))], from: voter)
            #expect(try await (client.get(path).decoded() as ProposalJSON).tally.passing)
        }
    }

    @Test func `approval ballots name candidates, and a tie is disclosed`() async throws {
        chain.makeBlock(afterSeconds: 61)
        chain.makeBlock()
        try await withServer(chain) { client throws in
            try await chain.run([.approve([0, 1, 2], on: client.get(path).decoded())], from: voter)
            let counted: ProposalJSON = try await client.get(path).decoded()
            let (election, count) = try #require(
                counted.election.flatMap { election in
                    counted.tally.approval.map { (election, $0) }
                })
            #expect(
                count.qualified == [0, 1, 2] && count.winners == [0, 1] && count.used == Amount(2))
            #expect(count.needed.value == counted.tally.yes.value * 3 / 5 + 1)
            #expect(election.winners.map(\.text) == [alice.text, bob.text])
            #expect(election.tied.count == 3 && election.mandate == nil)
            let own = try await client.get("/v1/accounts/\(voter.text)/votes").items.first
            #expect(own?["approved"] as? [Int] == [0, 1, 2])
            #expect(own?["labels"] as? [String] == [alice.text, bob.text, voter.text])

            for _ in 0..<3 { chain.makeBlock(afterSeconds: 300) }
            let ended: ProposalJSON = try await client.get(path).decoded()
            #expect(ended.status == .executed && ended.winners == [0, 1])
        }
    }

    @Test func `cumulative ballots name candidates, and winners are seated`() async throws {
        let chain = FakeChain(revision: .six)
        try await Self.nominate(on: chain)
        try await chain.run([
            .staking(.delegate(validator: voter.address, amount: Amount(300_000_000)))
        ])
        chain.makeBlock(afterSeconds: 60)
        try await withServer(chain) { client throws in
            let opened: ProposalJSON = try await client.get(path).decoded()
            let split = [
                VoteShare(voter.address, weight: 7_000), VoteShare(bob.address, weight: 3_000),
            ]
            for (person, shares) in [
                (voter, split), (alice, [VoteShare(alice.address, weight: 10_000)]),
            ] {
                let cast = AllocationCast(
                    proposal: id, contentHash: opened.contentHash,
                    candidatesHash: try #require(opened.election?.candidatesHash), shares: shares)
                try await chain.run([.committee(.castAllocation(cast))], from: person)
            }
            let counted: ProposalJSON = try await client.get(path).decoded()
            #expect(counted.election?.winners.map(\.text) == [voter.text, alice.text])
            #expect(counted.election?.tied.map(\.text) == [alice.text, bob.text])
            #expect(counted.election?.mandate?.votes == Amount(1_000_000_000))
            for ballots in [
                "\(path)/votes", "\(path)/votes/\(voter.text)", "/v1/accounts/\(voter.text)/votes",
            ] {
                #expect(try await client.get(ballots).text.contains(#""candidate":"\#(bob.text)""#))
            }

            for _ in 0..<3 { chain.makeBlock(afterSeconds: 300) }
            let ended: ProposalJSON = try await client.get(path).decoded()
            #expect(ended.election?.candidates.map(\.seated) == [true, false, true])
            let board = try #require(ended.election?.committee?.text)
            #expect(
                try await client.get("/v1/search?q=board").items.first?["id"] as? String == board)
            #expect(
                try await client.get("/v1/labels?accounts=\(board)").text.contains(
                    "electedCommittee"))
            #expect(try await client.get(path + "/timeline").text.contains("candidates can claim"))
        }
    }
}
