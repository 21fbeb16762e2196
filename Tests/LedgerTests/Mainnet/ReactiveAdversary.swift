import Chain
import Cryptography
import StateTree

@testable import Ledger
@testable import LedgerFixtures

/// Honest accounts stake and govern at random. After each of their transactions, one of the
/// adversary's accounts draws a few random actions, usually with the arguments that it has just
/// seen. It knows no attack: `StakeMonitor` recognizes a success.
final class ReactiveAdversary {
    enum Move: CaseIterable {
        case delegate, undelegate, redelegate, cancelUnbonding, claimRewards
        case delegateVotes, propose, vote
    }

    struct Finding {
        let violation: StakeMonitor.Violation
        let height: Height
        /// Whether an honest account had unbonded from the same validator in the same epoch.
        let followsHonestExit: Bool

        var isByAdversary: Bool { violation.account.map(hostile.contains) ?? false }
    }

    private struct Observation {
        var validator: Address?
        var amount: Amount?
        var proposal: ProposalID?
    }

    private static let honest = Array(Community.operators.prefix(5) + Community.members.prefix(3))
    private static let accounts = Community.accounts + Community.newcomers
    private static let hostile = accounts.filter { !honest.contains($0) }

    private let net: Mainnet
    private let dice: Dice
    private var monitor: StakeMonitor
    private var habits: [Address: [Move]] = [:]
    private var honestExits: Set<Address> = []
    private(set) var findings: [Finding] = []
    /// The moves with which the adversary has succeeded.
    private(set) var succeeded: Set<Move> = []

    /// The adversary starts with one validator, three delegators and four accounts without stake.
    init(_ revision: Revision, seed: UInt64) throws {
        net = try Mainnet(revision, age: 0) { genesis in
            // Epochs last 16 hours here, so only the first exit period would be longer.
            try genesis.parameters.set(.general(.exitPeriod), to: .integer(1))
            genesis.accounts = Self.accounts.map {
                GenesisAccount(address: $0, balances: [AssetBalance(amount: .whole(300_000))])
            }
        }
        dice = Dice(seed: seed)
        monitor = StakeMonitor(atGenesis: net, accounts: Self.accounts)
    }

    /// Searches densely within epochs: every reaction is the three stake moves in a random order.
    func searchStaking(rounds: Int) throws {
        for _ in 0..<rounds {
            var moves: [Move] = [.delegate, .undelegate, .redelegate]
            let seen = try observe(play(dice.pick(moves), as: dice.pick(Self.honest)))
            let account = dice.pick(Self.hostile)
            while !moves.isEmpty {
                try play(moves.remove(at: dice.below(moves.count)), as: account, on: seen)
            }
        }
        try net.chain.audit()
    }

    /// Searches with all moves, across voting and unbonding periods.
    func search(days: UInt64) throws {
        let end = net.now.advanced(by: days * Milliseconds.day)
        while net.now < end {
            let (holder, account) = (dice.pick(Self.honest), dice.pick(Self.hostile))
            let seen = try observe(play(habitualMove(of: holder), as: holder))
            for _ in 0..<dice.below(5) {
                try play(habitualMove(of: account), as: account, on: seen)
            }
        }
        try net.chain.audit()
    }

    private func observe(_ events: [Event]) -> Observation {
        var seen = Observation()
        for event in events {
            if case .staking(.undelegated(_, let validator, let amount, _)) = event {
                (seen.validator, seen.amount) = (validator, amount)
                honestExits.insert(validator)
            } else if case .staking(.delegated(_, let validator, let amount)) = event {
                (seen.validator, seen.amount) = (validator, amount)
            } else if case .staking(.redelegated(_, let from, let to, let amount, _)) = event {
                (seen.validator, seen.amount) = (dice.pick([from, to]), amount)
            } else if case .governance(.ballotCast(let id, _, _)) = event {
                seen.proposal = id
            }
        }
        return seen
    }

