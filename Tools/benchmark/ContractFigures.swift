import Chain
import ContractKit
import Cryptography
import Foundation
import Ledger

/// What contracts cost one core, and whether gas follows time. Each figure is that of a whole
/// block over a state in memory, with its tree and without signatures.
struct ContractFigures {
    private var chain: LedgerChain
    private let repetitions: Int

    static func measure(isQuick: Bool, into report: inout Report) {
        let repetitions = isQuick ? 3 : 9
        var figures = ContractFigures(chain: LedgerChain(accounts: 500), repetitions: repetitions)
        figures.measureCalls(into: &report)
        // A block of the default size has no room for a swap of each account.
        let roomy = LedgerChain(accounts: 500, [("block.gasLimit", 200_000_000)])
        var swaps = ContractFigures(chain: roomy, repetitions: repetitions)
        swaps.measureSwaps(into: &report)
        figures.measureGas(into: &report)
    }

    private mutating func measureCalls(into report: inout Report) {
        let additions = deploy(GasProgram.additions.image)
        let count = 1_500 * Int64(GasProgram.additions.round.count)
        report.add(
            "a simple instruction",
            thousandths: run(additions, rounds: 1_500).time * 1_000 / count,
            digits: 1, "ns")
        let calls = Array(repeating: call(deploy(GasProgram.empty.image), "x"), count: 50)
        let block = (0..<20).map { chain.transaction(calls, from: $0, gas: 1_000_000) }
        report.add(
            "an empty call", thousandths: cost(of: block).time / 1_000, digits: 1, "µs",
            "one of 50 actions of a transaction")
    }

    private mutating func measureSwaps(into report: inout Report) {
        let (gold, reserve) = (AssetID(1), Amount(1_000_000_000))
        let asset = Asset(symbol: "gold", decimals: 6)
        let create = TokenAction.create(name: "Gold", asset, minter: nil, supply: reserve)
        chain.append([chain.transaction([.token(create)], from: 0)])
        let zero = [UInt8](repeating: 0, count: 8)
        let pool = deploy(StandardContract.pool.image, arguments: zero + [1] + zero.dropFirst())
        let both = [AssetBalance(amount: reserve), AssetBalance(asset: gold, amount: reserve)]
        chain.append([
            chain.transaction([call(pool, "add", zero, paying: both)], from: 0, gas: 1_000_000)
        ])
        let swap = call(pool, "swap", zero, paying: [AssetBalance(amount: Amount(12_345))])
        let senders = 0..<chain.accounts.count
        // The first swap of an account also begins its balance.
        chain.append(senders.map { chain.transaction([swap], from: $0) })
        let (time, gas) = cost(of: senders.map { chain.transaction([swap], from: $0) })
        report.add(
            "a swap", thousandths: time / Int64(senders.count), digits: 1, "µs",
            "a whole transaction of \(gas / Int64(senders.count)) gas")
    }

    private mutating func measureGas(into report: inout Report) {
        var rates: [Int64] = []
        for program in GasProgram.all(deploy: { deploy($0) }) {
            let contract = deploy(program.image)
            var rounds: UInt64 = 4
            while 2 * rounds <= program.roundsMax,
                run(contract, rounds: rounds, times: 1).gas < 8_000_000
            {
                rounds *= 2
            }
            let (time, gas) = run(contract, rounds: rounds)
            rates.append(time * 1_000 / gas)
            report.add("gas: \(program.name)", thousandths: time * 1_000 / gas, digits: 2, "ns/gas")
        }
        rates.sort()
        report.add(
            "the slowest gas", thousandths: rates[rates.count - 1] * 1_000 / rates[rates.count / 2],
            digits: 1, "× the median", "of \(rates.count) programs")
    }

    private mutating func deploy(_ image: [UInt8], arguments: [UInt8] = []) -> Address {
        let terms = CallTerms(arguments: arguments, depositMax: Accounts.fortune)
        let create = ContractAction.create(code: Digest(.code, image), keeper: nil, terms)
        let signed = chain.transaction(
            [.contract(.store(image: image)), .contract(create)], from: 0, gas: 10_000_000)
        chain.append([signed])
        return Address(
            creator: signed.transaction.sender, lane: 0, sequence: signed.transaction.sequence,
            actionIndex: 1)
    }

    private func call(
        _ contract: Address, _ method: String, _ arguments: [UInt8] = [],
        paying payments: [AssetBalance] = []
    ) -> Action {
        let terms = CallTerms(
            arguments: arguments, payments: payments, depositMax: Accounts.fortune)
        return .contract(.call(contract, code: nil, method: method, terms))
    }

    /// Calls a `GasProgram` with the longest input, and with tokens that it may pay out.
    private func run(_ contract: Address, rounds: UInt64, times: Int? = nil) -> (
        time: Int64, gas: Int64
    ) {
        var arguments = GasProgram.arguments(rounds: rounds)
        arguments += repeatElement(0, count: Limits.Contract.inputBytesMax - 2 - arguments.count)
        let action = call(
            contract, "x", arguments, paying: [AssetBalance(amount: GasProgram.purse)])
        return cost(of: [chain.transaction([action], from: 0, gas: 30_000_000)], times: times)
    }

    private func cost(of block: [SignedTransaction], times: Int? = nil) -> (time: Int64, gas: Int64)
    {
        chain.cost(of: block, times: times ?? repetitions)
    }
}
