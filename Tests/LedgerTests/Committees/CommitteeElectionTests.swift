import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct CommitteeElectionTests {
    private let day = Milliseconds.day
    private let nominees = ElectionWorld.nominees
    private let world: ElectionWorld

    private var net: Mainnet { world.net }
    private var id: ProposalID { world.id }

    init() throws {
        world = try ElectionWorld(.electing(term: 90 * day))
    }

    // MARK: Nominations

    @Test func `an election stands alone, with a majority threshold and 1 to 14 days`() throws {
        func propose(_ lists: [Decision]..., period: UInt64 = Milliseconds.day) throws -> String {
            try net.attempt(.community(.propose(.of(lists), discussion: period)))
        }
        #expect(try propose([.electing(seats: 1, threshold: 1)]) == "ok")
        #expect(try propose([.electing(seats: 16, threshold: 9)], period: 14 * day) == "ok")
        for (seats, threshold) in [(0, 0), (16, 8), (17, 9), (3, 4)] as [(UInt8, UInt8)] {
            #expect(
                try propose([.electing(seats: seats, threshold: threshold)]) == "election.seats")
        }
        for period in [0, day - 1, 14 * day + 1] {
            #expect(try propose([.electing()], period: period) == "election.nomination_period")
        }
        #expect(try net.attempt(net.submission([.electing()])) == "election.nomination_period")
        #expect(try propose([.electing(), .appointing(as: "council")]) == "election.not_alone")
        #expect(try propose([.electing()], []) == "election.not_alone")
    }

    @Test func `the proposer can neither revise an election nor cancel its vote`() throws {
        let draft = try net.submit(.of([[.appointing()]]), discussion: day)
        for (id, decision) in [(id, Decision.appointing()), (draft, .electing())] {
            #expect(
                try net.attempt(.community(.revise(id, .of([[decision]]))))
                    == "election.not_revisable")
        }
        #expect(
            try net.attempt(.committee(.stand(draft, deposit: .whole(100))))
                == "election.not_an_election")
        try world.openVote(candidates: 2)
        #expect(try net.attempt(.cancelProposal(id)) == "gov.too_late_to_cancel")
    }

    @Test func `nominations lock for the last fifth and then close`() throws {
        #expect(
            try world.stand(0, deposit: .whole(100).lowered(by: 1)) == "election.deposit_too_low")
        #expect(try world.withdraw(0) == "election.not_a_candidate")
        for nominee in 0..<31 { try #require(try world.stand(nominee) == "ok") }
        let start = net.chain
        for (left, code) in [(1, "ok"), (UInt64(0), "election.candidates_locked")] {
            for displaces in [true, false] {
                net.chain = start
                if displaces {
                    try #require(try world.stand(31, deposit: .whole(101)) == "ok")
                    #expect(try world.withdraw(30) == "election.candidates_locked")
                }
                try net.sendNext(at: world.lock.lowered(by: left))
                #expect(
                    try (displaces ? world.stand(32, deposit: .whole(200)) : world.withdraw(30))
                        == code)
                #expect(net.tokens(of: nominees[30]) == (code == "ok" ? 10_000 : 9_900))
            }
        }
        #expect(try world.stand(0, deposit: .whole(101)) == "ok")
        try net.sendNext(at: world.lock.advanced(by: day))
        #expect(try world.stand(0, deposit: .whole(102)) == "election.nominations_closed")
    }

    /// Remedy for ALT-23.
    @Test(arguments: [ProposalStatus.expired, .cancelled])
    func `an election without a vote costs its proposer a fifth and its candidates nothing`(
        status: ProposalStatus
    ) throws {
        try net.send(.committee(.stand(id, deposit: .whole(100))))
        #expect(try net.attempt(.claimDeposit(id)) == "gov.nothing_to_claim")
        if status == .cancelled { try net.send(.cancelProposal(id)) }
        #expect(try net.skipToEnd(of: id) == status)
        let before = net.tokens(of: Mainnet.alice)
        try net.send(.claimDeposit(id))
        #expect(net.tokens(of: Mainnet.alice) - before == 1_600 + 100)
        #expect(try net.attempt(.claimDeposit(id)) == "gov.nothing_to_claim")
        #expect(!net.state.contains(.committees(.candidates(id))))
    }

    // MARK: Counting

    @Test func `a cumulative ballot commits to the candidates and divides all its power`() throws {
        let world = try ElectionWorld(revision: .six)
        let net = world.net
        #expect(try net.attempt(world.ballot([])) == "gov.not_voting")
        try world.openVote(candidates: 4)
        func shares(_ pairs: KeyValuePairs<Int, UInt16>) -> [VoteShare<Address>] {
            pairs.map { VoteShare(nominees[$0], weight: $1) }
        }
        for pairs: KeyValuePairs<Int, UInt16> in [
            [:], [0: 9_999], [0: 10_001], [0: 5_000, 0: 5_000], [0: 10_000, 1: 0],
            [0: .max, 1: 10_001], [0: 1, 1: 1, 2: 1, 3: 9_997],
        ] {
            #expect(try net.attempt(world.ballot(shares(pairs))) == "election.allocation")
        }
        let valid = shares([0: 10_000])
        #expect(try net.attempt(world.ballot(shares([4: 10_000]))) == "election.not_a_candidate")
        #expect(
            try net.attempt(world.ballot(valid, candidates: .zero)) == "election.candidates_differ")
        #expect(try net.attempt(world.ballot(valid, content: .zero)) == "gov.content_differs")
        for weights in [.allYes, BallotWeights(no: 9_999, veto: 1)] {
            #expect(try net.attempt(net.ballot(on: id, weights)) == "election.allocation_required")
        }
        #expect(try world.vote().ballots == 0)
    }

    @Test func `a session key can vote, with ballot priority`() throws {
        try world.openVote(candidates: 2)
        let key = AccountKey.ed25519(Community.keys[11])
        let session = Session(
            key: key, may: [.vote], until: net.now.advanced(by: day), lane: 1,
            daily: [AssetBalance(amount: .whole(9))])
        try net.send(.account(.grant(session)))
        var ballot = net.chain.transaction(
            [try world.ballot(weights: [10_000])], from: Mainnet.alice, lane: 1)
        ballot.gasLimit = 2_000_000
        let state = net.chain.state
        #expect(
            Ledger.firstBallotPower(of: ballot, Rules(over: state), over: state) == 100_000
                * Community.token)
        #expect(try net.attempt(net.chain.signed(ballot, sessionKey: key)) == "ok")
    }

    @Test func `with too few winners the sitting members stay`() throws {
        try world.openVote(candidates: 3)
        try world.cast(10_000, by: 0..<12)
        #expect(try net.skipToEnd(of: id) == .rejected)
        #expect(try net.proposal(id).steps.last?.told == .noMandate)
        #expect(world.board?.roster == CommitteeWorld.trio)
    }

    @Test func `an approval ballot commits to the candidates`() throws {
        try world.openVote(candidates: 3)
        for hash in [nil, Digest.zero] {
            let cast = ApprovalCast(
                proposal: id, contentHash: try net.proposal(id).contentHash, candidatesHash: hash,
                approved: [0])
            #expect(
                try net.attempt(.community(.castApproval(cast))) == "election.candidates_differ")
        }
        let cumulative = try world.ballot([VoteShare(nominees[0], weight: 10_000)])
        #expect(try net.attempt(cumulative) == "approval.required")
    }

    @Test func `winners are seated after the ordinary timelock, and other seats stay empty`() throws
    {
        try world.openVote(candidates: 4)
        try world.cast(1, 1, by: 0..<5)
        try world.cast(1, 0, 1, 1, by: 5..<8)
        try net.skip(days: 7)
        #expect(try net.proposal(id).eta == net.now.advanced(by: 2 * day))
        // A small holder can no longer demand a second vote.
        try net.petition(.reopen, id, signers: 1)
        #expect(try net.skipToEnd(of: id) == .executed)
        #expect(world.board?.roster == Roster(Array(nominees[..<2]), threshold: 2))
        #expect(GovernanceQueries.lastProposal(over: net.chain.state) == id)
        #expect(world.list.candidates.allSatisfy { $0.deposit == .whole(100) })
    }

    @Test(arguments: [(31, 600), (32, 500)] as [(Int, UInt64)])
    func `a full list that seats nobody forfeits a fifth above the minimum`(
        count: Int, left: UInt64
    )
        throws
    {
        try #require(try world.stand(count - 1, deposit: .whole(600)) == "ok")
        try world.openVote(candidates: count - 1)
        #expect(try net.skipToEnd(of: id) == .rejected)
        #expect(Set(world.list.candidates.map(\.deposit)) == [.whole(left), .whole(100)])
    }

    @Test func `the opening decides how an election counts at the upgrade`() throws {
        let net = try CommitteeWorld(term: 100 * day, revision: .six).net
        let upgrade = try net.approveUpgrade()
        for days in [14, 4] as [UInt64] { try net.skip(days: days) }
        let ids = try [(day, "board"), (6 * day, "council")].map { period, name in
            let plan = ElectionPlan(name: name, seats: 3, threshold: 2)
            let id = try net.submit(.of([[.committee(.elect(plan))]]), discussion: period)
            for member in Community.members.suffix(3) {
                try net.send(.committee(.stand(id, deposit: .whole(100))), from: member)
            }
            return id
        }
        try net.wait(hours: 25)
        try net.activate(upgrade)
        try net.wait(for: ids[1], toLeave: .draft, .deposit)
        #expect(try ids.map { try net.proposal($0).vote?.approval != nil } == [false, true])
        let early = try net.view(ids[0]).ballot(approving: [0])
        #expect(try net.attempt(early) == "approval.not_approval")
        for id in ids {
            for voter in Community.operators { try net.send(net.view(id).approval, from: voter) }
        }
        #expect(try ids.map(net.outcome) == [.executed, .executed])
    }
}

