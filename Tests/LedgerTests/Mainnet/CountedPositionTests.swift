import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Alice's 100,000 tokens count at the first validator, and Bob's at the second.
@Suite struct CountedPositionTests {
    private let source = Community.operators[0]
    private let target = Community.operators[3]

    private func counted(_ validator: Address, _ net: Mainnet) -> UInt64 {
        (CountedStake.counted(of: validator, in: net.state) + 500) / Community.token
    }

    /// Redelegates all of an account's stake, and returns how much of it counts at the target.
    private func move(_ account: Address, _ net: Mainnet) throws -> UInt64 {
        if net.chain.head.height.advanced(by: 1) == net.chain.instance.boundary {
            try net.chain.append()
        }
        let before = counted(target, net)
        try net.send(
            .staking(.redelegate(from: .pool(source), to: target, amount: .all)), from: account)
        return counted(target, net) - before
    }

    private func deposit(_ tokens: UInt64, _ net: Mainnet) throws {
        try net.send(
            .staking(.delegate(validator: source, amount: .whole(tokens))), from: Mainnet.bob)
    }

    @Test(arguments: [Revision.three, .four], [true, false])
    func `new stake does not inherit an exit`(revision: Revision, arrivesFirst: Bool) throws {
        let net = try Mainnet(revision, age: 0)
        if arrivesFirst { try deposit(100_000, net) }
        try net.send(.staking(.undelegate(from: .pool(source), amount: .all)))
        if !arrivesFirst { try deposit(100_000, net) }
        #expect(try move(Mainnet.bob, net) == (revision == .three ? 100_000 : 0))
        #expect(counted(source, net) == 100_000)
    }

    @Test(arguments: [Revision.three, .four])
    func `waiting stake does not hold back another account's counted stake`(revision: Revision)
        throws
    {
        let net = try Mainnet(revision, age: 0)
        try deposit(100_000, net)
        #expect(try move(Mainnet.alice, net) == (revision == .three ? 0 : 100_000))
    }

    @Test(arguments: [Revision.three, .four])
    func `stake at a retiring validator stays counted`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        try net.send(.staking(.leave), from: source)
        try net.wait(days: 1)
        #expect(try move(Mainnet.alice, net) == (revision == .three ? 0 : 100_000))
    }

    @Test func `a new validator starts with nothing counted`() throws {
        let net = try Mainnet(age: 0)
        try net.bond(50_000)
        let place = StakePlace.pool(Mainnet.alice)
        #expect(CountedPosition(of: Mainnet.alice, in: place, net.state)?.counted == 0)
        try net.wait(days: 1)
        #expect(counted(Mainnet.alice, net) >= 50_000)
    }

    @Test func `positions share their validator's waiting stake at the upgrade`() throws {
        let net = try Mainnet(.three, age: 0)
        let id = try net.approve(.upgrade(UpgradePlan(name: "4", version: Revision.four.version)))
        try net.wait(days: 20, hours: 12)
        try deposit(800_000, net)
        try net.outcome(of: id)
        try net.wait(hours: 12)
        try #require(net.chain.parameters.revision == .four)
        let total = Staking.bonded(with: source, in: net.state).value / Community.token
        let expected = counted(source, net) * 800_000 / total
        try #require(expected < 400_000)
        #expect((expected * 99 / 100...expected * 101 / 100).contains(try move(Mainnet.bob, net)))
    }

    @Test func `closed positions and removed validators leave no records`() throws {
        let net = try Mainnet(age: 0)
        _ = try move(Mainnet.alice, net)
        try net.send(.staking(.leave), from: source)
        try net.wait(days: 1)
        try net.send(
            .staking(.undelegate(from: .pool(target), amount: .all)), from: Community.members[3])
        try net.wait(days: 28)
        try net.send(.staking(.undelegate(from: .pool(target), amount: .all)))
        let records = [63, 64, 65].map { (kind: UInt8) in
            net.state.entries(in: StateKeyRange(StateKeyKind(.staking, kind)), limit: .max).count
        }
        // Five validators remain, whose operators' positions have received commission.
        #expect(records == [5, 5, 0])
    }
}
