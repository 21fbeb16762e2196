import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct VestingTests {
    private let bob = Mainnet.bob
    private let id = StreamID(1)
    private let day = Milliseconds.day
    private let validator = Community.operators[1]

    /// Bob owns nothing but 100,000 vesting tokens, half of them staked, and `cash`.
    private func launch(days: UInt64, cash: UInt64 = 100) throws -> Mainnet {
        try Mainnet(age: 0) { genesis in
            genesis.fund { .whole($0 == bob ? cash : 1_000_000) }
            genesis.accounts.removeAll { $0.balances[0].amount == .zero }
            genesis.delegations[1] = GenesisDelegation(
                delegator: bob, validator: validator, amount: .whole(50_000))
            let plan = VestingPlan(
                recipient: bob, amount: .whole(100_000), cliff: 30 * day, over: days * day)
            genesis.vesting = [GenesisVesting(plan, staked: .whole(50_000))]
        }
    }

    /// Alice pays the fee, so that Bob's balance shows only what was released.
    @discardableResult
    private func sponsored(_ action: Action, _ net: Mainnet) throws -> String {
        var transaction = net.chain.transaction([action], from: bob)
        transaction.feePayer = Mainnet.alice
        return try net.attempt(net.chain.signed(transaction))
    }

    private func unbonding(_ net: Mainnet) -> UInt64 {
        net.state.entries(in: .bucketPositions(of: bob), limit: .max).reduce(0) { sum, entry in
            guard case .bucket(let id) = StakeHolding(positionKey: entry.key),
                let position = Staking.position(of: bob, in: .bucket(id), net.state)
            else { return sum }
            return sum + UInt64(Staking.bucket(id, in: net.state)?.value(of: position.shares) ?? 0)
        }
    }

    /// The model knows only that whatever has not vested must still be in the stream or at stake.
    @Test(arguments: 1...scaled(1, full: 6) as ClosedRange<UInt64>)
    func `no sequence of staking moves releases tokens early`(seed: UInt64) throws {
        let (net, dice) = (try launch(days: 120), Dice(seed: seed))
        let (start, total) = (net.chain.genesis.time.value, 100_000 * Community.token)
        let validators = Array(Community.operators[1...2])
        while net.now.value < start + 115 * day {
            let (amount, pool) = (
                Amount.whole(UInt64(1 + dice.below(40_000))), dice.pick(validators)
            )
            let moves: [Action] = [
                .community(.delegateFromStream(id, validator: pool, amount: amount)),
                .staking(
                    .undelegate(from: .pool(pool), amount: dice.pick([.all, .tokens(amount)]))),
                .staking(.redelegate(from: .pool(pool), to: dice.pick(validators), amount: .all)),
                .staking(.delegate(validator: pool, amount: Amount(net.units(of: bob) / 2))),
                .staking(.setMode(validator: pool, .paying)), .staking(.claim), .claimStream(id),
            ]
            try sponsored(dice.pick(moves), net)
            let elapsed = net.now.value - start
            let vested =
                elapsed < 30 * day
                ? 0 : UInt64(UInt128(total) * UInt128(elapsed) / UInt128(120 * day))
            let held = net.units(of: id.account)
            let staked = Staking.bonded(of: bob, in: net.state).value + unbonding(net)
            // Each conversion into shares may round one base unit away.
            #expect(held + staked + 100 >= total - vested)
            let record = try #require(net.stream(id)).record
            #expect(held + (record.advanced?.value ?? 0) + record.claimed.value == total)
            try net.wait(hours: UInt64(dice.below(48)))
        }
        try net.wait(days: 25)
        for pool in validators {
            try sponsored(.staking(.undelegate(from: .pool(pool), amount: .all)), net)
        }
        try net.wait(days: 25)
        #expect(try sponsored(.claimStream(id), net) == "ok")
        #expect(net.units(of: bob) > total + 100 * Community.token)
        #expect(net.stream(id) == nil && net.communityEntries == 0)
    }

    /// A slash may take locked tokens, but no later move may release what remains of them.
    @Test(arguments: 1...scaled(1, full: 6) as ClosedRange<UInt64>)
    func `random slashes release nothing early`(seed: UInt64) throws {
        let (net, dice) = (try launch(days: 3_000), Dice(seed: seed))
        let (total, slashStep) = (100_000 * Community.token, dice.below(30))
        func locked() -> UInt64 {
            net.units(of: id.account) + Staking.bonded(of: bob, in: net.state).value
                + unbonding(net)
        }
        var lost: UInt64 = 0
        for step in 0..<70 {
            if step == slashStep {
                let key = net.chain.genesis.validators[1].consensusKey
                try net.chain.append()
                let seat = try #require(
                    net.chain.instance.validators.validators.firstIndex { $0.key == key })
                let before = locked()
                try net.chain.append(evidence: net.chain.doubleSigning(by: UInt16(seat)))
                lost = before - min(before, locked())
                try #require(lost > 0)
            }
            let (amount, pool) = (
                Amount.whole(UInt64(1 + dice.below(9_000))), Community.operators[1 + dice.below(2)]
            )
            let moves: [Action] = [
                .community(.delegateFromStream(id, validator: pool, amount: amount)),
                .staking(.undelegate(from: .pool(pool), amount: .tokens(amount))),
                .staking(.redelegate(from: .pool(validator), to: pool, amount: .tokens(amount))),
                .staking(.claim), .claimStream(id),
            ]
            try sponsored(dice.pick(moves), net)
            let days = (net.now.value - net.chain.genesis.time.value) / day + 1
            #expect(locked() + lost + 100 >= total - total * days / 3_000)
            try net.wait(hours: UInt64(dice.below(48)))
        }
    }

    @Test func `unbonded vesting tokens return to the stream and cannot pay a fee`() throws {
        let net = try launch(days: 365, cash: 0)
        try sponsored(.staking(.undelegate(from: .pool(validator), amount: .all)), net)
        try net.wait(days: 29)
        let period = net.chain.parameters.unbonding
        try #require(
            Staking.matured(of: bob, at: net.now, unbonding: period, in: net.state) > .zero)
        let own = net.chain.signed(net.chain.transaction([.staking(.claim)], from: bob))
        #expect(try net.attempt(own) == "fee.cannot_pay")
        #expect(try sponsored(.claimStream(id), net) == "gov.nothing_due")
        #expect(net.units(of: bob) == 0 && net.tokens(of: id.account) == 100_000)
    }

    @Test func `a genesis encodes its vesting, and cannot mark more as staked than there is`()
        throws
    {
        var genesis = try launch(days: 365).chain.genesis
        genesis.community.name = "Harbour"
        #expect(try Genesis(decoding: genesis.encoded()) == genesis)
        genesis.vesting = [GenesisVesting(genesis.vesting[0].plan, staked: .whole(50_001))]
        #expect(genesis.check().map(\.path) == ["vesting[0]"])
    }

    @Test func `a slash and its refund unlock nothing`() throws {
        let net = try launch(days: 3_000)
        let key = net.chain.genesis.validators[1].consensusKey
        let seat = try #require(
            net.chain.instance.validators.validators.firstIndex { $0.key == key })
        try net.chain.append()
        try net.chain.append(evidence: net.chain.doubleSigning(by: UInt16(seat)))
        let refund = try net.propose([.returnStake(EscrowID(1))])
        try net.wait(for: refund, toLeave: .deposit)
        try net.vote(
            .allYes, on: refund, by: Community.accounts.filter { $0 != bob && $0 != validator })
        #expect(try net.outcome(of: refund) == .executed)
        #expect(try sponsored(.staking(.claimReturn(EscrowID(1))), net) == "ok")
        #expect(net.tokens(of: id.account) > 52_000)
        let staked = Staking.bonded(of: bob, in: net.state).value
        #expect(net.units(of: id.account) + staked == 100_000 * Community.token)
    }

    @Test func `vesting stake votes, comes from one stream, and cannot be recalled`() throws {
        let net = try launch(days: 365)
        let poll = try net.propose([])
        #expect(
            GovernanceQueries.weight(of: bob, on: poll, over: net.chain.state)?.own == 50_000
                * Community.token)
        #expect(try net.attempt(net.submission([.recallStream(id)])) == "stream.irrevocable")
        try net.wait(days: 15)
        let second = try net.fund(
            .vesting(VestingPlan(recipient: bob, amount: .whole(9), over: 99 * day)))
        func stake(_ stream: StreamID, by sender: Address) throws -> String {
            try net.attempt(
                .delegateFromStream(stream, validator: validator, amount: .whole(5)), by: sender)
        }
        #expect(try stake(second, by: bob) == "stream.other_advance")
        #expect(try stake(id, by: Mainnet.alice) == "gov.not_stream_recipient")
        #expect(try stake(id, by: bob) == "ok")
        try net.pause(.staking)
        #expect(try stake(id, by: bob).hasSuffix("paused"))
    }
}
