import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Which proposals an unopposed minority can pass (<doc:Governance#Second-call>).
@Suite(.slow) struct SecondCallEligibilityTests {
    private static let upgrade = Decision.upgrade(
        UpgradePlan(name: "next", version: ProtocolVersion.hash(of: "next")))
    private static let quorumCut = Decision.setting(
        .track(.spendLarge, .quorum), to: Ratio(25, 100))

    /// Opens a vote with a turnout between a third of the quorum and the quorum. Several lists are
    /// ranked options, of which the voters prefer the first.
    private func propose(_ lists: [Decision]..., on net: Mainnet) throws -> ProposalID {
        let proposal = try net.proposal(net.submit(.of(lists)))
        let voters = [.text, .spendSmall].contains(proposal.track) ? 1 : 2
        for voter in Community.members.prefix(voters) {
            try net.send(proposal.approval, from: voter)
        }
        return proposal.id
    }

    private func creation(of symbol: String) -> Decision {
        let allotment = AssetAllotment(recipient: ModuleAccounts.treasury, amount: .whole(9_000))
        return .createAsset(
            AssetCreation(
                name: symbol, asset: Asset(symbol: symbol, decimals: 6),
                mintAuthority: .governance, allotments: [allotment]))
    }

    @Test func `no other decision is on the allowlist, on any track`() throws {
        let generator = Generator(chain: try Mainnet(age: 0).chain, dice: Dice(seed: 1))
        let spends: [DecisionKind] = [.spend, .stream, .budget, .grant, .vesting, .recallStream]
        for kind in DecisionKind.allCases where kind != .upgrade && kind != .suspendCommittee {
            let decision = generator.decision(kind)
            func isAllowed(on track: Track, _ revision: Revision) -> Bool {
                SecondCall.isAllowed(for: [decision], isRanked: false, on: track, revision)
            }
            #expect(isAllowed(on: .spendSmall, .seven) == (kind == .recallStream), "\(kind)")
            let tracks = Track.allCases.filter { isAllowed(on: $0, .six) }
            #expect(
                tracks == (spends.contains(kind) ? [.spendSmall, .spendMedium] : []), "\(kind)")
        }
    }

    @Test(arguments: [Revision.three, .six])
    func `until version 6, polls, small and medium spends and upgrades pass`(revision: Revision)
        throws
    {
        let net = try Mainnet(revision)
        try net.outcome(of: net.approve(.streamToBob(100, from: net.now, days: 300)))
        let (bob, year) = (Mainnet.bob, 365 * Milliseconds.day)
        let funds = AssetBalance(amount: .whole(100))
        let funding: [CommunityDecision] = [
            .budget(manager: bob, funds, over: 0, lifetime: year),
            .grant(
                recipient: bob, reviewer: Mainnet.carol, [Milestone("a", funds)], lifetime: year),
            .vesting(VestingPlan(recipient: bob, amount: .whole(2_000), cliff: 0, over: year)),
        ]
        let lists: [[Decision]] = [
            [], [.payBob(900)], [.payBob(9_000)], [.streamToBob(100, from: net.now, days: 300)],
            [.recallStream(StreamID(1))], funding.map(Decision.community), [Self.upgrade],
        ]
        var ids = try lists.map { try propose($0, on: net) }
        ids.append(try propose([.payBob(5_000)], [.payBob(10)], [], on: net))
        for id in ids {
            #expect(try net.outcome(of: id) == .executed, "proposal \(id)")
            #expect(try net.proposal(id).vote?.passesReduced == true, "proposal \(id)")
        }
    }

    @Test(arguments: [Revision.three, .newest])
    func `a minority cannot change rules, mint or spend much, even beside allowed actions`(
        revision: Revision
    ) throws {
        let net = try Mainnet(revision)
        try net.outcome(of: net.approve(creation(of: "silver")))
        let mint = Decision.mint(
            AssetMint(asset: AssetID(1), amount: .whole(1), recipient: Mainnet.bob))
        let lists: [[Decision]] = [
            [.setting(.minDelegation, to: 2_000_000)], [.setting(.maxValidators, to: 30)],
            [Self.quorumCut], [creation(of: "gold")], [mint], [.payBob(11_000)],
            [.community(.describe(PublicProfile(name: "Mine")))],
            [.payBob(10), mint], [.payBob(6_000), .streamToBob(6_000, from: net.now, days: 300)],
            [Self.upgrade, .setting(.blockGasLimit, to: 50_000_000)],
        ]
        var ids = try lists.map { try propose($0, on: net) }
        ids.append(try propose([.payBob(10)], [mint], on: net))
        ids.append(try propose([.payBob(10)], [.payBob(11_000)], on: net))
        let expected: ProposalStatus = revision == .three ? .executed : .rejected
        #expect(try ids.map(net.outcome) == ids.map { _ in expected })
    }

    @Test func `a vote that is open at the upgrade keeps its eligibility`() throws {
        let net = try Mainnet(.three, age: 0)
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 20)
        let open = try propose([.setting(.maxValidators, to: 30)], on: net)
        try net.activate(upgrade)
        let later = try propose([.setting(.minDelegation, to: 2_000_000)], on: net)
        let poll = try propose([], on: net)
        #expect(try [open, later, poll].map(net.outcome) == [.executed, .rejected, .executed])
    }

    @Test(arguments: [
        [Decision.pause(ModulePause(module: .transfers, duration: 1))], [.payBob(200_000)],
        [.setting(.warmUp, to: 0)], [.setting(.minSelfBond, to: 2_000 * Community.token)],
        [.setting(.track(.constitution, .quorum), to: Ratio(39, 100))],
        [.setting(.track(.fast, .minYes), to: Ratio(3, 5))],
        [.setting(.track(.spendLarge, .approve), to: Ratio(59, 100))],
        [.setting(.track(.spendLarge, .quorum), to: Ratio(31, 100))],
        [.setting(.track(.spendLarge, .quorum), to: Ratio(224, 1_000))],
        [.setting(.track(.spendLarge, .quorum), to: Ratio(25, 100)), .setting(.warmUp, to: 0)],
    ])
    func `version 3 excludes some decisions`(decisions: [Decision]) throws {
        let net = try Mainnet(.three)
        #expect(try net.outcome(of: propose(decisions, on: net)) == .rejected)
    }

    @Test func `version 3 lowers a quorum by a quarter in 90 days at most`() throws {
        let net = try Mainnet(.three)
        func cut(to permille: UInt32) throws -> ProposalID {
            try propose(
                [.setting(.track(.spendLarge, .quorum), to: Ratio(permille, 1_000))], on: net)
        }
        let (first, parallel) = (try cut(to: 225), try cut(to: 226))
        #expect(try [first, parallel].map(net.outcome) == [.executed, .expired])
        let lastCut = net.now
        #expect(try net.outcome(of: cut(to: 224)) == .rejected)
        #expect(try net.outcome(of: cut(to: 169)) == .executed)
        #expect(net.now >= lastCut.advanced(by: 90 * Milliseconds.day))
    }
}