    /// An account votes and keeps to a few other moves for a while (swarm testing). Drawn
    /// uniformly, moves would undo each other long before an unbonding period ends.
    private func habitualMove(of account: Address) -> Move {
        if habits[account] == nil || dice.oneIn(12) {
            habits[account] = [.vote] + Move.allCases.filter { _ in dice.oneIn(2) }
        }
        return dice.usually(habits[account] ?? []) ?? dice.pick(Move.allCases)
    }

    @discardableResult
    private func play(_ move: Move, as account: Address, on seen: Observation = Observation())
        throws -> [Event]
    {
        if net.chain.head.height.advanced(by: 1) == net.chain.instance.boundary {
            try append([])
            honestExits = []
        }
        let actions = try actions(for: move, of: account, seen)
        guard !actions.isEmpty else { return [] }
        let executed = try append([net.chain.signed(net.chain.transaction(actions, from: account))])
        if executed.execution.receipts.first?.status.isOK == true, Self.hostile.contains(account) {
            succeeded.insert(move)
        }
        return executed.events
    }

    @discardableResult
    private func append(_ transactions: [SignedTransaction]) throws -> ExecutedBlock {
        let executed = try net.chain.append(transactions, after: Milliseconds.hour)
        findings += monitor.check(executed).map {
            Finding(
                violation: $0, height: net.chain.head.height,
                followsHonestExit: $0.validator.map(honestExits.contains) ?? false)
        }
        return executed
    }

    // MARK: Random actions

    /// Empty if the move has nothing to act on.
    private func actions(for move: Move, of account: Address, _ seen: Observation) throws
        -> [Action]
    {
        let validator = usually(seen.validator) ?? dice.pick(Community.operators)
        let amount = usually(seen.amount) ?? .whole(UInt64(1 + dice.below(20_000)))
        let part = dice.pick([StakeAmount.all, .tokens(amount)])
        var (places, buckets): ([StakePlace], [BucketID]) = ([], [])
        for view in net.chain.holdings(of: account) {
            switch view.holding {
            case .place(let place): places.append(place)
            case .bucket(let id): buckets.append(id)
            }
        }
        let place = usually(places.first { $0.validator == validator }) ?? dice.usually(places)
        switch move {
        case .delegate: return [.staking(.delegate(validator: validator, amount: amount))]
        case .undelegate:
            if place == .pool(account), Self.hostile.contains(account), dice.oneIn(8) {
                return [.staking(.leave)]
            }
            return place.map { [.staking(.undelegate(from: $0, amount: part))] } ?? []
        case .redelegate:
            let target = dice.pick(Community.operators)
            return place.map { [.staking(.redelegate(from: $0, to: target, amount: part))] } ?? []
        case .cancelUnbonding:
            return dice.usually(buckets).map { [.staking(.cancel($0, amount: part))] } ?? []
        case .claimRewards:
            return [.staking(dice.pick([.claim, .setMode(validator: validator, .paying)]))]
        case .delegateVotes: return voteDelegation()
        case .propose: return dice.oneIn(3) ? [try proposal()] : []
        case .vote:
            let open = GovernanceQueries.proposals(
                status: .voting, limit: 100, over: net.chain.state)
            let id = usually(seen.proposal) ?? dice.usually(open)?.proposal.id
            let weights = dice.pick([.allYes, BallotWeights(no: 10_000)])
            return try id.map { [try net.ballot(on: $0, weights)] } ?? []
        }
    }

    private func usually<Value>(_ value: Value?) -> Value? { dice.oneIn(8) ? nil : value }

    private func voteDelegation() -> [Action] {
        let list = dice.pick([[], [10_000], [10_000], [6_000, 3_000]] as [[UInt16]]).map {
            Representative(account: dice.pick(Self.accounts), weight: $0)
        }
        return TopicGroup.allCases.map {
            .representation(RepresentationAction(group: $0, representatives: list))
        }
    }

    /// Spends of up to a third of the treasury have every voting period from 7 to 21 days.
    private func proposal() throws -> Action {
        let tokens = net.treasury / dice.pick([3, 6, 9, 20, 200, 2_000])
        return try net.submission([.payBob(tokens)], deposit: .whole(2_000 << dice.below(3)))
    }
}
