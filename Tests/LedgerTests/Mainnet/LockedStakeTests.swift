import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Stake that unbonds six days before a vote opens is in its snapshot, and matures around day 16.
@Suite(.slow) struct LockedStakeTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let carol = Mainnet.carol
    private let amendment = Decision.setting(.general(.treasuryShare), to: Ratio(1, 2))

    /// Alice unbonds, by default everything, and then proposes.
    private func leaveAndPropose(
        _ net: Mainnet, _ amount: StakeAmount = .all, _ decisions: [Decision]? = nil
    ) throws -> ProposalID {
        try net.wait(days: 2)
        try net.send(.staking(.undelegate(from: .pool(Community.operators[0]), amount: amount)))
        try net.wait(days: 6)
        return try net.propose(decisions ?? [amendment])
    }

    private func delegateVotes(of account: Address, to other: Address, _ net: Mainnet) throws {
        let list = [Representative(account: other, weight: 10_000)]
        try net.send(
            .representation(RepresentationAction(group: .protocol, representatives: list)),
            from: account)
    }

    /// Votes, and checks that the power was predicted exactly.
    private func vote(_ account: Address, on id: ProposalID, _ net: Mainnet) throws {
        let predicted = GovernanceQueries.weight(of: account, on: id, over: net.chain.state)?.power
        let code = try net.attempt(net.ballot(on: id), from: account)
        #expect(code == (predicted == 0 ? "gov.no_power" : "ok"))
        #expect(net.state.read(.ballot(id, account), as: Ballot.self)?.power ?? 0 == predicted)
    }

    /// In thousands of tokens, rounded down to tens, which hides the rewards.
    private func yes(on id: ProposalID, _ net: Mainnet) throws -> UInt64 {
        try #require(try net.proposal(id).vote).tally.yes / Community.token / 10_000 * 10
    }

    @Test(arguments: [Revision.three, .four], [0, 15, 18] as [UInt64])
    func `stake that matures during a vote has no power before or after its payout`(
        revision: Revision, day: UInt64
    ) throws {
        let net = try Mainnet(revision, age: 7)
        let id = try leaveAndPropose(net)
        try net.wait(days: day)
        try vote(alice, on: id, net)
        #expect((net.tokens(of: alice) > 1_000_000) == (day == 18))
        #expect(try yes(on: id, net) == (revision == .three ? 100 : 0))
    }

    @Test func `unbonding stake that stays locked keeps its power`() throws {
        let net = try Mainnet(age: 7)
        let poll = try leaveAndPropose(net, .all, [])
        try vote(alice, on: poll, net)
        #expect(try yes(on: poll, net) == 100)
        let id = try net.propose([amendment])
        try net.send(
            .staking(.undelegate(from: .pool(Community.operators[1]), amount: .all)), from: bob)
        try net.wait(days: 20)
        try vote(bob, on: id, net)
        #expect(try yes(on: id, net) == 100)
    }

    @Test func `staking again restores power up to the snapshot`() throws {
        let net = try Mainnet(age: 7)
        let id = try leaveAndPropose(net)
        try net.send(
            .staking(.delegate(validator: Community.operators[2], amount: .whole(500_000))))
        try vote(alice, on: id, net)
        #expect(try yes(on: id, net) == 100)
    }

    @Test(arguments: [Revision.three, .four])
    func `a representative cannot vote with stake that has left`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 7)
        try delegateVotes(of: alice, to: bob, net)
        let id = try leaveAndPropose(net)
        try vote(bob, on: id, net)
        #expect(try yes(on: id, net) == (revision == .three ? 200 : 100))
    }

    @Test(arguments: [true, false])
    func `an override removes its whole part and nobody else's`(isFirst: Bool) throws {
        let net = try Mainnet(age: 7)
        for account in [alice, carol] { try delegateVotes(of: account, to: bob, net) }
        let id = try leaveAndPropose(net, .tokens(.whole(60_000)))
        for account in isFirst ? [alice, bob] : [bob, alice] { try vote(account, on: id, net) }
        #expect(try yes(on: id, net) == 240)
        try vote(carol, on: id, net)
        #expect(try yes(on: id, net) == 240)
        #expect(net.state.read(.ballot(id, bob), as: Ballot.self)?.received == 0)
    }

    /// Carol delegates after the snapshot, so that her stake can stand in for Alice's.
    @Test(arguments: [true, false])
    func `locked stake backs only one ballot`(isFirst: Bool) throws {
        let net = try Mainnet(age: 7)
        try delegateVotes(of: alice, to: bob, net)
        _ = try leaveAndPropose(net, .all, [])
        try delegateVotes(of: carol, to: bob, net)
        let id = try net.propose([amendment])
        for account in isFirst ? [carol, bob] : [bob, carol] { try vote(account, on: id, net) }
        #expect(try yes(on: id, net) == 200)
        try net.wait(days: 112)
        #expect(net.state.firstEntry(in: .delegatedPowerCaps(of: id)) == nil)
    }

    @Test(arguments: [true, false])
    func `a voter without locked stake can withdraw the vote cast in its name`(isDelegated: Bool)
        throws
    {
        let net = try Mainnet(age: 7)
        try delegateVotes(of: alice, to: bob, net)
        let plan = UpgradePlan(name: "next", version: ProtocolVersion.hash(of: "next"))
        let id = try leaveAndPropose(net, .all, [.upgrade(plan)])
        try net.vote(.allYes, on: id, by: isDelegated ? [bob] : [alice, bob])
        try net.wait(days: 15)
        #expect(try yes(on: id, net) == 200)
        try net.vote(BallotWeights(no: 10_000), on: id, by: [alice])
        #expect(try yes(on: id, net) == 100)
        #expect(try net.proposal(id).vote?.tally.no == 0)
    }

    @Test func `dust lots cannot hide a representative's pools from ballot priority`() throws {
        let attackers = Community.members[2...] + Community.newcomers[..<2]
        let net = try Mainnet(age: 0) { $0.delegations.removeLast(4) }
        try delegateVotes(of: alice, to: bob, net)
        for (index, owner) in attackers.enumerated() {
            try net.send(.transfer(to: owner, asset: .native, amount: .whole(100)))
            try delegateVotes(of: owner, to: bob, net)
            for source in [1, 2, 3].map({ Community.operators[(index + $0) % 6] }) {
                for target in Community.operators.filter({ $0 != source }).prefix(4) {
                    try net.send(
                        .staking(.delegate(validator: source, amount: .whole(2))), from: owner)
                    try net.send(
                        .staking(.redelegate(from: .pool(source), to: target, amount: .all)),
                        from: owner)
                }
            }
            try net.wait(days: 6)
        }
        try net.wait(days: 2)
        try #require(net.state.entries(in: .lots, limit: .max).count > 64)
        let id = try net.propose([amendment])
        var ballot = net.chain.transaction([try net.ballot(on: id)], from: bob)
        ballot.gasLimit = 2_000_000
        let state = net.chain.state
        let power = Ledger.firstBallotPower(of: ballot, Rules(over: state), over: state)
        let whole = try #require(GovernanceQueries.weight(of: bob, on: id, over: state)).power
        #expect(power > 200_000 * Community.token)
        // The work stays bounded: priority ignores the lots after the 64th slot.
        #expect((18...30).contains((whole - power) / Community.token))
    }

    @Test func `ballot priority reads only 64 of the voter's unbondings`() throws {
        let net = try Mainnet(age: 0)
        let id = try net.propose([])
        var ballot = net.chain.transaction([try net.ballot(on: id)], from: alice)
        ballot.gasLimit = 2_000_000
        let (validator, height) = (Community.operators[0], net.chain.head.height.advanced(by: 1))
        var stored = net.chain.state
        var state = State(over: stored)
        _ = try Staking.withdraw(.all, of: alice, from: .pool(validator), at: height, in: &state)
        for exit in 1...UInt64(100) {
            let bucket = BucketID(validator: validator, exit: Epoch(exit), origin: nil)
            try Staking.deposit(1_000, of: alice, into: bucket, at: height, in: &state)
        }
        let changes = StateTree.apply(
            list: state.takeWriteList(), version: height.value, over: stored)
        stored.apply(changes)
        #expect(Ledger.firstBallotPower(of: ballot, Rules(over: stored), over: stored) == 64_000)
        #expect(GovernanceQueries.weight(of: alice, on: id, over: stored)?.power == 100_000)
    }

    @Test func `a ranking is capped like any ballot`() throws {
        let net = try Mainnet(age: 7)
        try delegateVotes(of: alice, to: bob, net)
        _ = try leaveAndPropose(net, .tokens(.whole(60_000)), [])
        let other = Decision.setting(.general(.treasuryShare), to: Ratio(1, 3))
        let id = try net.submit(.of([[amendment], [other]]))
        for account in [bob, alice] {
            try net.rank([1, 2, 3], on: id, by: [account])
            #expect(try yes(on: id, net) == 140)
        }
    }

    @Test(arguments: [Revision.three, .four])
    func `stake that was paid out cannot petition`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 7)
        let id = try leaveAndPropose(net)
        try net.vote(.allYes, on: id, by: Community.operators)
        try net.wait(for: id, toLeave: .voting)
        let code = try net.petition(.reopen, id, signers: 1)
        #expect(code == (revision == .three ? "ok" : "gov.no_power"))
    }

    @Test func `ballots from before the upgrade can be overridden after it`() throws {
        let net = try Mainnet(.three, age: 0)
        let plan = UpgradePlan(name: "4", version: Revision.four.version)
        let upgrade = try net.approve(.upgrade(plan))
        try delegateVotes(of: alice, to: bob, net)
        try net.wait(days: 7)
        let id = try leaveAndPropose(net, .tokens(.whole(60_000)))
        try vote(bob, on: id, net)
        try net.outcome(of: upgrade)
        try net.wait(days: 1)
        #expect(try yes(on: id, net) == 200)
        try vote(alice, on: id, net)
        #expect(try yes(on: id, net) == 140)
    }
}
