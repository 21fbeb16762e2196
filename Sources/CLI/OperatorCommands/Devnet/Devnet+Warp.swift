import API
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import Ledger
import Node
import Terminal

extension Devnet {
    /// An epoch counts for at most six hours of rewards and stake warm-up. The rest of the six
    /// hours is left for the real time that the epoch takes.
    private static let warpStep = 6 * Milliseconds.hour - 5 * Milliseconds.minute

    /// Advances all clocks. Under mainnet rules it does so in steps and completes an epoch after
    /// each, as a quiet mainnet would.
    func warp(by milliseconds: UInt64) async throws {
        guard try genesis().parameters.isRehearsal else {
            return try await advanceClocks(milliseconds)
        }
        let quorum = try await DevnetWatch(self).outlook.quorum
        guard !quorum.isEmpty else {
            throw CommandError(
                "devnet.no_quorum", "cannot warp under mainnet rules while the chain is stalled",
                hint: processes().isEmpty ? startHint : "start or reconnect the validators first",
                exit: .refused)
        }
        // A restart from a snapshot replaces only the validators' genesis.
        let genesis = try GenesisFile.read(nodes[quorum[0] - 1].home.genesis)
        let clients = try quorum.map { try Client(base: nodes[$0 - 1].api) }
        // Dates that clients have shown assume that the current epoch ends about now.
        let start = try await completeEpoch(of: genesis, through: clients)
        try await reach(start, on: quorum, within: DevnetWatch.healing)
        let reportInterval = 10 * Milliseconds.day
        var done: UInt64 = 0
        while done < milliseconds {
            let step = min(Self.warpStep, milliseconds - done)
            try await advanceClocks(step)
            let height = try await completeEpoch(of: genesis, through: clients)
            try await reach(height, on: quorum, within: DevnetWatch.healing)
            done += step
            if done % reportInterval < step, done < milliseconds {
                Console.note("advanced \(done / Milliseconds.day) days")
            }
        }
    }

    private func advanceClocks(_ milliseconds: UInt64) async throws {
        try await tell { $0.clockOffsetMilliseconds += Int64(clamping: milliseconds) }
    }

    private func completeEpoch(of genesis: Genesis, through clients: [Client]) async throws
        -> Height
    {
        let epoch = try await clients[0].unverified(Routes.status).marked.epoch
        let last = try await clients[0].get(Routes.epoch, epoch).lastHeight
        return try await makeBlocks(through: last, of: genesis, clients)
    }

    /// Idle blocks are slow, so the faucet sends empty reward claims, which no pause can block.
    /// The validators take turns to confirm them, so that none falls behind and is jailed.
    func makeBlocks(through lastHeight: Height, of genesis: Genesis, _ clients: [Client])
        async throws -> Height
    {
        let key = SigningKey(seed: DevnetFounder.faucetSeed)
        let (faucet, genesisHash) = (Address(key.publicKey), genesis.hash)
        let first = clients[0]
        var sequence = try await first.get(Routes.account, faucet.text(prefix: genesis.prefix))
            .pendingSequence.value
        let gasLimit: UInt64 = 1_000_000
        let floor = try await ChainInfo(first).parameters.priceFloor
        var height = Height.genesis
        while height < lastHeight {
            let transaction = Transaction(
                chainID: genesis.chainID, sender: faucet, sequence: sequence,
                validUntil: lastHeight.advanced(by: 1_000),
                maxFee: Fees.minimumFee(gasLimit: gasLimit, floor: floor) ?? .zero,
                gasLimit: gasLimit, actions: [.staking(.claim)])
            let signature = TransactionSignature(
                key: key.publicKey,
                signature: key.sign(transaction.signBytes(genesisHash: genesisHash)))
            let result = try await clients[Int(sequence % UInt64(clients.count))].submit(
                SignedTransaction(transaction: transaction, signatures: [signature]),
                waitingFor: 25_000)
            guard let included = result?.value.height else {
                throw CommandError(
                    "devnet.no_block", "the chain stalled before the warp was complete",
                    hint: "check the validators: " + Shell.command(["devnet", "ps"]),
                    exit: .timedOut)
            }
            (height, sequence) = (included, sequence + 1)
        }
        return height
    }
}
