import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger

/// What the first block after an outage does: nothing that people had no time to act against, and
/// all that goes by the calendar.
@Suite struct StandstillTests {
    private static let minute = Milliseconds.minute
    /// Longer than any period that the rules know.
    private static let outage = 400 * Milliseconds.day
    private static let alice = ClockWorld.people[0]
    private static let bob = ClockWorld.people[1]

    /// Periods of minutes on a chain whose clock has steps.
    private func world(_ revision: Revision = .newest, warmUp: UInt64 = 0) throws -> ClockWorld {
        try ClockWorld(revision: revision) { parameters in
            for track in Track.allCases {
                let prefix = "gov." + track.parameterPrefix
                try parameters.set(prefix + "Period", to: .integer(10 * Self.minute))
                try parameters.set(prefix + "Confirm", to: .integer(Self.minute))
                try parameters.set(prefix + "Delay", to: .integer(10 * Self.minute))
            }
            try parameters.set("gov.depositPeriod", to: .integer(20 * Self.minute))
            try parameters.set("gov.executionWindow", to: .integer(30 * Self.minute))
            try parameters.set("staking.unbonding", to: .integer(40 * Self.minute))
            try parameters.set("staking.exitPeriod", to: .integer(1))
            try parameters.set("staking.warmUp", to: .integer(warmUp))
        }
    }

    private func draft(_ part: UInt64 = 1, _ actions: [Decision] = []) -> Action {
        let full: UInt64 = actions.isEmpty ? 100_000_000 : 300_000_000
        return .submitProposal(
            ProposalDraft(
                title: "A proposal", body: "", decisions: actions, deposit: Amount(full / part)))
    }

    private func ballots(on id: UInt64, in world: ClockWorld) throws -> [ClockWorld.Order] {
        let view = GovernanceQueries.proposal(ProposalID(id), over: world.state)
        let hash = try #require(view?.proposal.contentHash)
        return ClockWorld.operators.map {
            ClockWorld.Order(
                $0,
                [
                    .castBallot(
                        BallotCast(proposal: ProposalID(id), contentHash: hash, weights: .allYes))
                ])
        }
    }

    private func status(_ id: UInt64, in world: ClockWorld) -> ProposalStatus? {
        GovernanceQueries.proposal(ProposalID(id), over: world.state)?.proposal.status
    }

    /// Goes on in the longest steps that the clock takes.
    private func pass(_ milliseconds: UInt64, in world: inout ClockWorld) throws {
        try world.appendEmpty(
            Int(milliseconds / (2 * Self.minute)), after: 2 * Self.minute)
    }

    // MARK: Proposals

    /// Proposal 1 is decided and waits for its execution, 2 is in voting, 3 lacks its deposit.
    private func decided(_ revision: Revision) throws -> ClockWorld {
        var world = try world(revision)
        let change = Decision.setParameter(
            ParameterChange(name: "staking.minDelegation", value: .integer(7)))
        let submitted = try world.append([.init(Self.alice, [draft(1, [change])])])
        try #require(submitted.receipts.map(\.status) == [.ok])
        try world.append()
        try world.append(try ballots(on: 1, in: world))
        try pass(10 * Self.minute, in: &world)
        #expect(status(1, in: world) == .queued)
        try world.append([
            .init(Self.alice, [draft()]), .init(Self.bob, [draft(5)]),
        ])
        try world.append()
        #expect(status(2, in: world) == .voting)
        #expect(status(3, in: world) == .deposit)
        return world
    }

