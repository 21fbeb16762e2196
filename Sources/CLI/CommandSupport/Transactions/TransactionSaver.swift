import Chain
import Codec
import Cryptography
import Terminal

/// Writes reviewed transactions to a file instead of sending them.
struct TransactionSaver {
    let builder: TransactionBuilder
    private var options: WriteOptions { builder.options }
    private var chain: ChainInfo { builder.chain }

    /// Signs all and writes each on a line of its own, as `tx submit` reads them.
    func write(_ plans: [TransactionPlan], to file: String) async throws {
        var lines: [String] = []
        var signers: [AccountKey] = []
        for plan in plans {
            try builder.checkLimit(of: plan.transaction)
            let shared = try await OpenKeys(for: plan, builder).sign(plan.transaction)
            try builder.willRelease(plan.transaction)
            guard options.save == nil, let signed = shared.signed(plan.parties) else {
                return try share(shared, of: plan, in: file)
            }
            lines.append(signed.encoded().hex)
            signers += signed.signatures.map(\.key)
        }
        try SharedTransaction.checkLoss(in: file, keeping: signers)
        try TransactionBuilder.write(lines, to: file)
        guard file != "-" else { return }
        options.note("to submit it: " + NextCommand.text(["tx", "submit", file]))
    }

    func reserveLane(of plan: TransactionPlan, for file: String) {
        guard let (others, warnings) = plan.reservation else { return }
        let saved = plan.transaction
        let slot = SavedLanes.Slot(
            lane: saved.lane, sequence: saved.sequence, validUntil: saved.validUntil,
            expiresAt: saved.expiresAt,
            file: SavedLanes.absolutePath(file))
        SavedLanes(of: saved.sender, chain, home: options.client.home).record(others + [slot])
        for warning in warnings {
            Console.note("warning: the account has no free lane: \(warning)")
        }
    }

    /// Writes a transaction that others can read and sign.
    private func share(_ shared: SharedTransaction, of plan: TransactionPlan, in file: String)
        throws
    {
        guard builder.senders.count == 1 else {
            throw CommandError(
                "tx.signatures_missing", "a transaction file holds only one transaction",
                hint: "create a separate file for \(plan.sender)", exit: .refused)
        }
        try SharedTransaction.checkLoss(
            in: file, keeping: shared.keys, sparesOthers: options.save != nil)
        try TransactionBuilder.write([shared.text], to: file)
        options.note(
            shared.transaction.createdAccounts.map { Line.field("account", chain.text($0)) }
                + shared.keys.map { Line.field("signed by", builder.names.short($0)) })
        if shared.transaction.lane == 0 {
            options.note(
                "any other lane 0 transaction from this account invalidates the file; a shorter "
                    + "--valid gives it its own lane")
        }
        guard shared.signed(plan.parties) == nil else {
            return options.note("to submit it: " + NextCommand.text(["tx", "submit", file]))
        }
        options.note(
            "more signatures are needed \(builder.missing(shared, plan))",
            "each signer can use the web app, or run: "
                + NextCommand.text(["tx", "sign", file, "--key", "NAME"]))
    }
}
