import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// The rules of waits and suspensions that `OversightModelTests` does not cover.
@Suite struct SuspensionTests {
    private let day = Milliseconds.day

    @Test func `under version 6, a wait lapses one delay after its end`() throws {
        let world = try CommitteeWorld.overseen(revision: .six)
        let (first, second) = (try world.approved(), try world.approved())
        let wait = try #require(world.motion(first)?.oversight?.wait(of: first, at: world.net.now))
        #expect(world.motion(first)?.motion.expiry == wait.start.advanced(by: 60 * day))
        try world.net.sendNext(at: wait.end.lowered(by: 1_000))
        #expect(try world.execute(first) == "motion.waiting")
        #expect(try world.execute(first) == "ok")
        try world.net.sendNext(at: wait.lapse.advanced(by: 2_000))
        #expect(try world.execute(second) == "motion.needs_wait")
    }

    @Test func `a self-governed committee does not wait`() throws {
        let net = try Mainnet(age: 0) { $0.setCommitteeDelay(days: 3) }
        try net.send(.committee(.create(name: "crew", Roster([Mainnet.alice], threshold: 1))))
        let address = Address(creator: Mainnet.alice, lane: 0, sequence: 0, actionIndex: 0)
        let content = MotionContent(committee: address, title: "t", actions: [.give(1)])
        let code = try net.attempt(
            .give(5, to: address), .committee(.open(content, lifetime: day)),
            .committee(.execute(MotionID(1), contentHash: content.hash)))
        #expect(code == "ok")
    }

    @Test func `released clients can decode the parameters of a chain with a delay`() throws {
        let world = try CommitteeWorld.overseen()
        let record: Parameters? = State(over: world.net.chain.state).read(.parameters)
        #expect(record?.revision == .three)
        #expect(world.net.chain.parameters.committeeDelay == 3 * day)
        let genesis = world.net.chain.genesis
        #expect(try Genesis(decoding: genesis.encoded()).parameters.committeeDelay == 3 * day)
    }

    @Test(arguments: [(2, Track.constitution), (4, .people)] as [(UInt64, Track)])
    func `lowering the delay takes the constitution track`(days: UInt64, track: Track) throws {
        let net = try CommitteeWorld.overseen().net
        let id = try net.approve(.setting(.committeeDelay, to: days * day))
        #expect(try net.proposal(id).track == track)
        #expect(try net.skipToEnd(of: id) == .executed)
        #expect(net.chain.parameters.committeeDelay == days * day)
    }

    @Test func `version 5 has neither the delay nor suspensions`() throws {
        let net = try CommitteeWorld(term: 0, revision: .five).net
        let change = try net.submission([.setting(.committeeDelay, to: day)], deposit: .whole(300))
        #expect(try net.attempt(change) == "gov.unknown_parameter")
        let suspension = try net.submission([.suspending()], deposit: .whole(100))
        let signed = net.chain.signed(net.chain.transaction([suspension], from: Mainnet.alice))
        #expect(try net.attempt(signed) != "ok")
    }

    @Test func `an accomplice cannot give a suspension a way to end early`() throws {
        let net = try CommitteeWorld.overseen().net
        let conditional = ProposalDraft(
            title: "t", body: "", decisions: [.suspending()],
            conditions: [.heightAtMost(Height(9_999))], deposit: .whole(300))
        for action in [
            try net.submission([.suspending(), .appointing(as: "council")]),
            .submitProposal(conditional),
            .community(.propose(.of([[.suspending()]]), discussion: day)),
            .community(.propose(.of([[.suspending()], [.appointing()]]), discussion: 0)),
        ] {
            #expect(try net.attempt(action) == "suspension.not_alone")
        }
        let id = try net.propose([.suspending()])
        #expect(try net.attempt(.cancelProposal(id)) == "suspension.not_cancellable")
        #expect(try net.attempt(net.submission([.suspending("nobody")])) == "committee.unknown")
    }

