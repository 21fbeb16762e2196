import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// A young chain of ten million tokens of which 600,000 are staked, with the parameters that every
/// chain begins with, and what it takes to attack its governance.
@Suite struct GovernancePricesTests {
    private static let token: UInt64 = 1_000_000
    private static let staked = 600_000 * token
    private static let supply = 10_000_000 * token
    private let parameters = Parameters.standard

    /// The lines in which a proposal waits for days; an emergency has none.
    private static let lines = Track.allCases.filter { $0 != .fast }

    private func blockade(_ friends: UInt64, _ revision: Revision) -> UInt64 {
        Self.lines.reduce(0) {
            $0 + parameters.blockade(of: $1, against: friends, revision).price
        }
    }

    private func tokens(_ amount: UInt64?) -> UInt64? { amount.map { $0 / Self.token } }

    // MARK: Keeping a proposal out

    @Test func `under revision one a fixed sum fills all lines, whatever others have`() {
        for friends in [0, 1_000, 1_000_000] as [UInt64] {
            #expect(tokens(blockade(friends * Self.token, .one)) == 18_900)
        }
    }

    @Test(
        arguments: [
            (1_000, 22_950), (10_000, 91_250), (100_000, 814_062),
        ] as [(UInt64, UInt64)])
    func `since revision two the price of all lines follows what others have`(
        friends: UInt64, price: UInt64
    ) {
        #expect(tokens(blockade(friends * Self.token, .two)) == price)
    }

    @Test func `nobody keeps out whoever has as much, and for good it takes a multiple`() {
        for track in Track.allCases {
            let places = parameters.row(track).places
            for friends in [2, 5, 100, 3_333, 1_000_000].map({ $0 * parameters.deposit(track) }) {
                let plan = parameters.blockade(of: track, against: friends, .two)
                #expect(plan.price > friends, "\(track)")
                #expect(plan.lasts < Governance.waitingPeriod)
                let lasting = parameters.lastingBlockade(of: track, against: friends, .two)
                #expect(lasting > places * friends)
            }
        }
    }

    /// The plan is made in the ledger: it leaves no place, and a unit less would leave one.
    @Test(arguments: [Track.text, .parameter, .constitution], [1, 3, 30, 200] as [UInt64])
    func `the blockade holds for as long as it is said to, and is no dearer than needed`(
        track: Track, factor: UInt64
    ) throws {
        let friends = factor * parameters.deposit(track)
        let plan = parameters.blockade(of: track, against: friends, .two)
        let actions: [Decision] =
            switch track {
            case .parameter: [.set("staking.minDelegation", 2 * Self.token)]
            case .constitution: [.set("gov.textPeriod", 6 * Milliseconds.day)]
            default: []
            }
        func status(afterLess less: UInt64) throws -> ProposalStatus {
            var world = GovernanceWorld(
                powers: [Self.staked], parameters: parameters, revision: .two)
            for (index, deposit) in plan.deposits.enumerated() {
                // Whatever is opened first is the least.
                world.state.write(.balance(world.outsider, .native), Amount(deposit))
                try world.submit(
                    actions, by: world.outsider,
                    deposit: Amount(index == 0 ? deposit - less : deposit))
                world.advance()
            }
            #expect(
                Governance.openCount(of: track, in: world.state) == UInt64(plan.deposits.count))
            world.state.write(.balance(world.voters[0], .native), Amount(friends))
            let id = try world.submit(actions, by: world.voters[0], deposit: Amount(friends))
            world.advance(by: parameters.row(track).period - 100)
            let held = world.status(id)
            if less == 0 {
                world.advance(by: plan.lasts)
                #expect(world.status(id) != .deposit)
            }
            return held
        }
        #expect(try status(afterLess: 0) == .deposit)
        // With the least deposit there is nothing to save.
        guard plan.deposits[0] > parameters.deposit(track) else { return }
        #expect(try status(afterLess: 1) == .voting)
    }

    // MARK: Destroying deposits

    @Test(
        arguments: [
            (.text, 90_000, 200_000), (.spendLarge, 180_000, 200_000),
            (.protocol, 198_000, 200_000), (.constitution, 240_000, 240_000),
        ] as [(Track, UInt64, UInt64)])
    func `to destroy deposits alone takes a third of the stake since revision two`(
        track: Track, before: UInt64, since: UInt64
    ) {
        let row = parameters.row(track)
        #expect(tokens(row.stakeToDestroyDeposits(of: Self.staked, .one)) == before)
        #expect(tokens(row.stakeToDestroyDeposits(of: Self.staked, .two)) == since)
    }

    // MARK: Taking the treasury

    @Test func `the stake that spends more than a tenth of the treasury`() {
        let row = parameters.row(.constitution)
        // A part of what is staked, if nobody else votes.
        #expect(tokens(row.stakeToPass(of: Self.staked)) == 240_000)
        // Bought and staked besides: if nobody else votes, and if everybody does.
        let free = Self.supply - Self.staked
        let silent = row.newStakeToPass(beside: Self.staked, opposed: 0, upTo: free)
        let opposed = row.newStakeToPass(beside: Self.staked, opposed: Self.staked, upTo: free)
        #expect(tokens(silent) == 400_000)
        #expect(tokens(opposed) == 1_200_000)
    }

    /// Whoever wins every vote takes all that the limits let through, as soon as they do.
    func days(toTake percent: UInt64, _ revision: Revision) -> UInt64 {
        let treasury = 1_000_000 * Self.token
        var world = GovernanceWorld(
            powers: [Self.staked], treasury: treasury, parameters: parameters, revision: revision)
        // The first vote begins when new stake counts, or at once if that of the genesis does.
        let wait = revision >= .two ? 2 * parameters.warmUp : 0
        let first = (wait + parameters.row(.constitution).timeToExecute) / Milliseconds.day
        for day in 1...1_000 as ClosedRange<UInt64> {
            world.advance(by: Milliseconds.day, hasNewEpoch: true)
            guard day >= first else { continue }
            for track in [Track.constitution, .spendLarge, .spendSmall] {
                let most = GovernancePrices.least(upTo: world.treasury + 1) { amount in
                    amount > world.treasury || !take(amount, track, in: world).isTaken
                }
                if let most, most > 1 { world = take(most - 1, track, in: world).world }
            }
            if 100 * (treasury - world.treasury) >= percent * treasury { return day }
        }
        return .max
    }

    private func take(
        _ amount: UInt64, _ track: Track, in world: GovernanceWorld
    ) -> (isTaken: Bool, world: GovernanceWorld) {
        var world = world
        world.state.write(
            .balance(ModuleAccounts.treasury, .native), Amount(world.treasury - amount))
        do throws(Rejection) {
            try OutflowLimits(track: track, block: world.block).take(
                [(asset: .native, sum: UInt128(amount))],
                in: &world.state)
            return (true, world)
        } catch {
            return (false, world)
        }
    }

    @Test(
        arguments: [(.one, 50, 35), (.one, 99, 35), (.two, 50, 80), (.two, 90, 111)]
            as [(Revision, UInt64, UInt64)])
    func `whoever wins every vote has the treasury after so many days`(
        revision: Revision, percent: UInt64, days: UInt64
    ) {
        #expect(self.days(toTake: percent, revision) == days)
    }
}
