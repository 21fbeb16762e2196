import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct StakeAttackTests {
    private func counted(_ net: Mainnet) -> [UInt64] {
        Community.operators.map {
            CountedStake.counted(of: $0, in: State(over: net.chain.state)) / Community.token
        }
    }

    @Test(arguments: [Revision.two, .three, .newest])
    func `new stake takes no power with it when it is redelegated`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        let (victim, accomplice) = (Community.operators[2], Community.operators[3])
        try net.send(.staking(.delegate(validator: victim, amount: .whole(200_000))))
        try net.send(.staking(.redelegate(from: .pool(victim), to: accomplice, amount: .all)))
        #expect(
            counted(net)[2...3] == (revision == .two ? [100_000, 300_000] : [200_000, 200_000]))
    }

    @Test(arguments: [Revision.three, .newest])
    func `counted stake keeps counting when it is redelegated`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        let (old, new) = (Community.operators[0], Community.operators[1])
        try net.send(.staking(.redelegate(from: .pool(old), to: new, amount: .all)))
        #expect(counted(net)[0...1] == [100_000, 300_000])
    }

    @Test(arguments: [Revision.two, .three, .newest], 1...4 as ClosedRange<UInt64>)
    func `no delegator can lower the counted stake of others`(revision: Revision, seed: UInt64)
        throws
    {
        let net = try Mainnet(revision, age: 0)
        let dice = Dice(seed: seed)
        // The attacker, Alice, owns half of the first validator's stake.
        let others: [UInt64] = [100_000] + repeatElement(200_000, count: 5)
        var hasStolen = false
        for _ in 0..<400 {
            let holdings = StakeQueries.holdings(
                of: Mainnet.alice, limit: 50, at: net.chain.point, over: net.chain.state)
            let target = dice.pick(Community.operators)
            let amount = Amount.whole(UInt64(1 + dice.below(60_000)))
            let part = dice.pick([StakeAmount.all, .tokens(amount)])
            let action: StakingAction =
                switch dice.oneIn(4) ? nil : dice.usually(holdings)?.holding {
                case nil: .delegate(validator: target, amount: amount)
                case .bucket(let id): .cancel(id, amount: part)
                case .place(let place):
                    dice.oneIn(3)
                        ? .undelegate(from: place, amount: part)
                        : .redelegate(from: place, to: target, amount: part)
                }
            _ = try net.attempt(.staking(action))
            if zip(counted(net), others).contains(where: { $0 < $1 }) { hasStolen = true }
        }
        #expect(hasStolen == (revision == .two))
    }
}