    @Test func `a committee cannot vote on its own suspension`() throws {
        let world = try CommitteeWorld(term: 0) {
            $0.delegations.append(
                GenesisDelegation(
                    delegator: CommitteeWorld.board, validator: Community.operators[0],
                    amount: .whole(1_000)))
        }
        let id = try world.net.propose([.suspending()])
        #expect(
            try world.run(world.net.ballot(on: id, BallotWeights(no: 10_000))) == "suspension.own")
    }

    @Test func `under version 6, a representative cannot defend a board with its stake`() throws {
        let world = try CommitteeWorld(term: 0, revision: .six) {
            $0.delegations.append(
                GenesisDelegation(
                    delegator: CommitteeWorld.board, validator: Community.operators[0],
                    amount: .whole(1_000)))
        }
        let net = world.net
        let choice = RepresentationAction(
            group: .people, representatives: [Representative(account: Mainnet.bob, weight: 10_000)])
        #expect(try world.run(.representation(choice)) == "ok")
        try net.wait(days: 15)
        let powers = try [Decision.suspending(), .appointing()].map {
            let id = try net.propose([$0])
            try net.vote(BallotWeights(no: 10_000), on: id, by: [Mainnet.bob])
            return try #require(try net.proposal(id).vote).tally.no
        }
        #expect(powers[1] - powers[0] >= Amount.whole(1_000).value)
        try net.chain.auditRecords()
    }

    @Test func `a suspension opens in full tracks, and takes no slot`() throws {
        let net = try CommitteeWorld.overseen().net
        let first = try net.propose([.suspending()])
        let spends = try (0..<11).map { _ in try net.propose([.payBob(1)]) }
        #expect(try spends.count { try net.proposal($0).status == .voting } == 10)
        try net.skip(days: 1)
        for id in [first, try net.propose([.suspending()])] {
            #expect(try net.proposal(id).status == .voting)
        }
        try net.chain.auditRecords()
    }

    @Test(arguments: [Revision.five, .six, .newest])
    func `new stake votes in polls during the opening delay`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0) { genesis in
            genesis.delegations = []
            genesis.committees = [Appointment(name: "board", roster: CommitteeWorld.trio)]
        }
        try net.bond(5_000)
        let poll = try net.attempt(net.ballot(on: net.propose([])))
        #expect(poll == (revision == .five ? "gov.no_power" : "ok"))
        guard revision != .five else { return }
        if revision == .six { try net.send(net.ballot(on: net.propose([.suspending()]))) }
        try net.skipOpeningDelay()
        let stake = StakingAction.delegate(validator: Community.operators[0], amount: .whole(5_000))
        try net.send(.staking(stake), from: Mainnet.bob)
        #expect(
            try net.attempt(net.ballot(on: net.propose([])), from: Mainnet.bob) == "gov.no_power")
    }

    @Test func `a suspension's snapshot outlives the warm-up`() throws {
        let world = try CommitteeWorld.overseen()
        let id = try world.object()
        try world.net.wait(days: 13)
        let vote = try #require(try world.net.proposal(id).vote)
        #expect(vote.isSecondCall)
        #expect(Staking.horizon(in: State(over: world.net.chain.state)) <= vote.snapshot)
    }

    @Test func `under version 6, a veto keeps no budget of a suspended committee`() throws {
        let world = try CommitteeWorld.overseen(revision: .six)
        let net = world.net
        func decide(_ decision: Decision) throws -> ProposalStatus {
            let id = try net.propose([decision])
            try net.vote(.allYes, on: id, by: Community.operators.prefix(3))
            try net.vote(BallotWeights(veto: 10_000), on: id, by: Community.members.prefix(2))
            return try net.skipToEnd(of: id)
        }
        try net.enactQuickly(.budgeting(900))
        #expect(try decide(.recallStream(StreamID(1))) == .vetoed)
        let motion = try world.approved()
        #expect(try decide(.suspending()) == .executed)
        #expect(world.motion(motion)?.status == .voided)
        #expect(try decide(.recallStream(StreamID(1))) == .executed)
    }

    @Test(arguments: Revision.newestTwo)
    func `a veto in a ranked recall stays a veto, and can be replaced`(revision: Revision) throws {
        let net = try CommitteeWorld.overseen(revision: revision).net
        try net.enactQuickly(.budgeting(900))
        try net.enactQuickly(.suspending())
        let id = try net.submit(.of([[.recallStream(StreamID(1))], []]))
        #expect(Oversight.role(of: id, in: net.state) == (revision == .six ? .recall : nil))
        try net.vote(BallotWeights(veto: 10_000), on: id, by: [Mainnet.alice])
        try #require(try net.proposal(id).vote?.tally.veto ?? 0 > 0)
        try net.rank([1, 2, 3], on: id, by: [Mainnet.alice])
        let tally = try #require(try net.proposal(id).vote?.tally)
        #expect(tally.yes > 0 && tally.no == 0 && tally.veto == 0)
    }

    @Test func `under version 6, a restart that cancels a suspension releases its hold`() throws {
        let world = try CommitteeWorld.overseen(revision: .six)
        let (motion, id) = (try world.approved(), try world.object())
        try world.net.skip(days: 4)
        #expect(try world.execute(motion) == "motion.held")
        try world.net.restart(cancelling: [id])
        #expect(try world.execute(motion) == "motion.needs_wait")
    }

    /// One voter has 8 % of the power, so the vote misses its quorum and gets no second call.
    @Test(arguments: [(5_500, "motion.needs_wait"), (4_500, "ok")] as [(UInt16, String)])
    func `without a quorum, the majority decides whether held motions run`(
        yes: UInt16, code: String
    ) throws {
        let world = try CommitteeWorld.overseen()
        let motion = try world.approved()
        let id = try world.object(BallotWeights(yes: yes, no: 10_000 - yes))
        #expect(try world.net.outcome(of: id) == .rejected)
        #expect(try world.execute(motion) == code)
    }

    @Test func `a petition that cancels a suspension does not release a raid`() throws {
        let world = try CommitteeWorld.overseen()
        let (motion, id) = (try world.approved(), try world.object())
        try world.net.wait(for: id, toLeave: .voting)
        try world.net.petition(.cancel, id, signers: 1)
        #expect(try world.net.proposal(id).status == .cancelled)
        #expect(try world.execute(motion) == "motion.needs_wait")
    }

    @Test func `a late hold leaves time to vote No, even after the last extension`() throws {
        let world = try CommitteeWorld.overseen()
        let (net, id) = (world.net, try world.object(BallotWeights(no: 10_000)))
        func vote() throws -> ProposalVote { try #require(try net.proposal(id).vote) }
        // A tenth of one voter is below the objection share.
        let flips = [BallotWeights(yes: 1_000, abstain: 9_000), BallotWeights(no: 10_000)]
        for turn in 0..<7 {
            try net.sendNext(at: vote().end.lowered(by: (20 - UInt64(turn)) * Milliseconds.minute))
            try net.vote(flips[turn % 2], on: id, by: [Community.operators[0]])
        }
        try #require(try vote().end == vote().hardEnd)
        try net.vote(.allYes, on: id, by: [Community.operators[1]])
        #expect(try vote().end == net.now.advanced(by: day))
        try net.chain.auditRecords()
    }

    @Test func `under version 6, decoys do not divide the objectors`() throws {
        let world = try CommitteeWorld.overseen(revision: .six)
        let net = world.net
        func rally(_ motion: MotionID) throws -> ProposalID? {
            let oversight = try #require(world.motion(motion)?.oversight)
            return try oversight.rally(against: #require(oversight.wait(of: motion, at: net.now)))?
                .proposal
        }
        _ = try net.propose([.suspending()])
        try net.skip(hours: 25)
        let first = try world.approved()
        #expect(try rally(first) == nil)
        let joined = try net.propose([.suspending()])
        _ = try net.propose([.suspending()])
        let second = try world.approved()
        for _ in 0..<4 {
            _ = try net.propose([.suspending()])
            #expect(try [rally(first), rally(second)] == [joined, joined])
            try net.skip(hours: 20)
        }
    }
}
