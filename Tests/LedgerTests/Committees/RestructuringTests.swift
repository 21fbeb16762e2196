import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// The boundaries of version 5's rules. `AttackCostsTests` carries out the attacks.
@Suite struct RestructuringTests {
    private let day = Milliseconds.day

    private func propose(
        _ decision: Decision, on net: Mainnet, conditions: [ProposalCondition] = []
    ) throws -> ProposalID {
        try net.send(
            .community(.propose(.of([[decision]], conditions: conditions), discussion: day)))
        let id = GovernanceQueries.lastProposal(over: net.chain.state)
        for member in Community.members.prefix(3) {
            try net.send(.committee(.stand(id, deposit: .whole(100))), from: member)
        }
        return id
    }

    private func view(_ id: ProposalID, on net: Mainnet) throws -> ProposalView {
        try #require(GovernanceQueries.proposal(id, over: net.chain.state))
    }

    private func pass(_ id: ProposalID, on net: Mainnet) throws {
        for _ in 0..<3 where try net.proposal(id).status != .voting { try net.skip(days: 1) }
        let ballot = try view(id, on: net).approval
        for voter in Community.accounts { try net.send(ballot, from: voter) }
    }

    @Test(arguments: [(0, Track.people), (1, .constitution)] as [(UInt64, Track)])
    func `an election can succeed appointed members 90 days before their term ends`(
        early: UInt64, track: Track
    ) throws {
        let world = try CommitteeWorld(term: 0, revision: .five)
        try world.net.enactQuickly(.appointing(term: 100 * day))
        let end = try #require(world.committee?.termEnd)
        let id = try propose(.electing(), on: world.net)
        #expect(try view(id, on: world.net).isRestructuring == true)
        // The nominations end in this block, and the vote opens in the next.
        try world.net.sendNext(at: end.lowered(by: 90 * day + early))
        try world.net.append([])
        #expect(try world.net.proposal(id).vote?.row == world.net.chain.parameters.row(track))
        #expect(try view(id, on: world.net).isRestructuring == (track == .constitution))
    }

    @Test func `an election that cuts the term to under 90 days is a restructuring`() throws {
        for (present, new, track) in [
            (0, 1, .constitution), (0, 90 * day - 1, .constitution), (0, 90 * day, .people),
            // The genesis is 15 days old.
            (45 * day, 29 * day, .constitution), (45 * day, 31 * day, .people),
        ] as [(UInt64, UInt64, Track)] {
            let net = try CommitteeWorld(term: present, revision: .five).net
            #expect(try net.proposal(propose(.electing(term: new), on: net)).track == track)
        }
    }

    @Test func `a second election cannot cut the term that the first has just granted`() throws {
        // The present term has ended, so that neither election is a restructuring.
        let net = try CommitteeWorld(term: 10 * day, revision: .five).net
        let honest = try propose(.electing(term: 365 * day), on: net)
        let hostile = try propose(.electing(term: 1), on: net)
        try pass(honest, on: net)
        try pass(hostile, on: net)
        #expect(try net.proposal(hostile).track == .people)
        #expect(try net.skipToEnd(of: honest) == .executed)
        #expect(try net.skipToEnd(of: hostile) == .expired)
        #expect(try net.proposal(hostile).steps.last?.told?.code == "election.became_restructuring")
    }

    @Test func `a vacancy that overtook the first election does not let a second cut the term`()
        throws
    {
        let (net, people) = (
            try CommitteeWorld(term: 10 * day, revision: .five).net, Community.members
        )
        let honest = try propose(.electing(term: 365 * day), on: net)
        try pass(honest, on: net)
        let roster = Roster([people[0], people[1], people[3]], threshold: 2)
        let vacancy = try net.approve(.appointing(roster, term: day))
        try net.wait(for: honest, toLeave: .voting)
        let signature = PetitionSignature(proposal: honest, kind: .reopen)
        for signer in Community.operators {
            _ = try net.attempt(.signPetition(signature), from: signer)
        }
        #expect(try net.outcome(of: vacancy) == .executed)
        let hostile = try propose(.electing(term: 1), on: net)
        try pass(hostile, on: net)
        #expect(try net.proposal(hostile).track == .people)
        #expect(try net.outcome(of: honest) == .executed)
        #expect(try net.outcome(of: hostile) == .expired)
    }

    @Test(arguments: [true, false], [true, false])
    func `an election awaits an earlier appointment's result, whatever its tally is meanwhile`(
        passes: Bool, isNewCommittee: Bool
    ) throws {
        let net = try isNewCommittee ? Mainnet(.five) : CommitteeWorld(term: 0, revision: .five).net
        let (yes, no) = (BallotWeights(yes: 10_000), BallotWeights(no: 10_000))
        let appointment = try net.approve(.appointing())
        let election = try propose(.electing(), on: net)
        try pass(election, on: net)
        try net.wait(for: appointment, toLeave: .voting)
        let signature = PetitionSignature(proposal: appointment, kind: .reopen)
        for signer in Community.operators {
            _ = try net.attempt(.signPetition(signature), from: signer)
        }
        try net.vote(passes ? no : yes, on: appointment, by: Community.operators)
        try net.wait(days: 5)
        try #require(try net.proposal(appointment).vote?.isPassing == !passes)
        #expect(try net.proposal(election).steps.last?.reason == .awaitsAppointment(appointment))
        try net.vote(passes ? yes : no, on: appointment, by: Community.operators)
        #expect(try net.outcome(of: appointment) == (passes ? .executed : .rejected))
        #expect(try net.outcome(of: election) == (passes ? .expired : .executed))
        try net.chain.auditRecords()
    }