    @Test func `after an outage no vote is over, no deposit burnt and nothing executed`() throws {
        var world = try decided(.two)
        let before = world
        try world.append(after: Self.outage)
        for id in 1...3 as ClosedRange<UInt64> {
            #expect(status(id, in: world) == status(id, in: before))
        }
        // People can do all that they could.
        let decision = ProposalID(1)
        let petition = PetitionSignature(proposal: decision, kind: .cancel)
        let block = try world.append(
            try ballots(on: 2, in: world) + [
                .init(Self.bob, [.addDeposit(proposal: ProposalID(3), amount: Amount(20_000_000))])
            ])
        #expect(block.receipts.allSatisfy { $0.status == .ok })
        let signed = try world.append(
            ClockWorld.operators.prefix(2).map { .init($0, [.signPetition(petition)]) })
        #expect(signed.receipts.map(\.status) == [.ok, .ok])
        #expect(status(1, in: world) == .cancelled)
        // And the rest of the time passes as it would have.
        let end = GovernanceQueries.proposal(ProposalID(2), over: world.state)?.proposal.vote?.end
        while status(2, in: world) == .voting {
            #expect(world.now < (end ?? .init(0)))
            try world.append(after: Self.minute)
        }
        #expect(status(2, in: world) == .queued)
        #expect(world.now.value - (end?.value ?? 0) < Self.minute)
    }

    @Test func `under revision one an outage ends them all, as it did`() throws {
        var world = try decided(.one)
        try world.append(after: Self.outage)
        #expect(status(1, in: world) == .executed)
        #expect(status(2, in: world) == .rejected)
        #expect(status(3, in: world) == .expired)
    }

    @Test(arguments: Revision.newestTwo)
    func `a pause goes on after an outage`(_ revision: Revision) throws {
        var world = try world(revision)
        let end = world.time.advanced(by: 5 * Self.minute)
        world.write { state in
            var table = PauseTable.none
            table.set(
                PauseTable.Entry(
                    module: .transfers, until: end,
                    proposal: ProposalID(1)))
            state.write(.pauses, table)
        }
        try world.append()
        let transfer = Action.transfer(
            to: Self.bob.address, asset: .native, amount: Amount(1))
        let block = try world.append([.init(Self.alice, [transfer])], after: Self.outage)
        #expect(block.receipts[0].status != .ok)
        try pass(6 * Self.minute, in: &world)
        #expect(try world.append([.init(Self.alice, [transfer])]).receipts[0].status == .ok)
    }

    // MARK: Stake

    @Test(arguments: Revision.newestTwo)
    func `stake is not free before its offences could be reported`(_ revision: Revision) throws {
        var world = try world(revision)
        let validator = ClockWorld.operators[3].address
        try world.append([
            .init(
                Self.alice, [.staking(.delegate(validator: validator, amount: Amount(7_000_000)))])
        ])
        try world.append([
            .init(Self.alice, [.staking(.undelegate(from: .pool(validator), amount: .all))])
        ])
        // It is liable until the unbonding time after the end of epoch 1.
        try world.appendEmpty(30)
        #expect(Queries.epoch(over: world.state) == Epoch(2))
        let late = try world.evidence(against: 3, epoch: .zero)
        func unbonding(_ world: ClockWorld) -> UInt64 {
            StakeQueries.summary(of: Self.alice.address, at: world.point, over: world.state)
                .unbonding.value
        }
        #expect(unbonding(world) == 7_000_000)
        let before = world
        try world.append(
            [.init(Self.alice, [.staking(.claim)])], evidence: [late], after: Self.outage)
        // It paid its part of what the validator lost.
        #expect(unbonding(world) > 0 && unbonding(world) < 7_000_000)
        let jail = Queries.validator(operator: validator, over: world.state)?.jail
        let end = try #require(jail?.until)
        #expect(end == world.now.advanced(by: 30 * Milliseconds.day))
        let escrow = try #require(
            StakeQueries.escrows(limit: 1, over: world.state).first?.escrow)
        #expect(escrow.nameableUntil == world.now.advanced(by: 14 * Milliseconds.day))

        // Neither the jail nor the escrow ends in an outage either.
        try world.append(after: Self.outage)
        let unjail = try world.append([.init(ClockWorld.operators[3], [.staking(.unjail)])])
        #expect(unjail.receipts[0].status != .ok)
        #expect(StakeQueries.escrows(limit: 1, over: world.state).first?.escrow == escrow)