/// `RatificationTests` and `ElectionModelTests` cover the rules that replace these.
@Suite struct VersionFiveElectionTests {
    private let day = Milliseconds.day
    private let nominees = ElectionWorld.nominees
    private let world: ElectionWorld

    private var net: Mainnet { world.net }
    private var id: ProposalID { world.id }

    init() throws {
        world = try ElectionWorld(.electing(term: 90 * day), revision: .five)
    }

    /// Of 600,000 Yes votes, the minimum share is 50,000.
    @Test(arguments: [(5_000, 3), (4_999, 2)] as [(UInt64, Int)])
    func `the minimum share decides the seat and the forfeit`(weight: UInt64, seated: Int) throws {
        try world.openVote(candidates: 3)
        try world.cast(5_000, 5_000, by: 0..<5)
        try world.cast(10_000 - weight, 0, weight, by: 5..<6)
        try net.skipToEnd(of: id)
        #expect(world.board?.roster == Roster(Array(nominees[..<seated]), threshold: 2))
        #expect(world.board?.termEnd == net.now.advanced(by: 90 * day))
        #expect(world.list.candidates[2].deposit == .whole(seated == 3 ? 100 : 80))
    }

    /// Minimum Yes is 96,000 votes.
    @Test(arguments: [(4_800, 3), (4_799, 2)] as [(UInt64, Int)])
    func `a seat without a mandate stays empty`(weight: UInt64, seated: Int) throws {
        try world.openVote(candidates: 3)
        try world.cast(10_000, by: 0..<3)
        try world.cast(5_200 - weight, 4_800, weight, by: 3..<4)
        try net.skipToEnd(of: id)
        #expect(world.board?.roster.members == Array(nominees[..<seated]))
    }