    @Test func `a restructuring needs the constitution track's deposit`() throws {
        let net = try CommitteeWorld(term: 0, revision: .five).net
        for (threshold, code) in [(UInt8(2), "ok"), (3, "gov.deposit_too_low")] {
            let submission = ProposalSubmission.of(
                [[.electing(threshold: threshold)]], deposit: 300)
            #expect(try net.attempt(.community(.propose(submission, discussion: day))) == code)
        }
    }

    @Test func `a false condition ends an election before its vote, for a fifth of the deposit`()
        throws
    {
        let net = try CommitteeWorld(term: 0, revision: .five).net
        let id = try propose(
            .electing(), on: net, conditions: [.heightAtMost(net.chain.head.height)])
        #expect(try net.skipToEnd(of: id) == .expired)
        #expect(try net.proposal(id).vote == nil)
        #expect(try net.proposal(id).deposit.escrowed == .whole(1_600))
        for member in Community.members.prefix(3) { try net.send(.claimDeposit(id), from: member) }
        try net.chain.auditRecords()
    }

    @Test func `each option of a ranked proposal is classified as a vacancy separately`() throws {
        let people = Community.members
        let (fill, replace) = (
            Roster([people[0], people[1], people[3]], threshold: 2),
            Roster(Array(people[3...]), threshold: 2)
        )
        let net = try CommitteeWorld(term: 0, revision: .five).net
        let submission = ProposalSubmission.of([[.appointing(replace)], [.appointing(fill)]])
        try net.send(.community(.propose(submission, discussion: day)))
        let id = GovernanceQueries.lastProposal(over: net.chain.state)
        #expect(Tenures.terms(of: id, in: net.state)?.vacancies.map(\.appointment.roster) == [fill])
        try net.send(.community(.revise(id, .of([[.appointing(replace)]], deposit: 0))))
        #expect(Tenures.terms(of: id, in: net.state) == nil)
    }

    @Test func `a stream makes a committee's creation a constitution vote, and sets its track`()
        throws
    {
        let net = try Mainnet(age: 0)
        try net.skipOpeningDelay()
        _ = try net.approve(.budgeting(500))
        let early = try net.approve(.appointing())
        #expect(try net.skipToEnd(of: early) == .expired)
        #expect(try net.proposal(early).steps.last?.told?.code == "committee.rules_tightened")
        let id = try net.approve(.appointing())
        #expect(try net.proposal(id).track == .constitution)
        #expect(try net.skipToEnd(of: id) == .executed)
        let board = CommitteeQueries.committee(CommitteeWorld.board, over: net.chain.state)
        #expect(board?.committee.tracks == [.spendSmall])
    }

    @Test func `only an elected committee can be frozen by a resignation`() throws {
        for (world, code) in [
            (try CommitteeWorld(), "committee.would_freeze"), (try CommitteeWorld(term: 0), "ok"),
        ] {
            let resign = Action.committee(.resign(committee: world.address))
            try world.net.send(resign)
            #expect(try world.net.attempt(resign, from: Mainnet.bob) == code)
        }
    }

    // MARK: The upgrade

    @Test func `a committee that version 4 froze gets no payment, and its members can leave`()
        throws
    {
        let world = try CommitteeWorld(revision: .four)
        let (net, resign) = (world.net, Action.committee(.resign(committee: world.address)))
        let upgrade = try net.approveUpgrade()
        try net.skip(days: 5)
        let id = try net.approve(.budgeting(50_000, for: world.address))
        for member in [Mainnet.bob, Mainnet.carol] { try net.send(resign, from: member) }
        try net.activate(upgrade)
        #expect(try net.skipToEnd(of: id) == .failed)
        #expect(try net.proposal(id).steps.last?.told?.code == "committee.frozen")
        try net.send(resign)
    }

    @Test(arguments: [true, false])
    func `only an election whose vote opened before the upgrade keeps version 4's rules`(
        hasOpened: Bool
    ) throws {
        let world = try CommitteeWorld(term: 0, revision: .four)
        let (net, upgrade) = (world.net, try world.net.approveUpgrade(to: .five))
        try net.skip(days: 14)
        try net.skip(days: hasOpened ? 5 : 6, hours: 12)
        let id = try propose(.electing(threshold: 3), on: net)
        if hasOpened { for _ in 0..<2 { try net.skip(days: 0, hours: 13) } }
        try net.activate(upgrade, to: .five)
        try #require(try net.proposal(id).status == (hasOpened ? .voting : .draft))
        try pass(id, on: net)
        #expect(try net.proposal(id).track == (hasOpened ? .people : .constitution))
        #expect(try view(id, on: net).isRestructuring == (hasOpened ? nil : true))
        #expect(try net.skipToEnd(of: id) == .executed)
        #expect(try net.proposal(propose(.electing(), on: net)).track == .constitution)
    }
}
