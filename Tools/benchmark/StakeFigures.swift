import Chain
import Cryptography
import Ledger
import StateTree

/// The end of an epoch: downtime, rewards, inflation and the election of a hundred validators,
/// with few and with many delegations. Nothing in it goes over delegations, so that it reads and
/// writes the same number of records.
///
/// All chains have the same accounts and the same supply, so that rewards are of one size, and are
/// measured once they have forgotten the past of the blocks that delegated: a write of a pool
/// removes a few entries of the pool's past, whatever made them.
enum StakeFigures {
    private static let validators = 100

    static func measure(isQuick: Bool, into report: inout Report) {
        let most = isQuick ? 100_000 : 1_000_000
        let accounts = Accounts(count: StakeChain.accounts(for: most))
        for count in [10, 1_000, most] {
            var chain = StakeChain(validators: validators, accounts: accounts, delegations: count)
            chain.delegate()
            chain.settle()
            let ends = chain.times(ofEpochs: 11)
            let middle = ends.atEnd[ends.atEnd.count / 2]
            let longest = ends.atEnd[ends.atEnd.count - 1]
            report.add(
                "epoch's end, \(count) delegations",
                thousandths: middle.time / 1_000, digits: 2, "ms",
                "one core, \(validators) validators, \(middle.records) records written, tree "
                    + "included; at most \(milliseconds(longest.time)); another empty block "
                    + milliseconds(ends.between))
        }
    }
}

/// A chain in memory whose accounts delegate to all validators in turn.
private struct StakeChain {
    /// One account has stake in so many records at most.
    private static let perAccount = 16
    private static let epochLength: UInt64 = 128
    private static let gasLimit: UInt64 = 1_600_000
    private static let perBlock = 36
    private static let blockMilliseconds: UInt64 = 100

    private let delegations: Int
    private var chain: LedgerChain

    /// How many accounts so many delegations need.
    static func accounts(for delegations: Int) -> Int {
        (delegations + perAccount - 1) / perAccount
    }

    init(validators: Int, accounts: Accounts, delegations: Int) {
        self.delegations = delegations
        var genesis = Members(ports: Array(1_000..<1_000 + validators), bondStep: 1).genesis(
            accounts: accounts,
            [
                ("consensus.epochLength", Self.epochLength),
                ("staking.maxValidators", UInt64(validators)),
            ])
        genesis.time = Timestamp(1_000_000_000_000)
        chain = LedgerChain(genesis, accounts: accounts, election: .byStake)
    }

    /// Brings all delegations onto the chain.
    mutating func delegate() {
        let validators = chain.genesis.validators.map(\.operatorAddress)
        var waiting: [SignedTransaction] = []
        for account in 0..<Self.accounts(for: delegations) {
            let first = account * Self.perAccount
            let last = min(first + Self.perAccount, delegations)
            let actions = (first..<last).map { number in
                Action.staking(
                    .delegate(
                        validator: validators[number % validators.count],
                        amount: Amount(1_000_000 + UInt64(number % 1_000))))
            }
            waiting.append(chain.transaction(actions, from: account, gas: Self.gasLimit))
            if waiting.count == Self.perBlock {
                chain.append(waiting, after: Self.blockMilliseconds)
                waiting = []
            }
        }
        chain.append(waiting, after: Self.blockMilliseconds)
    }

    /// Goes on until no pool has a past left that nobody can ask for: that of up to two epochs of
    /// full blocks, of which the end of each epoch removes three entries more than it adds.
    mutating func settle() {
        for _ in 0..<2 * Self.epochLength / 3 + 10 {
            _ = appendEpoch()
        }
    }

    /// How long the last blocks of epochs take, ascending, and another empty block in the middle of
    /// all, in nanoseconds.
    mutating func times(
        ofEpochs count: Int
    ) -> (atEnd: [(time: Int64, records: Int)], between: Int64) {
        var atEnd: [(time: Int64, records: Int)] = []
        var between: [Int64] = []
        for _ in 0..<count {
            let epoch = appendEpoch()
            atEnd.append(epoch.atEnd)
            between += epoch.between
        }
        return (atEnd.sorted { $0.time < $1.time }, between.sorted()[between.count / 2])
    }

    /// Appends empty blocks up to an epoch's end.
    private mutating func appendEpoch() -> (atEnd: (time: Int64, records: Int), between: [Int64]) {
        let last = Queries.currentEpoch(over: chain.state).record.last.value
        var between: [Int64] = []
        while chain.height + 1 < last {
            between.append(chain.append(after: Self.blockMilliseconds).time)
        }
        return (chain.append(after: Self.blockMilliseconds), between)
    }
}
