import Chain
import Cryptography
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct RankedProposalTests {
    private let alice = Mainnet.alice
    private let people = Community.accounts
    private let payees = [GovernanceWorld.address(1), GovernanceWorld.address(2)]

    private func bids(_ tokens: UInt64...) -> ProposalSubmission {
        .of(zip(tokens, payees).map { [.pay($0 * Community.token, to: $1)] })
    }

    private func paid(_ net: Mainnet) -> [UInt64] { payees.map { net.tokens(of: $0) } }

    @Test func `the strictest track applies, but the winner spends on its own`() throws {
        let net = try Mainnet()
        let id = try net.submit(bids(10, 50_000))
        try net.rank([1, 2, 3], on: id, by: people)
        let vote = try #require(try net.proposal(id).vote)
        #expect(vote.row == Track.spendLarge.standardRow && vote.spendTrack == .spendSmall)
        #expect(try net.outcome(of: id) == .executed && paid(net) == [10, 0])
        let limits = Governance.content(of: id, in: net.state).alternatives.map(\.gasLimit)
        #expect(limits == [5_000_000, 5_000_000])
    }

    @Test func `a harmless option does not let a spend open on a young chain`() throws {
        let net = try Mainnet(age: 1)
        #expect(try net.proposal(net.submit(.of([[], [.payBob(5)]]))).status == .deposit)
    }

    @Test func `a last-minute change of the winner extends the vote`() throws {
        let net = try Mainnet()
        let id = try net.submit(bids(10, 20))
        try net.rank([1, 2, 3], on: id, by: people[..<3])
        try net.wait(days: 6, hours: 23)
        try net.rank([2, 1, 3], on: id, by: people[3..<5])
        #expect(try net.proposal(id).vote?.end == net.proposal(id).vote?.firstEnd)
        try net.rank([2, 1, 3], on: id, by: people[5..<7])
        try net.wait(hours: 23)
        try net.rank([1, 2, 3], on: id, by: people[7...])
        #expect(try net.outcome(of: id) == .executed && paid(net) == [10, 0])
    }

    @Test func `under version 6, a second call picks among the options that pass it`() throws {
        let net = try Mainnet(.six)
        let id = try net.submit(bids(10, 20))
        try net.rank([2, 1, 3], on: id, by: [alice])
        #expect(try net.proposal(id).vote?.ranked?.leader == nil)
        #expect(try net.outcome(of: id) == .executed && paid(net) == [0, 20])
        #expect(try net.proposal(id).vote?.passesReduced == true)
    }

    @Test(arguments: [[2, 1, 3], [3, 1, 2]] as [[UInt8]])
    func `a reopened vote only confirms or drops its winner`(ranks: [UInt8]) throws {
        let net = try Mainnet()
        let id = try net.submit(bids(10, 20))
        try net.rank([1, 2, 3], on: id, by: people[..<3])
        try net.wait(for: id, toLeave: .voting)
        try net.petition(.reopen, id, signers: 2)
        try net.rank(ranks, on: id, by: people[3...])
        #expect(try net.outcome(of: id) == (ranks[0] == 2 ? .executed : .rejected))
        #expect(paid(net) == [ranks[0] == 2 ? 10 : 0, 0])
    }

    @Test func `hidden stake cannot choose a winner once the extensions are used up`() throws {
        let net = try Mainnet()
        let id = try net.submit(bids(10, 20))
        for flip in 0...5 {
            try net.rank(flip % 2 == 0 ? [1, 3, 2] : [2, 3, 1], on: id, by: people[..<3])
            let end = try #require(try net.proposal(id).vote?.end)
            let late = end.lowered(by: Milliseconds.hour)
            if net.now < late { try net.sendNext(at: late) }
        }
        try net.rank([3, 1, 2], on: id, by: people)
        #expect(try net.proposal(id).vote?.finalists == [0])
        #expect(try net.outcome(of: id) == .rejected && paid(net) == [0, 0])
    }

    @Test func `a decoy that leads and is dropped does not defeat an accepted option`() throws {
        let net = try Mainnet()
        let id = try net.submit(bids(10, 20))
        for flip in 0...4 {
            try net.rank(flip % 2 == 0 ? [1, 2, 3] : [2, 1, 3], on: id, by: people[..<3])
            let end = try #require(try net.proposal(id).vote?.end)
            let late = end.lowered(by: Milliseconds.hour)
            if net.now < late { try net.sendNext(at: late) }
        }
        try net.rank([3, 1, 2], on: id, by: people[..<3])
        #expect(try net.proposal(id).vote?.finalists == [0, 1])
        #expect(try net.outcome(of: id) == .executed && paid(net) == [0, 20])
    }

    @Test(.slow, arguments: [true, false])
    func `under version 6, signatures to cancel count only against their winner`(
        changes: Bool
    ) throws {
        let net = try Mainnet(.six)
        let id = try net.submit(bids(10, 20))
        try net.rank([1, 2, 3], on: id, by: people[..<3])
        try net.wait(for: id, toLeave: .voting)
        try net.petition(.cancel, id, signers: 3)
        try net.petition(.reopen, id, signers: 2)
        if changes { try net.rank([2, 1, 3], on: id, by: people[3...]) }
        try net.wait(for: id, toLeave: .voting)
        let queued = try net.proposal(id)
        #expect(queued.winner == (changes ? 1 : 0) && (queued.petitions.cancel == 0) == changes)
        #expect(try #require(queued.eta) >= net.now.advanced(by: 2 * Milliseconds.day))
        #expect(
            try net.petition(.cancel, id, signers: 1) == (changes ? "ok" : "gov.already_signed"))
        #expect(try net.petition(.cancel, id, signers: 1) == "gov.already_signed")
        try net.wait(days: 100)
        #expect(try net.proposal(id).isReceipt && net.proposal(id).winner == queued.winner)
        #expect(net.state.firstEntry(in: .petitions(of: id)) == nil && net.communityEntries == 0)
    }

    @Test func `the runner-up does not execute when the winner's guard is false`() throws {
        let net = try Mainnet()
        _ = try net.approve(.setting(.maxValidators, to: 23))
        let id = try net.submit(.of([[.setting(.maxValidators, to: 24)], []]))
        try net.rank([1, 2, 3], on: id, by: people)
        #expect(try net.outcome(of: id) == .expired)
    }

    @Test func `deposits are settled on the option with the most support`() throws {
        let net = try Mainnet()
        let (close, spam) = (try net.submit(bids(10, 20)), try net.submit(bids(10, 20)))
        try net.rank([3, 1, 2], on: close, by: people[..<5])
        try net.rank([2, 2, 1], on: close, by: people[5...])
        try net.rank([2, 2, 1], on: spam, by: people)
        #expect(try net.outcome(of: spam) == .rejected && net.outcome(of: close) == .rejected)
        #expect(try [close, spam].map { try net.proposal($0).deposit.refund } == [.all, .none])
    }

    @Test func `malformed ballots and options are refused`() throws {
        let net = try Mainnet()
        let (id, plain) = (try net.submit(bids(10, 20)), try net.propose([]))
        func cast(_ ranks: [UInt8], on id: ProposalID) throws -> String {
            let hash = try net.proposal(id).contentHash
            return try net.attempt(
                .castRanking(RankingCast(proposal: id, contentHash: hash, ranking: Ranking(ranks))),
                by: alice)
        }
        for ranks: [UInt8] in [[], [1, 2], [1, 2, 2], [0, 1, 2], [1, 2, 4], [1, 2, 3, 4]] {
            #expect(try cast(ranks, on: id) == "gov.ranking_incomplete")
        }
        #expect(try cast([1], on: plain) == "gov.not_ranked")
        for weights in [.allYes, .allNo, BallotWeights(abstain: 5_000, veto: 5_000)] {
            #expect(try net.attempt(net.ballot(on: id, weights)) == "gov.ranking_required")
        }
        func submit(_ options: [ProposalOption], _ decisions: [Decision] = []) throws -> String {
            let draft = ProposalSubmission.of([decisions]).draft
            return try net.attempt(
                .propose(ProposalSubmission(draft, options: options), discussion: 0), by: alice)
        }
        for label in ["", "A", "None", "rest", "#1", "b,c", "b=c", " b", "b\n"] {
            #expect(try submit([ProposalOption("a"), ProposalOption(label)]) == "gov.option_label")
        }
        #expect(try submit([ProposalOption("a")]) == "gov.options")
        #expect(
            try submit([ProposalOption("a"), ProposalOption("b")], [.payBob(1)]) == "gov.options")
        #expect(
            try submit(bids(1, 1).options, [.payBob(1), .setting(.maxValidators, to: 24)])
                == "gov.mixed_topics")
        #expect(
            try net.attempt(.propose(bids(1, 9_000_000), discussion: 0), by: alice)
                == "gov.treasury_too_small")
    }

    @Test func `a slate that swaps its signers is flagged`() throws {
        let net = try Mainnet()
        let budgets = [Mainnet.bob, Mainnet.carol].map {
            [
                Decision.community(
                    .budget(
                        manager: $0, AssetBalance(amount: .whole(9)), over: 0,
                        lifetime: Milliseconds.day))
            ]
        }
        let id = try net.submit(.of(budgets))
        try net.send(
            .account(.setAuthority(Custody(SignerSet(Community.keys[0])))),
            from: Mainnet.bob)
        let slates = GovernanceQueries.proposal(id, over: net.chain.state)?.slates
        #expect(slates?.map(\.hasChangedSigners) == [true, false])
    }
}
