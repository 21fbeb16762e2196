import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

// The tables that compare protocol versions. Version 3 shows that each attack is a real one.
extension AttackCostsTests {
    private static let versions = [Revision.three, .newest]

    /// These rows end with one figure for each version.
    private func figure(_ attack: String, _ revision: Revision) throws -> UInt64 {
        try #require(AttackPrices.figures(attack).dropLast(revision == .three ? 1 : 0).last)
    }

    // MARK: Stake that leaves

    enum ExitAttack: String, CaseIterable {
        case direct = "Decide a constitution vote directly"
        case represented = "Decide it through a representative"
        case upgrade = "Win an upgrade's second call"
        case raisedQuorum = "Raise a constitution vote's quorum"

        var decision: Decision {
            switch self {
            case .direct, .represented, .raisedQuorum: .payBob(200_000)
            case .upgrade: AttackCostsTests.upgrade
            }
        }
    }

    @Test(arguments: ExitAttack.allCases, versions)
    func `deciding a vote with stake that leaves`(attack: ExitAttack, revision: Revision) throws {
        let figures = try AttackPrices.figures(attack.rawValue)
        let (stake, days) = (figures[0] * 103 / 100, try figure(attack.rawValue, revision))
        let result = try run(attack, revision, stake: stake, unbondingOn: days - 21)
        #expect(result.succeeds && result.endDay == figures[1])
        // The exit period adds about a day to unbonding.
        #expect((days...days + 1).contains(result.daysLocked))
        if days > 21 {
            #expect(try !run(attack, revision, stake: stake, unbondingOn: days - 23).succeeds)
        }
    }

    @Test func `less stake cannot raise a quorum out of reach`() throws {
        let stake = try AttackPrices.figures(ExitAttack.raisedQuorum.rawValue)[0] * 97 / 100
        #expect(try !run(.raisedQuorum, .newest, stake: stake, unbondingOn: 0).succeeds)
    }

    /// Alice stakes in the snapshot's block, from which the days count. The ballot is cast at the
    /// opening, long before any payout.
    private func run(
        _ attack: ExitAttack, _ revision: Revision, stake: UInt64, unbondingOn exitDay: UInt64
    ) throws -> (succeeds: Bool, endDay: UInt64, daysLocked: UInt64) {
        let (net, validator) = (try Mainnet.young(revision, age: 8), Community.operators[0])
        let voter = attack == .represented ? Mainnet.bob : Mainnet.alice
        if attack == .represented {
            let list = [Representative(account: voter, weight: 10_000)]
            try net.send(
                .representation(RepresentationAction(group: .treasury, representatives: list)))
        }
        while net.chain.head.height.advanced(by: 1) < net.chain.instance.boundary {
            try net.chain.append(after: 20 * Milliseconds.minute)
        }
        try net.send(.staking(.delegate(validator: validator, amount: .whole(stake))))
        let (id, start) = (ProposalID(1), net.now)
        let daysLocked = try (0..<40 as Range<UInt64>).first { day in
            if day == 7 {
                _ = try net.propose([attack.decision])
                for account in attack == .raisedQuorum ? Community.operators : [voter] {
                    let code = try net.attempt(net.ballot(on: id), from: account)
                    #expect(["ok", "gov.no_power"].contains(code))
                }
            }
            if day == exitDay {
                try net.send(.staking(.undelegate(from: .pool(validator), amount: .all)))
            }
            try net.wait(days: 1)
            // Any transaction pays out matured stake.
            if day >= 20 { try net.send(.staking(.claim)) }
            return net.chain.holdings(of: Mainnet.alice).isEmpty
        }
        try net.wait(for: id, toLeave: .voting)
        let proposal = try net.proposal(id)
        let goal: [ProposalStatus] = attack == .raisedQuorum ? [.rejected] : [.queued, .executed]
        let end = try #require(proposal.vote).end
        return (goal.contains(proposal.status), days(from: start, to: end), daysLocked ?? .max)
    }

    private func days(from start: Timestamp, to end: Timestamp) -> UInt64 {
        (end.value - start.value) / Milliseconds.day
    }

    // MARK: Counted stake

    @Test(arguments: versions) func `inheriting an exit`(revision: Revision) throws {
        let (net, source) = (try Mainnet(revision, age: 0), Community.operators[1])
        try net.send(.staking(.undelegate(from: .pool(source), amount: .all)), from: Mainnet.bob)
        try net.send(.staking(.delegate(validator: source, amount: .whole(100_000))))
        let gained = try countedStake(movedBy: Mainnet.alice, from: source, net)
        #expect(try gained == figure("Inherit an exit", revision))
    }

