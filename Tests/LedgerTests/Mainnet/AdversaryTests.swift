import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Seeded searches for attacks that are cheaper than `AttackCosts.md` says.
@Suite(.slow) struct AdversaryTests {
    private static let seeds = 1...scaled(1, full: 40) as ClosedRange<UInt64>
    private static let reactiveSeeds = 1...scaled(1, full: 5) as ClosedRange<UInt64>

    /// The budgets are below the price of any vote, and below that of a constitution vote.
    @Test(arguments: [28_000, 85_000] as [UInt64], seeds)
    func `no random strategy beats the manual's prices`(budget: UInt64, seed: UInt64) throws {
        let adversary = try Adversary(budget: budget, seed: seed)
        for _ in 0..<150 {
            for _ in 0..<6 { try adversary.act() }
            try adversary.voteAndWait()
            adversary.checkPower()
            try adversary.checkTreasury()
        }
        #expect(adversary.succeeded.count >= 20)
    }

    /// This tests the search itself, so only a full run needs it.
    @Test(.enabled(if: isFullScale), arguments: reactiveSeeds)
    func `a reactive adversary rediscovers the weaknesses of version 3`(seed: UInt64) throws {
        let findings = try search(.three, seed: seed).flatMap(\.findings)
        let own = findings.filter(\.isByAdversary)
        #expect(own.contains { $0.violation.property == .ownership && $0.followsHonestExit })
        #expect(own.contains { $0.violation.property == .ownBallot })
        #expect(own.contains { $0.violation.property == .delegatedBallot })
        #expect(findings.contains { $0.violation.property == .allowance })
    }

    @Test(arguments: reactiveSeeds)
    func `a reactive adversary finds nothing under the newest version`(seed: UInt64) throws {
        let runs = try search(.newest, seed: seed)
        #expect(runs.flatMap(\.findings).first == nil)
        #expect(Set(runs.flatMap(\.succeeded)) == Set(ReactiveAdversary.Move.allCases))
    }

    /// Several young chains reveal more than an old one, whose accounts reach the position limit.
    private func search(_ revision: Revision, seed: UInt64) throws -> [ReactiveAdversary] {
        let dice = Dice(seed: seed)
        return try (0..<8 + scaled(2, full: 4)).map { run in
            let adversary = try ReactiveAdversary(revision, seed: dice.next())
            try run < 8 ? adversary.searchStaking(rounds: 30) : adversary.search(days: 50)
            return adversary
        }
    }
}

/// A seeded adversary owns the six member accounts of the young chain and draws from all actions.
/// It votes for every proposal, while the honest validators never vote.
private final class Adversary {
    private let net: Mainnet
    private let dice: Dice
    private let budget: Amount
    private let statePrice: UInt64
    private var payouts: [(time: Timestamp, amount: UInt64)] = []
    private var eventsSeen = 0
    private var treasuryMax: UInt64 = 0
    private(set) var succeeded: Set<ActionType> = []

    private var loot: UInt64 { payouts.reduce(0) { $0 + $1.amount } }
    private var state: State { State(over: net.chain.state) }
    private var cash: UInt64 { Community.members.reduce(0) { $0 + state.balance(of: $1).value } }

    /// Most of the budget is staked at once, since random amounts would win no vote.
    init(budget: UInt64, seed: UInt64) throws {
        net = try Mainnet(age: 0) { genesis in
            genesis.delegations = []
            genesis.fund { account in
                guard Community.members.contains(account) else { return .whole(1_400_000) }
                return .whole(account == Mainnet.alice ? budget - 5 * 1_200 : 1_200)
            }
        }
        (dice, self.budget) = (Dice(seed: seed), .whole(budget))
        statePrice = try AttackPrices.figures("Add a gigabyte")[0]
        try net.bond(budget - 10_000)
        try net.wait(days: 15)
    }

    func act() throws {
        let generator = Generator(chain: net.chain, dice: dice, actors: Community.members)
        var (sender, action) = generator.action(dice.pick(ActionType.ofAccounts))
        if dice.oneIn(40) { action = .submitProposal(generator.draft(.spend)) }
        if !Community.members.contains(sender) { sender = generator.account() }
        guard (try? Action(decoding: action.encoded())) != nil else { return }
        var transaction = net.chain.transaction([action], from: sender)
        let floor = net.chain.parameters.priceFloor
        transaction.maxFee = Fees.minimumFee(gasLimit: transaction.gasLimit, floor: floor) ?? .zero
        let (before, hadStake) = (cash, state.contains(.staking(.account(sender))))
        let (included, bytes) = try net.measure(net.chain.signed(transaction))
        guard let receipt = included else { return }
        if receipt.status.isOK { succeeded.insert(ActionType(action)) }
        // Locked stake pays for its owner's records, and a vote may have changed the prices.
        guard bytes > 0, !hadStake, floor == Parameters.standard.priceFloor else { return }
        var cost = max(receipt.fee.value, before - min(before, cash))
        if receipt.status.isOK, case .community(.delegateFromStream(_, _, let stake)) = action {
            cost += stake.value
        }
        #expect(cost * 1_000 / UInt64(bytes) >= statePrice, "\(action.name) stores \(bytes) bytes")
    }

    func voteAndWait() throws {
        let open = GovernanceQueries.proposals(status: .voting, limit: 10, over: net.chain.state)
        let ballots = open.map(\.proposal.approval)
        try net.append(
            Community.members.map { net.chain.signed(net.chain.transaction(ballots, from: $0)) })
        try net.wait(hours: 12)
    }

    /// Honest stake keeps counting, and the adversary's power is no more than what it could stake.
    func checkPower() {
        for validator in Community.operators {
            #expect(CountedStake.counted(of: validator, in: state) >= 100_000 * Community.token)
        }
        let honest = net.chain.instance.validators.totalPower - net.memberPower
        let fairShare =
            UInt128(budget.value + loot) * UInt128(honest) / UInt128(600_000 * Community.token)
        #expect(net.memberPower <= fairShare * 103 / 100)
    }

    func checkTreasury() throws {
        for case .transferred(ModuleAccounts.treasury, _, .native, let amount) in net.events[
            eventsSeen...]
        {
            payouts.append((net.now, amount.value))
        }
        eventsSeen = net.events.count
        treasuryMax = max(treasuryMax, state.balance(of: ModuleAccounts.treasury).value)
        if try budget < .whole(AttackPrices.figures("Pass a small spend")[0]) {
            #expect(
                GovernanceQueries.proposals(status: .executed, limit: 1, over: net.chain.state)
                    .isEmpty)
            #expect(loot == 0)
        }
        let recent = payouts.filter { net.now < $0.time.advanced(by: 29 * Milliseconds.day) }
        #expect(recent.reduce(0) { $0 + $1.amount } <= treasuryMax / 10)
    }
}
