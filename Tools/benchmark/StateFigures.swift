import Chain
import Cryptography
import Foundation
import Harness
import Ledger
import Storage

/// Transfers over a state on the disk, execution and commit: with few accounts, and with so many
/// that not all of the database's filters and indexes are at hand. They should cost about the same.
enum StateFigures {
    private static let perBlock = 500

    static func measure(isQuick: Bool, into report: inout Report) throws {
        for (accounts, delegations) in [(10_000, 0), (100_000, 90_000)] {
            let count = isQuick ? 4_000 : 20_000
            var chain = try StoredChain(accounts: accounts, delegations: delegations)
            // What a node has read since its start.
            _ = chain.transfer(count / 4, perBlock: perBlock)
            let time = chain.transfer(count, perBlock: perBlock)
            let stake = delegations == 0 ? "" : ", \(delegations) delegations"
            report.add(
                "transfer, \(accounts) accounts", thousandths: time / Int64(count), digits: 1, "µs",
                "one core, a state on the disk\(stake), blocks of \(perBlock), commit included")
        }
    }
}

/// A chain whose state is in a database of its own, as a node has it; nobody signs.
private struct StoredChain {
    private let genesis: Genesis
    private let states: StateStore
    private var transfers: Transfers
    private var height: UInt64 = 0

    init(accounts count: Int, delegations: Int) throws {
        let accounts = Accounts(count: count)
        var genesis = Members(ports: [1, 2, 3, 4]).genesis(accounts: accounts)
        let validators = genesis.validators.map(\.operatorAddress)
        genesis.delegations = accounts.addresses.prefix(delegations).enumerated().map {
            GenesisDelegation(
                delegator: $1, validator: validators[$0 % validators.count],
                amount: Amount(1_000_000))
        }
        let folder = FileManager.default.temporaryDirectory
            .appendingPathComponent("althing-benchmark-\(UUID().uuidString)").path
        Cleanup.shared.add(folder: folder)
        do {
            let database = try Database(path: folder)
            StateStore(database: database, retention: 1_000)
                .commit(Ledger.genesis(genesis).changes, sync: true)
        }
        // Opening writes what only the log had into tables.
        states = StateStore(database: try Database(path: folder), retention: 1_000)
        transfers = Transfers(genesis: genesis, accounts: accounts)
        self.genesis = genesis
    }

    /// - Returns: nanoseconds for all of them.
    mutating func transfer(_ count: Int, perBlock: Int) -> Int64 {
        var spent: Int64 = 0
        for _ in 0..<count / perBlock {
            height += 1
            precondition(height < genesis.parameters.epochLength, "the first epoch goes on")
            let block = transfers.next(perBlock, isSigned: false).map { Verified.restored($0) }
            let context = BlockContext(
                height: Height(height), view: View(height), parentView: View(height - 1),
                headerTime: Timestamp(genesis.time.value + 100 * height),
                parentTimestamp: Timestamp(genesis.time.value + 100 * (height - 1)),
                proposer: 0, gasLimit: genesis.parameters.blockGasLimit)
            let watch = Stopwatch()
            guard let snapshot = states.snapshot() else {
                preconditionFailure("the genesis was committed")
            }
            do {
                let execution = try Ledger.execute(block, context: context, over: snapshot)
                states.commit(execution.changes, sync: false)
                spent += watch.nanoseconds
                precondition(
                    execution.receipts.allSatisfy { $0.status == .ok }, "the transfers are valid")
            } catch {
                preconditionFailure("the block is valid: \(error)")
            }
        }
        return spent
    }
}
