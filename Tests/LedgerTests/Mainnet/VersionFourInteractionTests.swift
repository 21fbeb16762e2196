import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Counted stake and the ballot cap, combined with vesting, slashing, rankings and the upgrade.
/// One double-signing validator loses a quarter of its stake, and two lose everything.
@Suite struct VersionFourInteractionTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let validators = Community.operators
    private let day = Milliseconds.day

    /// Rounding to thousands of tokens hides small rewards.
    private func thousands(_ units: UInt64) -> UInt64 { (units / Community.token + 500) / 1_000 }

    private func counted(of account: Address, at validator: Address, _ net: Mainnet) -> UInt64 {
        net.state.entries(in: .positions(of: account), limit: .max).reduce(0) { sum, entry in
            guard case .place(let place) = StakeHolding(positionKey: entry.key),
                place.validator == validator
            else { return sum }
            return sum + (CountedPosition(of: account, in: place, net.state)?.counted ?? 0)
        }
    }

    /// Each validator's counted stake is the sum of its positions', apart from rounding.
    private func audit(_ net: Mainnet) throws {
        try net.chain.audit()
        for validator in validators {
            let total = CountedStake.counted(of: validator, in: net.state)
            let sum = Community.accounts.reduce(0) { $0 + counted(of: $1, at: validator, net) }
            #expect(abs(total.distance(to: sum)) < 1_000)
            #expect(total <= Staking.bonded(with: validator, in: net.state).value)
        }
    }

    private func slash(_ offenders: Int..., on net: Mainnet) throws {
        try net.chain.append()
        let seats = net.chain.instance.validators.validators.map(\.key)
        let evidence = try offenders.flatMap { offender in
            let key = net.chain.genesis.validators[offender].consensusKey
            return net.chain.doubleSigning(by: UInt16(try #require(seats.firstIndex(of: key))))
        }
        try net.chain.append(evidence: evidence)
        try audit(net)
    }

    private func stake(_ tokens: UInt64, with index: Int) -> Action {
        .staking(.delegate(validator: validators[index], amount: .whole(tokens)))
    }

    private func move(from source: Int, to target: Int) -> Action {
        .staking(.redelegate(from: .pool(validators[source]), to: validators[target], amount: .all))
    }

    private func power(of voter: Address, on id: ProposalID, _ net: Mainnet) -> UInt64 {
        thousands(net.state.read(.ballot(id, voter), as: Ballot.self)?.power ?? 0)
    }

    @Test func `vesting stake waits, and loses its vote when it returns to the stream`() throws {
        let net = try Mainnet(age: 0) { genesis in
            let plan = VestingPlan(recipient: alice, amount: .whole(300_000), over: 3_000 * day)
            genesis.vesting = [GenesisVesting(plan, staked: .whole(100_000))]
        }
        let (stream, pool) = (StreamID(1), validators[0])
        try net.send(
            .community(.delegateFromStream(stream, validator: pool, amount: .whole(200_000))))
        #expect(thousands(counted(of: alice, at: pool, net)) == 100)
        try net.wait(days: 9)
        try net.send(.staking(.undelegate(from: .pool(pool), amount: .tokens(.whole(250_000)))))
        let rest = thousands(counted(of: alice, at: pool, net))
        #expect((50...52).contains(rest))
        try net.wait(days: 6)
        let id = try net.propose([.setting(.general(.treasuryShare), to: Ratio(1, 2))])
        try net.wait(days: 18)
        try net.vote(.allYes, on: id, by: [alice])
        #expect(net.tokens(of: stream.account) > 245_000)
        #expect((rest...rest + 1).contains(power(of: alice, on: id, net)))
        try audit(net)
    }

    @Test func `a slashed lot keeps its counted and waiting owners apart`() throws {
        let net = try Mainnet(age: 0)
        try net.send(stake(100_000, with: 0), from: bob)
        for account in [alice, bob] { try net.send(move(from: 0, to: 3), from: account) }
        try slash(0, on: net)
        let owners = [alice, bob, Community.members[3]]
        #expect(owners.map { thousands(counted(of: $0, at: validators[3], net)) } == [75, 0, 100])
        #expect(thousands(CountedStake.counted(of: validators[0], in: net.state)) == 75)
    }

    @Test func `a total slash leaves no counted stake for new deposits to inherit`() throws {
        let net = try Mainnet(age: 0)
        try net.send(move(from: 0, to: 3))
        try net.send(move(from: 2, to: 0), from: Mainnet.carol)
        try slash(0, 1, on: net)
        let totals = validators.map { thousands(CountedStake.counted(of: $0, in: net.state)) }
        #expect(totals == [0, 0, 100, 200, 200, 200])
        try net.wait(days: 31)
        try net.send(stake(100_000, with: 0), from: validators[0])
        try net.wait(hours: 6)
        #expect(CountedStake.counted(of: validators[0], in: net.state) == 0)
        try audit(net)
    }

    @Test func `returned stake must activate again`() throws {
        let net = try Mainnet(age: 7)
        try slash(0, on: net)
        try net.wait(days: 8)
        try #require(try net.outcome(of: net.approve(.returnStake(EscrowID(1)))) == .executed)
        let balance = net.units(of: alice)
        try net.send(.staking(.claimReturn(EscrowID(1))))
        #expect(thousands(net.units(of: alice) - balance) == 25)
        #expect(try net.attempt(stake(25_000, with: 3), move(from: 0, to: 3)) == "ok")
        #expect(thousands(counted(of: alice, at: validators[3], net)) == 75)
        try audit(net)
    }

    @Test func `a ranking that is replaced after a slash can change the leader`() throws {
        let net = try Mainnet()
        let id = try net.submit(.of([[.payBob(1)], [.payBob(2)]]))
        try net.rank([1, 2, 3], on: id, by: [alice, validators[0]])
        try net.rank([2, 1, 3], on: id, by: [bob, validators[1]])
        let before = power(of: alice, on: id, net)
        try slash(0, on: net)
        #expect(power(of: alice, on: id, net) == before)
        try net.rank([1, 2, 3], on: id, by: [alice])
        let capped = power(of: alice, on: id, net)
        #expect((75...76).contains(capped))
        #expect(try net.proposal(id).vote?.ranked?.leader == 1)
        try net.send(stake(100_000, with: 3))
        try net.rank([1, 2, 3], on: id, by: [alice])
        #expect(power(of: alice, on: id, net) == capped)
    }

    @Test(arguments: [Revision.one, .two, .three])
    func `votes, lots, waiting stake, pauses and streams survive the upgrade`(from: Revision) throws
    {
        let net = try Mainnet(from, age: 0)
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 14, hours: 12)
        let start = net.now.advanced(by: 10 * day)
        let stream = try net.approve(.streamToBob(900, from: start, days: 1))
        try net.send(
            .staking(.undelegate(from: .pool(validators[1]), amount: .tokens(.whole(60_000)))),
            from: bob)
        try net.wait(days: 6)
        let id = try net.propose([.setting(.general(.treasuryShare), to: Ratio(1, 2))])
        try net.vote(.allYes, on: id, by: [bob])
        try net.send(move(from: 0, to: 3))
        try net.send(stake(800_000, with: 4))
        try net.pause(.staking)
        try net.activate(upgrade)
        try audit(net)
        #expect(thousands(CountedStake.counted(of: validators[4], in: net.state)) < 300)
        #expect(Pauses.table(in: net.state)[.staking] != nil)

        #expect(power(of: bob, on: id, net) >= 100)
        try net.vote(.allYes, on: id, by: [bob])
        let bonded = thousands(Staking.bonded(of: bob, in: net.state).value)
        #expect(power(of: bob, on: id, net) == bonded && bonded < 50)
        #expect(try thousands(net.proposal(id).vote?.tally.yes ?? 0) == power(of: bob, on: id, net))

        let before = counted(of: alice, at: validators[3], net)
        try slash(3, on: net)
        #expect((1..<before).contains(counted(of: alice, at: validators[3], net)))
        try net.wait(days: 5)
        #expect(try net.proposal(stream).status == .executed)
        try net.send(.claimStream(StreamID(1)), from: bob)
        try audit(net)
    }
}
