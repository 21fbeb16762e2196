import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Founders cannot act before members can (<doc:Governance#Opening-delays>).
@Suite(.slow) struct OpeningDelayTests {
    private static let versions = [Revision.three, .newest]
    private static let amendment = Decision.setting(.depositPeriod, to: 10 * Milliseconds.day)

    /// Takes five blocks of a second each.
    private func pause(_ module: PausableModule, days: UInt64, on net: Mainnet) throws {
        let id = try net.approve(
            .pause(ModulePause(module: module, duration: days * Milliseconds.day)))
        try net.append([])
        try #require(try net.proposal(id).status == .executed)
    }

    /// Whole hours from the end of the first epoch until a vote opens; by default, a new spend's.
    private func hoursUntilOpening(of proposal: ProposalID? = nil, on net: Mainnet) throws -> UInt64
    {
        let id = try proposal ?? net.propose([.payBob(1)])
        try net.wait(for: id, toLeave: .deposit)
        let start = try #require(net.state.read(.epoch(.zero), as: EpochRecord.self)?.endTime)
        let vote = try #require(try net.proposal(id).vote)
        return (vote.openedAt.value - start.value) / Milliseconds.hour
    }

    @Test(arguments: versions)
    func `founders cannot keep a member out by pausing staking`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0) { $0.delegations = [] }
        try pause(.staking, days: 7, on: net)
        let id = try net.propose([Self.amendment])
        let stake = Action.staking(
            .delegate(validator: Community.operators[0], amount: .whole(900_000)))
        let early = net.chain.signed(net.chain.transaction([stake], from: Mainnet.alice))
        #expect(try net.attempt(early) == "gov.paused")
        try net.wait(days: 7, hours: 6)
        try net.send(stake)
        try net.wait(for: id, toLeave: .deposit)
        try net.vote(.allYes, on: id, by: Community.operators)
        let code = try net.attempt(net.ballot(on: id, .allNo))
        #expect(code == (revision == .three ? "gov.no_power" : "ok"))
        #expect(try net.outcome(of: id) == (revision == .three ? .executed : .rejected))
    }

    @Test(arguments: versions)
    func `only polls and emergency votes open at once`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        let lists: [[Decision]] = [
            [], [.pause(ModulePause(module: .contracts, duration: 1))], [.payBob(500)],
            [.payBob(5_000)], [.payBob(50_000)], [.setting(.minDelegation, to: 2_000_000)],
            [.setting(.maxValidators, to: 30)], [.setting(.blockGasLimit, to: 50_000_000)],
            [Self.amendment],
        ]
        let proposals = try lists.map { try net.proposal(net.propose($0)) }
        try #require(proposals.map(\.track) == Track.allCases)
        let open: [Track] =
            revision == .three ? [.text, .fast, .parameter, .protocol] : [.text, .fast]
        #expect(proposals.filter { $0.status == .voting }.map(\.track) == open)
        for proposal in proposals where proposal.status != .voting {
            #expect(try hoursUntilOpening(of: proposal.id, on: net) == 14 * 24)
        }
    }

    @Test(arguments: versions, PausableModule.allCases)
    func `a pause extends the delay if members need the module`(
        revision: Revision, module: PausableModule
    ) throws {
        let net = try Mainnet(revision, age: 1)
        try pause(module, days: 2, on: net)
        let extends = revision > .three && [.transfers, .staking, .streams].contains(module)
        let days: UInt64 = extends ? 16 : 14
        #expect(try hoursUntilOpening(on: net) == days * 24)
    }

    @Test(arguments: [0, 13] as [UInt64])
    func `a pause counts in full in the first epoch and on the last day`(age: UInt64) throws {
        let net = try Mainnet(age: age)
        try pause(.staking, days: 3, on: net)
        try #require((net.chain.instance.epoch == .zero) == (age == 0))
        #expect(try hoursUntilOpening(on: net) == 17 * 24)
    }

    /// The second pause lies within the first, outlasts it or follows it.
    @Test(
        arguments: [PausableModule.staking, .transfers],
        [(1, 18), (3, 19), (5, 20)] as [(UInt64, UInt64)])
    func `overlapping pauses count once`(
        second: PausableModule, days: (between: UInt64, delay: UInt64)
    ) throws {
        let net = try Mainnet(age: 1)
        try pause(.staking, days: 4, on: net)
        try net.wait(days: days.between)
        try pause(second, days: 2, on: net)
        #expect(try hoursUntilOpening(on: net) == days.delay * 24)
    }

    /// Remedy for ALT-05.
    @Test(arguments: [false, true])
    func `a resumption returns the time that no other pause covers`(hasOther: Bool) throws {
        let net = try Mainnet(age: 1)
        try pause(.staking, days: 7, on: net)
        if hasOther { try pause(.transfers, days: 4, on: net) }
        // The resumption's timelock completes the second day.
        try net.wait(hours: 47)
        #expect(try net.outcome(of: net.approve(.resume(.staking))) == .executed)
        let days: UInt64 = hasOther ? 18 : 16
        #expect(try hoursUntilOpening(on: net) == days * 24)
    }

    @Test func `a pause in force at the upgrade counts from the upgrade`() throws {
        let net = try Mainnet(.three, age: 0) {
            try $0.parameters.set(.track(.protocol, .period), to: .integer(7 * Milliseconds.day))
            try $0.parameters.set(.track(.protocol, .delay), to: .integer(3 * Milliseconds.day))
        }
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 8)
        try pause(.staking, days: 5, on: net)
        try net.activate(upgrade)
        // Three days remain, minus the seconds that the activation takes.
        let hours = try hoursUntilOpening(on: net)
        #expect((407...408).contains(hours))
    }

    @Test(arguments: versions)
    func `a pause after the delay does not restart it, even at the upgrade`(revision: Revision)
        throws
    {
        let net = try Mainnet(revision, age: 0)
        let upgrade = try revision == .three ? net.approveUpgrade() : nil
        try net.wait(days: upgrade == nil ? 14 : 20, hours: 23)
        try pause(.staking, days: 7, on: net)
        if let upgrade { try net.activate(upgrade) }
        #expect(try net.proposal(net.propose([.payBob(1)])).status == .voting)
        #expect(OpeningDelay.pausedTime(in: net.state) == 0)
    }
}
