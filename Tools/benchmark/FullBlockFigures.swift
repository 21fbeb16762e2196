import Chain
import Codec
import Cryptography
import Foundation
import Terminal

/// Whether four validators keep their pace while a stranger fills every block with the gas of one
/// `GasProgram`. Their disks take part, which `ContractFigures` leaves out.
struct FullBlockFigures {
    /// The default of a chain, in milliseconds.
    private static let blockInterval: UInt64 = 500
    /// Six transactions fill a block.
    private static let share: UInt64 = 6

    private let cluster: Cluster
    private let genesisHash: Digest
    private let blockCount: UInt64
    /// Each transaction has a sender of its own, so that none waits for another.
    private var nextSender = 0

    static func measure(
        program: Program, idleAccounts: Int, isQuick: Bool, into report: inout Report
    ) async throws {
        let cluster = try Cluster(
            program: program, blockInterval: blockInterval, idleInterval: blockInterval,
            accounts: Accounts(count: 5_000))
        if idleAccounts > 0 { try cluster.writeState(accounts: idleAccounts, haveSigned: true) }
        var figures = FullBlockFigures(
            cluster: cluster, genesisHash: cluster.genesis.hash, blockCount: isQuick ? 3 : 10)
        try cluster.startAll()
        try await cluster.wait(for: 1)
        var slowest = (name: "", time: Int64(0))
        var deployments: [SignedTransaction] = []
        let programs = GasProgram.all { figures.deploy($0, by: &deployments) }
        let contracts = programs.map { figures.deploy($0.image, by: &deployments) }
        _ = try await figures.send(deployments)
        for (program, contract) in zip(programs, contracts) {
            let time = try await figures.interval(of: program, at: contract)
            report.add("full blocks: \(program.name)", time, "ms")
            if time > slowest.time { slowest = (program.name, time) }
        }
        report.add(
            "the slowest full blocks", slowest.time, "ms",
            "\(slowest.name); from block to block, at an interval of \(blockInterval) ms")
        await cluster.remove()
    }

    private mutating func deploy(_ image: [UInt8], by all: inout [SignedTransaction]) -> Address {
        let terms = CallTerms(depositMax: Accounts.fortune)
        let create = ContractAction.create(code: Digest(.code, image), keeper: nil, terms)
        let signed = sign([.contract(.store(image: image)), .contract(create)], gas: 10_000_000)
        all.append(signed)
        return Address(creator: signed.transaction.sender, lane: 0, sequence: 0, actionIndex: 1)
    }

    /// The mean milliseconds from one block to the next, while they are as full as they can be.
    private mutating func interval(of program: GasProgram, at contract: Address) async throws
        -> Int64
    {
        let blockGas = cluster.genesis.parameters.blockGasLimit
        var (rounds, gas) = (UInt64(1), UInt64(0))
        // A call has costs besides its rounds, so the estimate comes closer from below.
        for _ in 0..<5 {
            if gas > 0 { rounds = min(rounds * blockGas / Self.share / gas, program.roundsMax) }
            gas = try await cluster.gasUsed(by: call(contract, rounds: rounds, gas: blockGas))
        }
        // One more block takes the calls that are sent while the first is made.
        let calls = (0..<(blockCount + 1) * (blockGas / gas)).map { _ in
            call(contract, rounds: rounds, gas: gas)
        }
        let heights = try await send(calls)
        // The time of a block is that of its proposal, so the next one tells how long it took.
        try await cluster.wait(for: heights.upperBound + 1)
        let span = try await time(of: heights.upperBound + 1) - time(of: heights.lowerBound)
        return Int64(span) / Int64(heights.count)
    }

    private mutating func call(_ contract: Address, rounds: UInt64, gas: UInt64)
        -> SignedTransaction
    {
        let terms = CallTerms(
            arguments: GasProgram.arguments(rounds: rounds, salt: UInt64(nextSender)),
            payments: [AssetBalance(amount: GasProgram.purse)], depositMax: Accounts.fortune)
        return sign([.contract(.call(contract, code: nil, method: "x", terms))], gas: gas)
    }

    private mutating func sign(_ actions: [Action], gas: UInt64) -> SignedTransaction {
        defer { nextSender += 1 }
        let transaction = Transaction(
            chainID: cluster.genesis.chainID, sender: cluster.accounts.addresses[nextSender],
            sequence: 0, validUntil: Height(.max), maxFee: Amount(gas / 1_000 + 1), gasLimit: gas,
            actions: actions)
        return cluster.accounts.sign(transaction, by: nextSender, genesisHash: genesisHash)
    }

    // MARK: Questions

    /// Sends all at once, and waits until each has succeeded.
    ///
    /// - Returns: the heights of their blocks.
    private func send(_ transactions: [SignedTransaction]) async throws -> ClosedRange<UInt64> {
        let (client, address) = (cluster.client, cluster.addresses[0])
        _ = try await client.post(address, "/v1/txs/batch", Batch(transactions, senders: []).bytes)
        var heights: [UInt64] = []
        for transaction in transactions {
            let answer = try await client.post(address, "/v1/txs?wait=final", transaction.encoded())
            guard answer.json?["status"]?.text == "ok", let height = answer.json?["height"]?.integer
            else { throw Self.refusal(answer) }
            heights.append(height)
        }
        return (heights.min() ?? 0)...(heights.max() ?? 0)
    }

    private func time(of height: UInt64) async throws -> UInt64 {
        try await cluster.client.json(cluster.addresses[0], "/v1/blocks/\(height)")["timeMs"]?
            .integer ?? 0
    }

    fileprivate static func refusal(_ answer: HTTPClient.Answer) -> CommandError {
        let text = String(decoding: answer.body.prefix(1_000), as: UTF8.self)
        return CommandError(
            "benchmark.refused", "the node responded with \(answer.status): \(text)")
    }
}

extension Cluster {
    func gasUsed(by transaction: SignedTransaction) async throws -> UInt64 {
        let answer = try await client.post(addresses[0], "/v1/txs/simulate", transaction.encoded())
        guard answer.json?["code"]?.text == "ok", let gas = answer.json?["gasUsed"]?.integer else {
            throw FullBlockFigures.refusal(answer)
        }
        return gas
    }
}
