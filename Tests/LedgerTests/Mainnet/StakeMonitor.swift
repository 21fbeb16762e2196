import Chain
import Cryptography
import StateTree

@testable import Ledger
@testable import LedgerFixtures

/// Checks after every block that consensus power and ballots are backed by stake. It reads stake,
/// validators' counted totals and ballots, and uses none of the ledger's activation or cap rules.
struct StakeMonitor {
    enum Property {
        /// A transaction creates no counted stake, and takes at most its sender's from a validator.
        case ownership
        /// Power rises above what the remaining holders had by at most a tenth a day.
        case allowance
        /// An election erases no counted stake that is still bonded.
        case retention
        /// A ballot's own power stays locked until the vote's scheduled end.
        case ownBallot
        /// So does its delegated power, in accounts that have not voted themselves.
        case delegatedBallot
    }

    struct Violation {
        let property: Property
        var account: Address?
        var validator: Address?
    }

    /// Covers the rounding of shares, in base units.
    private static let tolerance: UInt64 = 1_000

    private let accounts: [Address]
    private let net: Mainnet
    /// Each validator's counted stake before the block. A copy of the chain would be far slower.
    private var before: [Address: UInt64] = [:]
    /// An upper bound on the counted stake of each account, by validator.
    private var owned: [Address: [Address: UInt64]] = [:]
    private var epochEnds: [Epoch: Timestamp] = [:]
    private var epochStart: Timestamp
    private var representatives: [Address: [(since: Height, list: RepresentativeList)]] = [:]
    private var claimedRewards: [Address: UInt64] = [:]

    private var chain: AuditedChain { net.chain }
    private var totalBefore: UInt64 { before.values.reduce(0, +) }

    /// All genesis stake is counted.
    init(atGenesis net: Mainnet, accounts: [Address]) {
        (self.net, self.accounts, epochStart) = (net, accounts, net.now)
        recordCountedStake()
        for account in accounts { owned[account] = bonded(by: account) }
    }

    /// A block must have one transaction at most, and an epoch's last block none, so that every
    /// change has one cause. An account must name the same representatives for all topics.
    mutating func check(_ executed: ExecutedBlock) -> [Violation] {
        defer { recordCountedStake() }
        if chain.head.height == chain.instance.base.height {
            let open = GovernanceQueries.proposals(status: .voting, limit: 100, over: chain.state)
            return checkElection() + open.flatMap { checkBallots(on: $0.proposal) }
        }
        guard let transaction = executed.block.body.transactions.first?.transaction else {
            return []
        }
        if case .representation(let action) = transaction.actions.first,
            executed.execution.receipts[0].status.isOK
        {
            representatives[transaction.sender, default: []]
                .append((chain.head.height, action.representatives))
        }
        for case .staking(.rewardsClaimed(let account, _, let amount)) in executed.events {
            claimedRewards[account, default: 0] += amount.value
        }
        return checkTransaction(of: transaction.sender)
    }

    // MARK: Counted stake

    private mutating func recordCountedStake() {
        for validator in Community.operators { before[validator] = chain.counted(with: validator) }
    }

    private mutating func checkTransaction(of sender: Address) -> [Violation] {
        var violations: [Violation] = []
        let stake = bonded(by: sender)
        for validator in Community.operators {
            let old = before[validator] ?? 0
            let available = chain.counted(with: validator) + (owned[sender]?[validator] ?? 0)
            if old > available + Self.tolerance {
                violations.append(
                    Violation(property: .ownership, account: sender, validator: validator))
            }
            owned[sender]?[validator] = min(available - min(available, old), stake[validator] ?? 0)
        }
        if chain.totalCounted > totalBefore {
            violations.append(Violation(property: .ownership, account: sender))
        }
        return violations
    }

