import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// What keeps a minority from outlasting or outvoting the holders who oversee a committee.
@Suite struct OversightLimitsTests {
    private let day = Milliseconds.day
    private let veto = BallotWeights(veto: 10_000)
    private let bobRepresents = Action.representation(
        RepresentationAction(
            group: .treasury,
            representatives: [Representative(account: Mainnet.bob, weight: 10_000)]
        ))

    private func staked(_ revision: Revision, delay: UInt64) throws -> CommitteeWorld {
        try CommitteeWorld(term: 0, revision: revision) {
            $0.setCommitteeDelay(days: delay)
            $0.accounts.append(
                GenesisAccount(
                    address: CommitteeWorld.board, balances: [AssetBalance(amount: .whole(100))]))
            $0.delegations.append(
                GenesisDelegation(
                    delegator: CommitteeWorld.board, validator: Community.operators[0],
                    amount: .whole(1_000)))
        }
    }

    // MARK: The delay

    @Test func `mainnet rules have a delay of three days, and at least one`() throws {
        #expect(Parameters(kind: .main, decimals: 6, for: .newest).committeeDelay == 3 * day)
        #expect(Parameters(kind: .development, decimals: 6, for: .newest).committeeDelay == 0)
        let net = try CommitteeWorld.overseen().net
        func attempt(_ delay: UInt64) throws -> String {
            try net.attempt(net.submission([.setting(.committeeDelay, to: delay)]))
        }
        #expect(try [attempt(day - 1), attempt(day)] == ["gov.parameter_invalid", "ok"])
        var genesis = net.chain.genesis
        genesis.parameters.committeeDelay = 0
        #expect(genesis.check().map(\.path) == ["parameters.gov.committeeDelay"])
    }

    @Test(arguments: [(0, 3), (2, 2)] as [(UInt64, UInt64)])
    func `the upgrade raises a short delay`(before: UInt64, after: UInt64) throws {
        let net = try staked(.six, delay: before).net
        try net.activate(net.approveUpgrade())
        #expect(net.state.read(.committees(.delay), as: UInt64.self) == after * day)
    }

    @Test func `an approval from before the upgrade does not run in its first block`() throws {
        let world = try staked(.six, delay: 0)
        let net = world.net
        try net.outcome(of: net.approveUpgrade())
        let motion = try world.approved()
        while net.chain.parameters.revision == .six { try net.append([]) }
        #expect(try world.execute(motion) == "motion.needs_wait")
        #expect(try world.finish(motion) == "motion.waiting")
    }

    @Test func `a vote from version 6 cannot lower the delay below a day`() throws {
        let net = try staked(.six, delay: 3).net
        let (upgrade, id) = (
            try net.approveUpgrade(), try net.approve(.setting(.committeeDelay, to: 0))
        )
        try net.activate(upgrade)
        #expect(try net.skipToEnd(of: id) == .failed)
        #expect(net.chain.parameters.committeeDelay == 3 * day)
    }

    @Test func `a board neither acts nor is suspended until members can vote`() throws {
        let net = try Mainnet(age: 0) {
            $0.committees = [Appointment(name: "board", roster: CommitteeWorld.trio)]
        }
        let content = MotionContent(
            committee: CommitteeWorld.board, title: "t", actions: [.give(1)])
        func attempts() throws -> [String] {
            try [.committee(.open(content, lifetime: day)), net.submission([.suspending()])]
                .map { try net.attempt($0) }
        }
        #expect(try attempts() == ["committee.opening_delay", "committee.opening_delay"])
        try net.skipOpeningDelay()
        #expect(try attempts() == ["ok", "ok"])
    }

    // MARK: Suspensions

    @Test func `a suspension needs its full deposit, and opens at once`() throws {
        let net = try CommitteeWorld.overseen().net
        let partial = try net.submission([.suspending()], deposit: .whole(99))
        #expect(try net.attempt(partial) == "gov.deposit_too_low")
        try net.send(net.submission([.suspending()]))
        #expect(try net.proposal(ProposalID(1)).status == .voting)
    }

