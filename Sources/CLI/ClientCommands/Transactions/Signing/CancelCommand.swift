import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

extension TransactionCommand {
    package struct Cancel: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Invalidate a saved or unconfirmed transaction, and its copies.",
            discussion: """
                Uses up the transaction's sequence with a transfer from the account to itself. \
                This needs the account's usual signatures; collect them with --save. Anybody can \
                still submit the transaction until the cancellation is final.

                Example:
                  althing tx cancel payment.json
                """)

        /// A mempool holds no transaction that is this many sequences ahead.
        private static let gapMax: UInt64 = 64

        @Argument(help: "A file from --save or --write-to, or a transaction's hash.")
        var file: String
        @OptionGroup var options: WriteOptions

        private var journal: TransactionJournal { TransactionJournal(home: options.client.home) }

        package init() {}

        package func run() async throws {
            try options.refuseCommittee()
            let (client, chain) = try await options.client.connect()
            var target = try await target(client, chain)
            guard
                try options.sender.map({ try chain.address($0, home: options.client.home) })
                    ?? target.sender == target.sender
            else { throw ValidationError("only its sender can cancel it; leave out --from") }
            options.sender = options.sender ?? chain.text(target.sender)
            let builder = try await TransactionBuilder(options, isUrgent: true)
            let lanes = try await client.list(
                Routes.lanes, chain.text(target.sender), limit: Limits.allLanesMax)
            // A used sequence becomes free again if its lane expires before the file does.
            if let lane = lanes.first(where: { $0.lane == target.lane }),
                lane.validUntil < target.validUntil
            {
                target.sequence = max(target.sequence, lane.sequence.value)
            }
            try await client.checkIsUsable(
                target, dryRun: try await client.simulate(target).unmarked(.ledgerChecksIt).code)
            if let error = await client.orderError(for: target) { throw error }
            builder.planner.cancelled = target
            if !TransactionCommand.isFile(file) { try await fillGap(before: target, builder) }
            try await builder.send(
                [.cancellation(by: target.sender)],
                summary: "cancel \(printable(file)) with a transfer to the account itself")
        }

        private func target(_ client: Client, _ chain: ChainInfo) async throws -> Transaction {
            guard !TransactionCommand.isFile(file) else {
                return try await TransactionCommand.saved(in: file, client, chain).transaction
            }
            let hash = try TransactionCommand.digest(file)
            guard let signed = try await journal.signed(hash, on: client) else {
                throw CommandError(
                    "tx.not_found", "this home directory has no unconfirmed transaction \(hash)",
                    hint: "it has ended, or was signed elsewhere; check it with "
                        + NextCommand.text(["tx", "status", hash.hex]), exit: .notFound)
            }
            return signed.transaction
        }

        /// The transactions before the target may have been lost. The cancellation goes to the node
        /// first, because using up their sequences also unlocks the target.
        private func fillGap(before target: Transaction, _ builder: TransactionBuilder) async throws
        {
            guard target.lane == 0 else { return }
            let filler = try await TransactionBuilder(options)
            let next = try await filler.planner.queue(of: target.sender, lane: 0, proven: nil).next
            let height = try await filler.client.reachedHeight()
            let kept = ((try? journal.entries(of: target.sender, on: builder.chain)) ?? [])
                .map(\.signed)
            func command(_ verb: String, _ transaction: Transaction) -> String {
                let hash = kept.first { $0.transaction == transaction }?.id.hex
                return NextCommand.text(["tx", verb, hash ?? "HASH"])
            }
            let others = kept.map(\.transaction)
                .filter { $0.lane == 0 && $0.sequence >= next && $0.sequence != target.sequence }
                .filter { $0.actions != [.cancellation(by: target.sender)] }
                .filter { $0.validUntil >= height }
            guard next < target.sequence else {
                // They may be honest payments that wait behind the target, so this only warns.
                guard let following = others.first(where: { $0.sequence == next + 1 }) else {
                    return
                }
                return builder.warn([
                    "this lets the unconfirmed transaction with sequence \(following.sequence) "
                        + "execute; check it before you pay again: \(command("status", following))"
                ])
            }
            guard target.sequence - next < Self.gapMax, others.isEmpty, options.file == nil else {
                let end = (others + [target]).map(\.validUntil).max() ?? target.validUntil
                let first = others.first { $0.sequence == next }.map {
                    ". Or risk that a node submits this one in between, and first run: "
                        + command("cancel", $0)
                }
                throw CommandError(
                    "tx.queued",
                    options.file == nil
                        ? "using up the sequences from \(next) could execute an unconfirmed "
                            + "transaction"
                        : "one saved file cannot use up the sequences from \(next)",
                    hint: "send nothing from this account until block \(end), when it has expired"
                        + (first ?? ""),
                    exit: .refused)
            }
            builder.warn([
                "this also uses up the sequences from \(next), so a node that kept the signature "
                    + "could execute it first. It is safer to send nothing from this account until "
                    + "block \(target.validUntil)"
            ])
            filler.isReviewed = true
            builder.didSubmit = {
                for sequence in next..<target.sequence {
                    var slot = target
                    slot.sequence = sequence
                    filler.planner.cancelled = slot
                    try await filler.send(
                        [.cancellation(by: target.sender)], summary: "use up sequence \(sequence)")
                }
            }
        }
    }
}
