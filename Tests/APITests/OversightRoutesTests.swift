import Chain
import Cryptography
import Ledger
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct OversightRoutesTests {
    private static let board = Committee.address(electedAs: "board")
    private static let delaySeconds: UInt64 = 240

    private let bob = FakeChain.bob
    /// Alice alone is the board, which holds 100 ALT.
    private let chain = FakeChain { genesis in
        let roster = Roster([FakeChain.alice.address], threshold: 1)
        genesis.committees = [Appointment(name: "board", roster: roster)]
        genesis.accounts.append(
            GenesisAccount(address: board, balances: [AssetBalance(amount: Amount(100_000_000))]))
        genesis.parameters.committeeDelay = delaySeconds * 1_000
    }

    @discardableResult
    private func open(paying tokens: UInt64, to payee: Person) async throws -> MotionContent {
        let payment = Action.transfer(
            to: payee.address, asset: .native, amount: Amount(tokens * 1_000_000))
        let content = MotionContent(committee: Self.board, title: "Invoice", actions: [payment])
        try await chain.run([.committee(.open(content, lifetime: Motion.defaultLifetime))])
        return content
    }

    private func payFirst(_ tokens: UInt64, to payee: Person) async throws {
        let first = try await open(paying: tokens, to: payee)
        chain.makeBlock(afterSeconds: Self.delaySeconds)
        try await chain.run([.committee(.execute(MotionID(1), contentHash: first.hash))])
    }

    @Test func `a total counts every outflow, and a split raise is not routine`() async throws {
        try await payFirst(1, to: bob)
        for _ in 0..<3 { try await open(paying: 1, to: bob) }
        let invitation = CommunityAction.createInvitation(
            key: SigningKey(seed: [UInt8](repeating: 9, count: 32)).publicKey,
            amount: Amount(80_000_000), lifetime: Milliseconds.day)
        let content = MotionContent(
            committee: Self.board, title: "Guests",
            actions: [
                .transfer(to: bob.address, asset: .native, amount: Amount(7_000_000)),
                .community(invitation),
            ])
        try await chain.run([.committee(.open(content, lifetime: Motion.defaultLifetime))])
        try await withServer(chain) { client throws in
            let page: Page<WaitingMotionJSON> = try await client.get("/v1/motions").decoded()
            #expect(page.items.map(\.second.unusual.isEmpty) == [false, false, true, true])
            #expect(page.items[1].second.unusual.joined().contains("more than twice"))
            let notice = [page.items[0]].moments(at: Timestamp(.max))[0].moment.details
            for text in ["Pays 87 ALT", "includes invitations", "a quarter or more"] {
                #expect(notice.contains(text), "\(notice)")
            }
        }
    }

    @Test func `a motion's outflows are all the amounts that it names`() {
        let (to, amount) = (bob.address, Amount(5))
        let terms = CallTerms(payments: [AssetBalance(amount: amount)], depositMax: amount)
        let draft = ProposalDraft(title: "Poll", body: "", decisions: [], deposit: amount)
        let actions: [Action] = [
            .contract(.call(to, code: nil, method: "pay", terms)), .submitProposal(draft),
            .addDeposit(proposal: ProposalID(1), amount: amount), .token(.burn(.native, amount)),
            .staking(.delegate(validator: to, amount: amount)), .staking(.claim),
        ]
        let outflows = MotionContent(committee: Self.board, title: "", actions: actions).outflows
        #expect(outflows.map(\.kind) == [.contract, .deposit, .deposit, .deposit, .burn, .stake])
        #expect(outflows.compactMap(\.payee) == [to])
    }

    @Test func `a new payee and a large share are unusual, and other payments are grouped`()
        async throws
    {
        try await payFirst(12, to: bob)
        // The last is small, but brings the waiting total to a quarter.
        for (tokens, payee) in [(2, bob), (3, bob), (1, FakeChain.nobody), (17, bob)] {
            try await open(paying: UInt64(tokens), to: payee)
        }
        try await withServer(chain) { client throws in
            let page: Page<WaitingMotionJSON> = try await client.get("/v1/motions").decoded()
            #expect(page.items.map(\.first.id.value) == [5, 4, 3, 2])
            #expect(page.items.map(\.second.unusual.count) == [1, 1, 0, 0])
            #expect(page.items[1].second.unusual == ["It pays a new payee."])
            #expect(page.items.allSatisfy { $0.first.executable && $0.first.due == false })
            for (query, code) in [("", "motion.waiting"), ("?afterWait=1", "ok")] {
                #expect(try await client.get("/v1/motions/2/dry-run" + query).code == code)
            }
            let routine = page.items.moments(at: Timestamp(.max)).map(\.moment)
                .filter { $0.kind == .motionWaiting }
            #expect(routine.count == 1 && routine[0].details.contains("Pays 5 ALT"))
            #expect(try await client.get("/v1/motions?cursor=x").status == 400)
        }
    }

    @Test func `a held motion names its suspension, with a proof`() async throws {
        try await open(paying: 1, to: bob)
        let parameters = chain.genesis.parameters
        let draft = ProposalDraft(
            title: "Stop", body: "", decisions: [.committee(.suspend(name: "board"))],
            deposit: Amount(parameters.depositBase.value * parameters.row(.spendSmall).deposit))
        try await chain.run([.submitProposal(draft)], from: bob)
        chain.makeBlock()
        let (id, path) = (ProposalID(1), "/v1/gov/proposals/1")
        let state = await chain.access().state()
        let found = GovernanceQueries.proposal(id, over: state)
        let view = try #require(found)
        #expect(!view.isHolding)
        let ballot = BallotCast(
            proposal: id, contentHash: view.proposal.contentHash, weights: .init(yes: 10_000))
        try await chain.run([.castBallot(ballot)], from: FakeChain.validator)
        chain.keepState()
        try await withServer(chain) { client throws in
            let answer = try await client.get("/v1/motions/1?proof=1")
            let wait = try #require((answer.decoded() as MotionJSON).wait)
            #expect(wait.heldBy == id && wait.suspension == id && wait.lapse == nil)
            #expect(wait.suspensions == [id])
            #expect(answer.proves(.committees(.oversight(Self.board))))
            let proposal = try await client.get(path + "?proof=1")
            #expect(proposal.proves(.proposalContent(id)))
        }
    }
}