    @Test(arguments: PetitionKind.allCases)
    func `a petition during the timelock stops the winners`(kind: PetitionKind) throws {
        try world.openVote(candidates: 3)
        try world.cast(5_000, 5_000, by: 0..<3)
        try net.skip(days: 7)
        #expect(try net.proposal(id).status == .queued)
        #expect(try world.attempt(.claimDeposit(id), by: 2) == "gov.nothing_to_claim")
        try net.petition(kind, id, signers: 4)
        if kind == .reopen { try world.cast(0, 5_000, 5_000, by: 0..<3) }
        try net.skipToEnd(of: id)
        let members = kind == .reopen ? Array(nominees[1...2]) : CommitteeWorld.trio.members
        #expect(world.board?.roster.members == members)
        #expect(world.list.candidates[2].deposit == .whole(100))
    }

    @Test func `a receipt keeps the candidates, their deposits and the winners`() throws {
        func view() throws -> ProposalView {
            try #require(GovernanceQueries.proposal(id, over: net.chain.state))
        }
        try world.openVote(candidates: 3)
        try world.cast(6_000, 4_000, by: 0..<3)
        try net.skipToEnd(of: id)
        let full = try view()
        let bytes = try #require(ArchivedProposal(full)).encoded()
        for _ in 0..<4 { try net.skip(days: 45) }
        for code in ["ok", "gov.nothing_to_claim"] {
            #expect(try world.attempt(.claimDeposit(id), by: 2) == code)
        }
        let receipt = try view()
        #expect(receipt.proposal.isReceipt && net.tokens(of: nominees[2]) == 9_980)
        #expect(receipt.candidates?.candidates.map(\.wasSeated) == [true, true, false])
        #expect(try ArchivedProposal(decoding: bytes).restoring(receipt)?.proposal == full.proposal)

        let tally = try #require(full.proposal.vote?.election)
        for votes in [tally.votes.reversed(), tally.votes + [0], tally.votes.map { $0 + 1 }] {
            var proposal = full.proposal
            proposal.vote?.election = ElectionTally(seats: 3, threshold: 2, votes: votes)
            let forged = ProposalView(
                proposal: proposal, content: full.content, ownDeposit: full.ownDeposit,
                row: full.row,
                dryRun: nil, documents: [])
            #expect(try #require(ArchivedProposal(forged)).restoring(receipt) == nil)
        }
    }
}