    @Test(arguments: versions) func `retiring a validator`(revision: Revision) throws {
        let (net, source) = (try Mainnet(revision, age: 0), Community.operators[1])
        try net.send(.staking(.leave), from: source)
        try net.wait(days: 1)
        let kept = try countedStake(movedBy: Mainnet.bob, from: source, net)
        #expect(try kept + figure("Retire a validator", revision) == 100_000)
    }

    /// Redelegates a whole position, and returns the nearest number of tokens that count at once.
    private func countedStake(movedBy account: Address, from source: Address, _ net: Mainnet) throws
        -> UInt64
    {
        let target = Community.operators[2]
        let before = net.chain.counted(with: target)
        try net.send(
            .staking(.redelegate(from: .pool(source), to: target, amount: .all)), from: account)
        return (net.chain.counted(with: target) - before + Community.token / 2) / Community.token
    }

    // MARK: The upgrade to version 4

    private static let takeovers = [
        ("Take a third", Ratio(1, 3)), ("Take two thirds", Ratio(2, 3)),
    ]

    @Test(arguments: takeovers, budgets)
    func `staking just before the upgrade`(row: (attack: String, share: Ratio), budget: UInt64)
        throws
    {
        let stake = try AttackPrices.figures(row.attack)[0] * budget / 100
        let net = try awaitingUpgrade()
        net.chain.software = SoftwareVersions()
        try delegateEvenly(stake, net)
        let rest = try upgradeAndRedelegate(stake, net)
        let taken = net.chain.counted(with: Mainnet.alice)
        #expect(row.share.isReached(by: taken, of: taken + rest) == (budget > 100))
        #expect(rest < 450_000 * Community.token)
    }

    @Test(arguments: ["Take a third", "Take two thirds"])
    func `pausing staking before the upgrade`(attack: String) throws {
        let figures = try AttackPrices.figures(attack)
        let (net, stake) = (try awaitingUpgrade(), figures[0] * 103 / 100)
        let honest = net.chain.totalCounted
        try delegateEvenly(stake, net)
        let pause = ModulePause(module: .staking, duration: ModulePause.durationMax)
        let day = try (0..<13 as Range<UInt64>).first { day in
            // From day 7, Alice's stake could block a renewal.
            if day == 0 || day == 6 {
                let id = try net.propose([.pause(pause)])
                for voter in Community.operators {
                    _ = try net.attempt(net.ballot(on: id), from: voter)
                }
            }
            try net.wait(days: 1)
            return Community.operators.allSatisfy {
                net.chain.counted(with: $0) == Staking.bonded(with: $0, in: net.state).value
            }
        }
        #expect(day == figures[1] && Pauses.table(in: net.state)[.staking] != nil)
        net.chain.software = SoftwareVersions()
        try net.wait(days: 3)
        #expect(try upgradeAndRedelegate(stake, net) >= honest)
    }

    /// Version 4 is scheduled, no validator signals readiness, and an epoch has just begun.
    private func awaitingUpgrade() throws -> Mainnet {
        let net = try Mainnet.young(.three)
        net.chain.software = SoftwareVersions(signalsReadiness: false)
        let plan = UpgradePlan(name: Revision.four.name, version: Revision.four.version)
        try #require(try net.outcome(of: net.approve(.upgrade(plan))) == .executed)
        try net.wait(hours: 12)
        while net.chain.head.height != net.chain.instance.base.height { try net.chain.append() }
        return net
    }

    /// Holds back a twentieth, which Alice's validator needs as its self-bond.
    private func delegateEvenly(_ stake: UInt64, _ net: Mainnet) throws {
        let amount = Amount.whole(stake * 19 / 20 / 6)
        for validator in Community.operators {
            try net.send(.staking(.delegate(validator: validator, amount: amount)))
        }
    }

    /// Returns the counted stake that the honest validators keep.
    private func upgradeAndRedelegate(_ stake: UInt64, _ net: Mainnet) throws -> UInt64 {
        for _ in 0..<16 { try net.chain.append() }
        try #require(Queries.revision(over: net.chain.state) == .four)
        // Slightly more than a twentieth, to back the rewards too.
        try net.bond(stake * 51 / 1_000)
        for source in Community.operators {
            try net.send(
                .staking(.redelegate(from: .pool(source), to: Mainnet.alice, amount: .all)))
        }
        return net.chain.totalCounted
    }

    // MARK: Founders

