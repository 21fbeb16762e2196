import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// The treasury has 1,000,000 tokens.
@Suite struct ApprovalVoteTests {
    private let day = Milliseconds.day
    private let payees = ElectionWorld.nominees
    private let net: Mainnet

    init() throws {
        net = try CommitteeWorld(term: 0).net
    }

    private func attempt(_ decisions: Decision...) throws -> String {
        try net.attempt(net.submission(decisions, deposit: .whole(2_000)))
    }

    // MARK: Submission

    @Test func `a poll has 2 to 32 distinct labels and stands alone`() throws {
        #expect(try attempt(.poll((1...32).map { "a, \($0)" }, winners: 32)) == "ok")
        for poll: Decision in [
            .poll([], winners: 0), .poll(["a"], winners: 1), .poll(["a", "b"], winners: 0),
            .poll(["a", "b"], winners: 3),
        ] {
            #expect(try attempt(poll) == "approval.options")
        }
        for label in ["", "A", " b", "b ", "#1", "b\nc"] {
            #expect(try attempt(.poll(["a", label], winners: 1)) == "approval.label")
        }
        let poll = Decision.poll(["a", "b"], winners: 1)
        #expect(try attempt(poll, poll) == "approval.not_alone")
        #expect(try attempt(.payBob(1), .round(budget: 1, [1])) == "approval.not_alone")
        #expect(
            try net.attempt(.community(.propose(.of([[poll], []]), discussion: 0)))
                == "approval.not_alone")
    }

    @Test func `a round's budget decides its track and must fit the limit alone`() throws {
        let id = try net.propose([.round(budget: 50_000, [1, 1])])
        #expect(try net.proposal(id).track == .spendLarge)
        #expect(
            try net.view(id).optionDryRuns.map(\.flags) == [.unknownRecipient, .unknownRecipient])
        #expect(try attempt(.round(budget: 400_000, [1])) == "gov.outflow_limit")
        #expect(try attempt(.round(budget: 9, [9, 10])) == "approval.bid_above_budget")
        #expect(try attempt(.round(budget: 9, [])) == "approval.options")
        for (amount, payee) in [(0, Mainnet.bob), (1, ModuleAccounts.treasury)]
            as [(UInt64, Address)]
        {
            #expect(try attempt(.round(budget: 9, [amount], to: [payee])) != "ok")
        }
    }

    @Test func `no bid pays a contract`() throws {
        let image = Assembler.image(["go": []])
        try #require(try net.attempt(.store(image), .create(image)) == "ok")
        let contract = Address(creator: Mainnet.alice, lane: 0, sequence: 0, actionIndex: 1)
        try #require(Queries.contract(contract, over: net.chain.state) != nil)
        let plain = TreasuryPayment(recipient: contract, asset: .native, amount: .whole(1))
        let refusal = try attempt(.spend(TreasurySpend(payments: [plain])))
        #expect(try attempt(.round(budget: 9, [1, 1], to: [Mainnet.bob, contract])) == refusal)
        #expect(refusal != "ok")
    }

    @Test func `an approval poll opens during the opening delay, with new stake`() throws {
        let net = try Mainnet.young()
        try net.send(.staking(.delegate(validator: Community.operators[0], amount: .whole(9_000))))
        try net.wait(days: 1)
        let id = try net.propose([.poll(["a", "b"], winners: 1)])
        try net.send(net.view(id).ballot(approving: [1]))
        #expect(try net.proposal(id).vote?.approval?.options[1].votes ?? 0 > 0)
        #expect(try net.proposal(net.propose([.round(budget: 9, [1])])).status == .deposit)
    }

    // MARK: Ballots

    @Test func `a ballot ticks distinct options in order, or is an unsplit refusal`() throws {
        let id = try net.propose([.poll(["a", "b", "c"], winners: 1)])
        for options in [[], [3], [1, 0], [1, 1], [0, 255]] {
            #expect(try net.attempt(net.view(id).ballot(approving: options)) == "approval.ballot")
        }
        for weights in [.allYes, BallotWeights(no: 9_999, abstain: 1)] {
            #expect(try net.attempt(net.ballot(on: id, weights)) == "approval.required")
        }
        #expect(try net.attempt(net.ballot(on: id, BallotWeights(veto: 10_000))) == "ok")
        let plain = try net.view(net.propose([]))
        #expect(try net.attempt(plain.ballot(approving: [0])) == "approval.not_approval")
    }

    @Test func `low turnout gets no second call, and any tick protects the deposit`() throws {
        let (quiet, split) = (
            try net.propose([.poll(["a", "b"], winners: 1)]),
            try net.propose([.poll(["a", "b", "c", "d", "e", "f"], winners: 1)])
        )
        try net.tick([0], on: quiet, by: 0..<1)
        for option in 0..<6 { try net.tick([option], on: split, by: 2 * option..<2 * option + 2) }
        try net.skip(days: 6)
        #expect(try net.proposal(quiet).steps.last?.told == .quorumMissed)
        #expect(try net.proposal(split).steps.last?.told == .noneApproved)
        #expect(try net.proposal(split).deposit.refund == .all)
    }

    @Test func `only a late change of the winners extends the vote`() throws {
        let id = try net.propose([.poll(["a", "b"], winners: 1)])
        try net.tick([0, 1], on: id, by: 0..<4)
        let end = try #require(try net.proposal(id).vote?.end)
        try net.sendNext(at: end.lowered(by: Milliseconds.hour))
        try net.tick([0, 1], on: id, by: 4..<5)
        #expect(try net.proposal(id).vote?.end == end)
        try net.tick([1], on: id, by: 5..<6)
        #expect(try #require(try net.proposal(id).vote?.end) > end)
    }

    // MARK: Execution

    @Test(arguments: [0, 30 * Milliseconds.day])
    func `a round pays every approved bid that still fits, and counts only those`(over: UInt64)
        throws
    {
        let id = try net.propose([.round(budget: 9_000, [5_000, 6_000, 2_000, 1], over: over)])
        try net.tick([0, 1, 2], on: id, by: 0..<4)
        try net.tick([0, 1, 3], on: id, by: 4..<5)
        try net.tick([1, 3], on: id, by: 5..<6)
        #expect(try net.skipToEnd(of: id) == .executed)
        #expect(try net.proposal(id).winners == [1, 2])
        let funded = over == 0 ? payees[1...2].map { $0 } : [1, 2].map { StreamID($0).account }
        #expect(funded.map { net.tokens(of: $0) } == [6_000, 2_000])
        #expect(net.tokens(of: payees[0]) == 0 && net.stream(StreamID(3)) == nil)
        let outflow = DailyTotals { .outflow(.native, day: $0) }.sum(at: net.now, in: net.state)
        #expect(outflow == UInt128(8_000 * Community.token))
    }

    @Test func `32 streamed bids execute together`() throws {
        let id = try net.propose([.round(budget: 9_000, (1...32).map { $0 }, over: day)])
        try net.tick(Array(0..<32), on: id, by: 0..<6)
        #expect(try net.skipToEnd(of: id) == .executed)
        #expect(net.stream(StreamID(32))?.record.total == .whole(32))
    }

    @Test func `winners that only have to wait for earlier outflow wait`() throws {
        let (first, id) = (
            try net.approve(.payBob(90_000)),
            try net.propose([.round(budget: 90_000, [50_000, 5])])
        )
        try net.tick([0, 1], on: id, by: 0..<12)
        try net.skipToEnd(of: first)
        try net.skip(days: 2)
        #expect(try net.proposal(id).steps.last?.told?.code == "gov.outflow_wait")
        #expect(net.tokens(of: payees[1]) == 0)
        #expect(try net.skipToEnd(of: id) == .executed)
    }

    @Test(arguments: [([900], .spendSmall), ([900, 900], .spendMedium)] as [([UInt64], Track)])
    func `a committee records the track of what it won`(bids: [UInt64], track: Track) throws {
        let board = CommitteeWorld.board
        let payees = [Mainnet.bob] + bids.map { _ in board }
        let id = try net.propose([.round(budget: 90_000, [80_000] + bids, to: payees)])
        try net.tick(Array(payees.indices), on: id, by: 0..<12)
        #expect(try net.skipToEnd(of: id) == .executed)
        let committee = CommitteeQueries.committee(board, over: net.chain.state)?.committee
        #expect(committee?.tracks.max() == track)
    }

    @Test(arguments: [[0, 1], [1], [1, 2], [2]])
    func `a reopened vote only confirms or drops its winners`(second: [Int]) throws {
        let id = try net.propose([.round(budget: 9_000, [5_000, 4_000, 3_000])])
        try net.tick([0, 1, 2], on: id, by: 0..<6)
        try net.wait(for: id, toLeave: .voting)
        try net.petition(.cancel, id, signers: 1)
        try net.petition(.reopen, id, signers: 2)
        // A winner that has fallen below the line can still be defended.
        try net.vote(BallotWeights(no: 10_000), on: id, by: Community.accounts[0..<6])
        try net.tick(second, on: id, by: 0..<6)
        #expect(try net.skipToEnd(of: id) == (second == [2] ? .rejected : .executed))
        #expect((0...2).filter { net.tokens(of: payees[$0]) > 0 } == second.filter { $0 < 2 })
        #expect(try net.proposal(id).petitions.cancel > 0)
        let full = try net.view(id)
        for _ in 0..<4 { try net.skip(days: 45) }
        #expect(try #require(ArchivedProposal(full)).restoring(net.view(id)) != nil)
    }

    /// Swaps the tied options 0 and 1 an hour before each end, starting with 1.
    private func swapTie(on id: ProposalID, times: Int) throws {
        for flip in 1...times {
            let end = try #require(try net.proposal(id).vote?.end)
            let late = end.lowered(by: Milliseconds.hour)
            if net.now < late { try net.sendNext(at: late) }
            try net.tick([flip % 2], on: id, by: 3..<4)
        }
    }

    @Test func `hidden stake cannot choose a winner after a tie has used up the extensions`() throws
    {
        let id = try net.propose([.round(budget: 9_000, [9_000, 9_000, 9_000])])
        try net.tick([0, 1], on: id, by: 0..<3)
        try swapTie(on: id, times: 6)
        #expect(try net.proposal(id).vote?.finalists == [0, 1])
        try net.tick([2], on: id, by: 3..<12)
        #expect(try net.skipToEnd(of: id) == .rejected && net.tokens(of: payees[2]) == 0)
    }

    @Test(arguments: 2...6)
    func `holders can answer a late defeat, however often a tie has extended the vote`(flips: Int)
        throws
    {
        let id = try net.propose([.round(budget: 9_000, [9_000, 9_000])])
        try net.tick([0, 1], on: id, by: 0..<3)
        try swapTie(on: id, times: flips)
        try net.vote(BallotWeights(no: 10_000), on: id, by: Community.accounts[3..<6])
        let vote = try #require(try net.proposal(id).vote)
        #expect(
            !vote.isPassing
                && vote.end.advanced(by: 60_000) >= net.now.advanced(by: vote.row.confirm))
        try net.sendNext(at: vote.end.lowered(by: Milliseconds.hour))
        try net.tick([0, 1], on: id, by: 6..<12)
        #expect(try net.skipToEnd(of: id) == .executed)
    }

    @Test(arguments: [(900, .executed), (9_000, .failed)] as [(UInt64, ProposalStatus)])
    func `a winning committee's seating fails the round only if its bid needs more`(
        amount: UInt64, status: ProposalStatus
    ) throws {
        let id = try net.propose([.round(budget: 9_000, [amount], to: [CommitteeWorld.board])])
        try net.tick([0], on: id, by: 0..<12)
        try net.enactQuickly(.appointing())
        #expect(try net.skipToEnd(of: id) == status)
    }

    @Test func `a receipt keeps the winners, and refuses an archive with others`() throws {
        let id = try net.propose([.round(budget: 9_000, [5_000, 5_000])])
        try net.tick([1], on: id, by: 0..<6)
        try net.skipToEnd(of: id)
        let full = try net.view(id)
        let bytes = try #require(ArchivedProposal(full)).encoded()
        for _ in 0..<4 { try net.skip(days: 45) }
        let receipt = try net.view(id)
        #expect(receipt.proposal.isReceipt && receipt.proposal.winners == [1])
        #expect(net.communityEntries == 0)
        #expect(try ArchivedProposal(decoding: bytes).restoring(receipt)?.optionDryRuns.count == 2)

        let tally = try #require(full.proposal.vote?.approval)
        let options = tally.options
        let forgeries = [
            nil, ApprovalTally(options: options.reversed(), capacity: tally.capacity),
            ApprovalTally(options: options, capacity: .max),
            ApprovalTally(
                options: [options[0], .init(cost: options[1].cost, votes: .max)],
                capacity: tally.capacity),
        ]
        for forgery in forgeries {
            var proposal = full.proposal
            proposal.vote?.approval = forgery
            let forged = ProposalView(
                proposal: proposal, content: full.content, ownDeposit: .zero, row: full.row,
                dryRun: nil)
            #expect(try #require(ArchivedProposal(forged)).restoring(receipt) == nil)
        }
    }
}