    @Test func `a committee gets one suspension a day`() throws {
        let net = try CommitteeWorld.overseen().net
        let submission = try net.submission([.suspending()])
        #expect(try net.attempt(submission, submission) == "suspension.too_soon")
        try net.send(submission)
        try net.sendNext(at: net.now.advanced(by: day - 1_000))
        #expect(
            try [net.attempt(submission), net.attempt(submission)] == ["suspension.too_soon", "ok"])
    }

    @Test func `no decoy uses up a new board's first day`() throws {
        let net = try CommitteeWorld.overseen().net
        let (seating, submission) = (
            try net.approve(.appointing()), try net.submission([.suspending()])
        )
        try net.wait(for: seating, toLeave: .voting)
        let eta = try #require(try net.proposal(seating).eta)
        try net.sendNext(at: eta.lowered(by: Milliseconds.hour))
        try net.send(submission)
        let decoy = net.chain.signed(net.chain.transaction([submission], from: Mainnet.alice))
        let block = try net.chain.append([decoy], after: eta.value - net.now.value)
        #expect(block.execution.receipts.map(\.status.code) == ["committee.seated_since"])
        #expect(try net.attempt(submission) == "ok")
    }

    @Test func `suspensions that wait at the upgrade open only once a day`() throws {
        let net = try staked(.six, delay: 3).net
        try net.outcome(of: net.approveUpgrade())
        let ids = try (0..<2).map { _ in try net.propose([.suspending()], deposit: .whole(20)) }
        while net.chain.parameters.revision == .six { try net.append([]) }
        for id in ids { try net.send(.addDeposit(proposal: id, amount: .whole(80))) }
        try net.append([])
        #expect(try ids.map { try net.proposal($0).status } == [.voting, .failed])
        try net.chain.auditRecords()
    }

    @Test(arguments: Revision.newestTwo)
    func `polls do not delay an emergency vote`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let pause = try net.submission([.pause(ModulePause(module: .staking, duration: day))])
        try #require(
            try net.attempt(all: Array(repeating: net.submission([]), count: 8) + [pause]) == "ok")
        try net.append([])
        #expect(try net.proposal(ProposalID(9)).status == (revision == .six ? .deposit : .voting))
    }

    // MARK: The execution window

    @Test func `a motion expires one window after its wait`() throws {
        let world = try CommitteeWorld.overseen()
        let (first, second) = (try world.approved(), try world.approved())
        let expiry = try #require(world.motion(first)?.motion.expiry)
        #expect(expiry == world.net.now.lowered(by: 2_000).advanced(by: 17 * day))
        try world.net.sendNext(at: expiry.lowered(by: 1_000))
        #expect(try world.execute(first) == "ok")
        try world.net.skip(hours: 1)
        #expect(world.motion(second)?.status == .expired)
    }

    @Test func `a hold keeps a motion open, even while the expiry step lags`() throws {
        let world = try CommitteeWorld(term: 0) {
            $0.setCommitteeDelay(days: 1)
            try? $0.parameters.set(.general(.executionWindow), to: .integer(day))
        }
        let net = world.net
        let motions = try (0..<16).flatMap { _ in
            try Community.members.prefix(3).map { try world.open([.staking(.claim)], by: $0) }
        }
        for member in Community.members.prefix(2) {
            for id in motions { try net.send(world.vote(id), from: member) }
        }
        let id = try world.object(BallotWeights(yes: 4_500, no: 5_500))
        try net.skip(days: 5)
        #expect(motions.contains { world.motion($0)?.motion.expiry ?? net.now < net.now })
        #expect(motions.allSatisfy { world.motion($0)?.status == .open })
        #expect(try net.outcome(of: id) == .rejected)
        #expect(motions.allSatisfy { world.motion($0)?.motion.expiry == net.now.advanced(by: day) })
        #expect(try world.execute(motions[0]) == "ok")
        try net.chain.auditRecords()
    }

    @Test func `a motion that loses its wait has one window for a new approval`() throws {
        let world = try CommitteeWorld.overseen()
        let (first, second) = (try world.approved(), try world.approved())
        try world.net.outcome(of: world.object(BallotWeights(yes: 5_500, no: 4_500)))
        try world.net.skip(days: 13)
        try world.net.send(world.vote(first))
        try world.net.skip(days: 3)
        #expect(try [first, second].map(world.execute) == ["ok", "motion.not_open"])
    }

    // MARK: Votes

    @Test(arguments: [Decision.appointing(), .recallStream(StreamID(1)), .payBob(1)])
    func `a third of the votes vetoes a spend, but no seating or recall`(decision: Decision) throws
    {
        let net = try CommitteeWorld.overseen().net
        try net.enactQuickly(.budgeting(900))
        let id = try net.propose([decision])
        try net.vote(.allYes, on: id, by: Community.operators.prefix(5))
        try net.vote(veto, on: id, by: Community.members.prefix(3))
        #expect(try net.skipToEnd(of: id) == (decision == .payBob(1) ? .vetoed : .executed))
    }

    @Test func `a vote that opened under version 6 keeps its veto`() throws {
        let net = try staked(.six, delay: 3).net
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 18)
        let id = try net.propose([.appointing()])
        try net.activate(upgrade)
        try net.vote(veto, on: id, by: [Mainnet.bob])
        #expect(try net.proposal(id).vote?.tally.no == 0)
    }

    @Test func `only a self-governed committee names representatives`() throws {
        let world = try CommitteeWorld.overseen()
        let motion = try world.approved([bobRepresents])
        try world.net.skip(days: 3)
        #expect(try world.execute(motion) == "committee.no_representatives")
        #expect(try CommitteeWorld().run(bobRepresents) == "ok")
    }

    @Test func `the upgrade removes a board's representatives and refunds their deposit`() throws {
        let world = try staked(.six, delay: 0)
        let net = world.net
        func received() -> UInt64 {
            GovernanceQueries.representation(of: Mainnet.bob, over: net.chain.state)
                .reduce(0) { $0 + $1.received }
        }
        try #require(try world.run(bobRepresents) == "ok" && received() > 0)
        try net.activate(net.approveUpgrade())
        #expect(received() == 0 && net.tokens(of: CommitteeWorld.board) == 100)
        try net.chain.audit()
        try net.chain.auditRecords()
    }

    @Test func `a board's former representative has no power in votes that open later`() throws {
        let world = try staked(.six, delay: 0)
        let net = world.net
        try #require(try world.run(bobRepresents) == "ok")
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 19)
        let earlier = try net.propose([.payBob(2_000)])
        try net.activate(upgrade)
        let later = try net.propose([.payBob(2_000)])
        func ballot(of voter: Address, on id: ProposalID) throws -> Ballot {
            try #require(GovernanceQueries.ballot(of: voter, on: id, over: net.chain.state))
        }
        for id in [earlier, later] { try net.send(net.ballot(on: id), from: Mainnet.bob) }
        #expect(try ballot(of: Mainnet.bob, on: earlier).received >= 1_000 * Community.token)
        #expect(try ballot(of: Mainnet.bob, on: later).received == 0)

        // The board can still vote by a motion, which takes nothing from Bob a second time.
        #expect(try world.run(net.ballot(on: later)) == "ok")
        let powers = try [Mainnet.bob, CommitteeWorld.board].map {
            try ballot(of: $0, on: later).power
        }
        #expect(powers[1] >= 1_000 * Community.token)
        #expect(try net.proposal(later).vote?.tally.yes == powers[0] + powers[1])
    }

    @Test func `nor in the ratification of an election from before the upgrade`() throws {
        let world = try staked(.six, delay: 0)
        let net = world.net
        let list = [Representative(account: Mainnet.bob, weight: 10_000)]
        let naming = RepresentationAction(group: .people, representatives: list)
        try #require(try world.run(.representation(naming)) == "ok")
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 13)
        let id = try net.submit(.of([[.electing()]]), discussion: day)
        for member in Community.members.suffix(3) {
            try net.send(.committee(.stand(id, deposit: .whole(100))), from: member)
        }
        try net.wait(hours: 25)
        for voter in Community.operators { try net.send(net.view(id).approval, from: voter) }
        try net.activate(upgrade)
        let ratification = try #require(try net.awaitRatification(of: id))
        try net.send(net.ballot(on: ratification), from: Mainnet.bob)
        let ballot = GovernanceQueries.ballot(
            of: Mainnet.bob, on: ratification, over: net.chain.state)
        #expect(ballot?.received == 0)
    }

    // MARK: Restarts and counts

    @Test(arguments: Revision.newestTwo)
    func `a restart voids open motions`(revision: Revision) throws {
        for world in [try CommitteeWorld(revision: revision), try .overseen(revision: revision)] {
            let motion = try world.approved()
            try world.net.restart(cancelling: [])
            try world.net.skip(days: 3)
            #expect(try world.execute(motion) == (revision == .six ? "ok" : "motion.not_open"))
            try world.net.skip(days: 15)
            try world.net.chain.auditRecords()
        }
    }

    @Test func `the upgrade counts open votes, queued proposals and elected committees`() throws {
        let net = try staked(.six, delay: 3).net
        func counts() -> [UInt64?] { CountedRange.all.map { net.state.read($0.count) } }
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 13)
        let seating = try net.approve(.appointing(as: "council"))
        try net.wait(days: 6)
        for _ in 0..<2 { _ = try net.propose([]) }
        #expect(counts() == [nil, nil, nil])
        try net.activate(upgrade)
        #expect(counts() == [2, 1, 1])
        try net.outcome(of: seating)
        try net.wait(days: 5)
        #expect(counts() == [nil, nil, 2])
    }
}