    /// Bob tries to stake 1,000 tokens a day, so his power tells how many days were in time.
    @Test(arguments: versions) func `pausing staking on a new chain`(revision: Revision) throws {
        let net = try Mainnet.young(revision)
        try net.wait(hours: 6)
        let pause = ModulePause(module: .staking, duration: ModulePause.durationMax)
        try #require(try net.outcome(of: net.approve(.pause(pause))) == .executed)
        let id = try net.propose([.setting(.general(.treasuryShare), to: Ratio(1, 2))])
        try net.wait(hours: 12)
        let stake = StakingAction.delegate(validator: Community.operators[0], amount: .whole(1_000))
        while try net.proposal(id).status == .deposit {
            _ = try net.attempt(.staking(stake), from: Mainnet.bob)
            try net.wait(days: 1)
        }
        _ = try net.attempt(net.ballot(on: id, BallotWeights(no: 10_000)), from: Mainnet.bob)
        let power = try #require(net.proposal(id).vote).tally.no / Community.token
        #expect(try power / 1_000 == figure("Pause staking", revision))
    }

    @Test(arguments: versions) func `voting before members can`(revision: Revision) throws {
        let net = try Mainnet.young(revision)
        let proposals = try [
            ("Open a poll", net.propose([])),
            ("Open a param or protocol vote", net.propose([.setting(.byteDeposit, to: 200)])),
            ("Open a param or protocol vote", net.propose([Self.upgrade])),
        ]
        for (attack, id) in proposals {
            try net.wait(for: id, toLeave: .deposit)
            #expect(try days(from: net.chain.genesis.time, to: net.now) == figure(attack, revision))
        }
    }

    /// Alice coordinates the founding. Under version 3 her account must fund the invitations.
    @Test(arguments: ["Cancel an invitation", "Redeem an unused link"], versions)
    func `taking an invited member's tokens`(attack: String, revision: Revision) throws {
        let (id, key, amount) = (InvitationID(1), Community.keys[11], Amount.whole(1_000))
        let lifetime = 30 * Milliseconds.day
        let net = try Mainnet(revision, age: 0) { genesis in
            guard revision.hasGenesisInvitations else { return }
            genesis.invitations = [GenesisInvitation(key: key, amount: amount, lifetime: lifetime)]
        }
        if !revision.hasGenesisInvitations {
            try net.send(
                .community(.createInvitation(key: key, amount: amount, lifetime: lifetime)))
        }
        let before = net.units(of: Mainnet.alice)
        _ = try net.attempt(
            .community(attack.hasPrefix("Cancel") ? .cancelInvitation(id) : .acceptInvitation(id)))
        // Rounding hides the fee.
        let gained = (net.units(of: Mainnet.alice) + Community.token / 2 - before) / Community.token
        #expect(try gained == figure(attack, revision))
    }

    // MARK: Harm to others

    @Test(arguments: versions) func `pricing contracts out`(revision: Revision) throws {
        let net = try Mainnet.young(revision)
        let highest =
            try net.chain.parameters.byteDeposit.value * figure("Price contracts", revision)
        let codes = try [highest, highest + 1].map {
            try net.attempt(net.submission([.setting(.byteDeposit, to: $0)], deposit: .whole(300)))
        }
        #expect(codes == ["ok", "gov.parameter_invalid"])
    }

    @Test(arguments: versions) func `outstaying a dismissal`(revision: Revision) throws {
        func budget(for manager: Address) -> CommunityDecision {
            .budget(
                manager: manager, AssetBalance(amount: .whole(60_000)), over: 90 * Milliseconds.day,
                lifetime: 100 * Milliseconds.day)
        }
        let net = try Mainnet(revision)
        let stream = try net.fund(budget(for: Mainnet.bob))
        let id = try net.approve(.recallStream(stream), .community(budget(for: Mainnet.carol)))
        let vote = try #require(net.proposal(id).vote)
        #expect(try net.outcome(of: id) == .executed)
        let extra = days(from: vote.end.advanced(by: vote.timelock), to: net.now)
        #expect(try extra == figure("Keep a budget", revision))
    }

    @Test(arguments: versions) func `forfeiting another's deposit`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let other = try net.approve(.payBob(90_000))
        try net.wait(for: other, toLeave: .voting)
        let before = net.units(of: Mainnet.alice)
        let draft = ProposalSubmission.of([[.payBob(net.treasury / 1_000)]], deposit: 100)
        let id = try net.submit(draft, discussion: 8 * Milliseconds.day)
        try net.wait(days: 9)
        try #require(try net.proposal(id).deposit.required == .whole(300))
        try net.send(.cancelProposal(id))
        _ = try net.attempt(.claimDeposit(id))
        let lost = (before - net.units(of: Mainnet.alice)) / Community.token
        #expect(try lost == figure("Forfeit another", revision))
    }
}