        // Without an offence it is free when the time has passed on the chain's own clock.
        world = before
        let release = try #require(
            StakeQueries.holdings(
                of: Self.alice.address, limit: 1, at: world.point, over: world.state
            ).first?.release)
        try world.append(after: Self.outage)
        while world.now < release.expected.time {
            try world.append([.init(Self.alice, [.staking(.claim)])], after: Self.minute)
            #expect((unbonding(world) == 0) == (world.now >= release.expected.time))
        }
        #expect(unbonding(world) == 0)
    }

    @Test(arguments: Revision.newestTwo)
    func `stake does not become warm while the chain stands still`(_ revision: Revision) throws {
        var world = try world(revision, warmUp: 10 * Self.minute)
        try world.appendEmpty(17)
        #expect(Queries.epoch(over: world.state) == Epoch(1))
        try world.append(after: Self.outage)
        func snapshot() -> Height {
            StakeQueries.summary(of: Self.alice.address, at: world.point, over: world.state)
                .snapshot
        }
        #expect(snapshot() == .genesis)
        try pass(10 * Self.minute, in: &world)
        #expect(snapshot() == Height(16))
    }

    @Test(arguments: Revision.newestTwo)
    func `a higher commission does not come while nobody can leave`(_ revision: Revision) throws {
        var world = try world(revision)
        let validator = ClockWorld.operators[0]
        try world.append([
            .init(validator, [.staking(.editValidator(ValidatorEdit(commission: 600)))])
        ])
        try world.append(after: 8 * Milliseconds.day)
        try world.appendEmpty(14)
        let record = Queries.validator(operator: validator.address, over: world.state)
        #expect(record?.commission == 500)
    }

    // MARK: The calendar

    @Test(arguments: Revision.newestTwo)
    func `a stream is paid on its dates`(_ revision: Revision) throws {
        var world = try world(revision)
        try world.append()
        let start = world.time
        let plan = StreamPlan(
            recipient: Self.alice.address,
            schedule: .linear(
                amount: Amount(10_000), start: start, cliff: start,
                end: start.advanced(by: 10 * Milliseconds.day)))
        let context = BlockContext(
            height: world.height, view: .zero, parentView: .zero, headerTime: world.time,
            parentTimestamp: world.time, proposer: 0, gasLimit: 0)
        var failure: Rejection?
        world.write { state in
            do throws(Rejection) {
                try Streams.create(plan, of: ProposalID(1), at: context, in: &state)
            } catch {
                failure = error
            }
        }
        #expect(failure == nil)
        func left() -> UInt64? {
            Queries.stream(StreamID(1), at: world.time, over: world.state)?.record.claimed.value
        }
        let claim = Action.claimStream(StreamID(1))
        try world.append([.init(Self.alice, [claim])], after: 4 * Milliseconds.day)
        #expect(left() == 4_000)
        try world.append([.init(Self.alice, [claim])], after: 6 * Milliseconds.day)
        // Nothing is left of it.
        #expect(left() == nil)
    }

    @Test(arguments: Revision.newestTwo)
    func `inflation counts a standstill up to six hours of it`(_ revision: Revision) throws {
        func minted(_ standstill: UInt64) throws -> UInt64 {
            var world = try world(revision)
            try world.append()
            try world.append(after: standstill)
            try world.appendEmpty(13)
            for event in try world.append().blockEvents {
                if case .staking(.inflated(_, _, let mintable, _, _)) = event {
                    return mintable.value
                }
            }
            return 0
        }
        let hour = try minted(Milliseconds.hour)
        #expect(hour > 0)
        #expect(try minted(3 * Milliseconds.hour) > 2 * hour)
        #expect(try minted(6 * Milliseconds.hour) == minted(Self.outage))
    }
}