    private mutating func checkElection() -> [Violation] {
        let elapsed = min(chain.head.timestamp.value - epochStart.value, 6 * Milliseconds.hour)
        let allowance = UInt64(
            UInt128(totalBefore) * UInt128(elapsed) / UInt128(10 * Milliseconds.day))
        epochStart = chain.head.timestamp
        epochEnds[chain.instance.epoch.lowered(by: 1)] = epochStart
        let stakes = accounts.map(bonded)
        var violations: [Violation] = []
        var activated: UInt64 = 0
        for validator in Community.operators {
            let held = accounts.reduce(0) { $0 + (owned[$1]?[validator] ?? 0) }
            let kept = min(held, before[validator] ?? 0)
            let counted = chain.counted(with: validator)
            if counted + Self.tolerance < kept {
                violations.append(Violation(property: .retention, validator: validator))
            }
            let gain = counted - min(counted, kept)
            activated += gain
            // Any one holder may have received the validator's whole gain.
            for (account, stake) in zip(accounts, stakes) {
                let bound = (owned[account]?[validator] ?? 0) + gain
                owned[account]?[validator] = min(bound, stake[validator] ?? 0)
            }
        }
        let elected = Queries.currentEpoch(over: chain.state).nextValidators.totalPower
        if activated > allowance + Self.tolerance || elected > chain.totalCounted {
            violations.append(Violation(property: .allowance))
        }
        return violations
    }

    private func bonded(by account: Address) -> [Address: UInt64] {
        chain.holdings(of: account).reduce(into: [:]) { sums, view in
            guard case .place(let place) = view.holding else { return }
            sums[place.validator, default: 0] += view.value.value
        }
    }

    // MARK: Ballots

    private func checkBallots(on proposal: Proposal) -> [Violation] {
        guard let vote = proposal.vote, chain.head.timestamp < vote.firstEnd else { return [] }
        let ballots = GovernanceQueries.ballots(of: proposal.id, limit: 100, over: chain.state)
        let absent = accounts.filter { account in !ballots.contains { $0.voter == account } }
        func unbacked(byDelegationsAt height: Height) -> [BallotView] {
            ballots.filter { view in
                var backing = Self.tolerance
                for account in absent where backing < view.ballot.received {
                    let list = representatives[account]?.last { $0.since <= height }?.list
                    guard let weight = list?[view.voter]?.weight else { continue }
                    backing += locked(by: account, until: vote.firstEnd) * UInt64(weight) / 10_000
                }
                return backing < view.ballot.received
            }
        }
        let own = ballots.filter {
            $0.ballot.own > locked(by: $0.voter, until: vote.firstEnd) + Self.tolerance
        }
        // The vote delegations of one moment must back all ballots, so that no stake backs two.
        let isBacked = unbacked(byDelegationsAt: vote.openedHeight.lowered(by: 1)).isEmpty
        let delegated = isBacked ? [] : unbacked(byDelegationsAt: vote.snapshot)
        return own.map { Violation(property: .ownBallot, account: $0.voter) }
            + delegated.map { Violation(property: .delegatedBallot, account: $0.voter) }
    }

    /// Includes claimed rewards, which can vote and leave without unbonding (`AttackCosts.md`).
    private func locked(by account: Address, until end: Timestamp) -> UInt64 {
        chain.holdings(of: account).reduce(claimedRewards[account] ?? 0) { sum, view in
            var start = chain.head.timestamp
            if case .bucket(let id) = view.holding {
                start = epochEnds[id.exit.advanced(by: 1)] ?? start
            }
            return sum + (start.advanced(by: 21 * Milliseconds.day) >= end ? view.value.value : 0)
        }
    }
}

extension AuditedChain {
    func holdings(of account: Address) -> [HoldingView] {
        StakeQueries.holdings(of: account, limit: 100, at: point, over: state)
    }

    func counted(with validator: Address) -> UInt64 {
        CountedStake.counted(of: validator, in: State(over: state))
    }

    /// The counted stake of the genesis validators.
    var totalCounted: UInt64 {
        Community.operators.reduce(0) { $0 + counted(with: $1) }
    }
}
