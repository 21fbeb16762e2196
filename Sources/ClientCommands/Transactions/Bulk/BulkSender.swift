import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal

/// Sends a list in batches. However often it is repeated with one memo, each row is paid once.
struct BulkSender {
    struct Row {
        let action: Action
        let funds: AssetBalance
        let label: String
    }

    let builder: TransactionBuilder
    let book: AssetBook
    /// With distinct actions.
    let rows: [Row]
    /// What the source of the funds can pay now.
    let available: (AssetID) async throws -> Amount
    /// For invitations: the file of their links, and whether an earlier run wrote it.
    var links: (file: String, existed: Bool)?

    private var options: WriteOptions { builder.options }

    /// - Parameter prepare: runs just before the first signed transaction leaves.
    func send(prepare: @escaping () throws -> Void = {}) async throws {
        guard options.wait == .final else { throw ValidationError("a list needs --wait final") }
        let sender = try builder.onlySender(orElse: "bulk.one_account")
        // No memo makes it right to fund a link twice.
        var journal = BulkJournal(
            memo: links == nil ? options.memo : "", of: try builder.address(of: sender),
            builder.chain, home: options.client.home)
        let lock = EditLock(journal.path)
        defer { lock?.release() }
        try journal.load()
        let earlier = try await resume(&journal)
        let undecided = earlier.filter { $0.stage == .signed }.compactMap(\.attempts.last)
        let covered = Set(earlier.flatMap(\.actions))
        let fresh = rows.map(\.action).filter { !covered.contains($0) }
        let batches = undecided.map(\.actions) + fresh.batches(of: Limits.transactionActionsMax)
        try await review(batches, from: sender)
        var signed: [Transaction] = []
        builder.willRelease = { [sends = options.sends] transaction in
            if signed.isEmpty { try prepare() }
            guard
                sends
                    || !signed.contains(where: {
                        ($0.lane, $0.sequence) == (transaction.lane, transaction.sequence)
                    })
            else {
                throw CommandError(
                    "bulk.no_lane", "the next file would conflict with one that was just saved",
                    hint: "submit that file, then repeat this command", exit: .refused)
            }
            signed.append(transaction)
            try journal.update(transaction.actions) { $0.attempts.append(transaction) }
        }
        let file = options.file
        for (index, batch) in batches.enumerated() {
            // Each file needs its own lane, which only --save provides.
            if batches.count > 1 { options.save = file.map { Self.numbered($0, index + 1) } }
            // Reusing the lane and sequence keeps the old and the new attempt from both executing.
            builder.planner.cancelled = undecided.dropFirst(index).first
            try await send(batch, summary: "transaction \(index + 1) of \(batches.count)")
            if options.sends { try journal.update(batch) { $0.stage = .paid } }
        }
        guard options.sends else { return }
        for index in overlap(in: journal) { journal.batches[index].stage = .finished }
        try journal.save()
    }

    private func send(_ batch: [Action], summary: String) async throws {
        do {
            try await builder.send(batch, summary: summary)
        } catch let error as CommandError where options.sends {
            Console.note("the list is not fully paid; repeat this command to pay only the rest")
            throw error
        }
    }

    /// Shows every row, and tries every batch before the first is sent.
    private func review(_ batches: [[Action]], from sender: String) async throws {
        let unpaid = Set(batches.joined())
        let rows = rows.filter { unpaid.contains($0.action) }
        options.note(book.listing(rows.map { ($0.label, $0.funds) }))
        for total in rows.map(\.funds).totals {
            let funds = try await available(total.asset)
            guard total.amount > funds else { continue }
            throw CommandError(
                "bank.insufficient_funds",
                "the list needs \(book.text(total.amount, of: total.asset)), but only "
                    + "\(book.text(funds, of: total.asset)) is available", hint: "nothing was sent")
        }
        var fees = Amount.zero
        for batch in batches {
            let plan = try await builder.planner.plan(
                { _, _ in batch }, of: builder.account(of: sender), named: sender)
            fees = fees.advanced(by: plan.transaction.maxFee.value)
            if options.sends { try await builder.warn(about: [plan]) }
        }
        if batches.count > 1, options.feePayer == nil { try await checkBalance(for: rows, fees) }
        options.note(["maximum fees: \(builder.chain.text(fees)) at the current gas price"])
        if options.sends, !options.yes { try builder.chain.confirm("Pay this list?") }
        builder.isReviewed = options.sends
    }

    /// Each dry run sees the full balance, so none notices that the last batch cannot pay its fee.
    private func checkBalance(for rows: [Row], _ fees: Amount) async throws {
        var needed = fees
        for row in rows where row.funds.asset == .native {
            if case .community(.payFromStream) = row.action { continue }
            needed = Amount(needed.value.advanced(clampingBy: row.funds.amount.value))
        }
        let balance = try await builder.balance(of: .native)
        guard needed > balance else { return }
        throw CommandError(
            "bank.insufficient_funds",
            "with fees, the sender needs \(builder.chain.text(needed)), but has only "
                + builder.chain.text(balance), hint: "nothing was sent")
    }

    /// The batches of this list that were paid or may still execute.
    private func resume(_ journal: inout BulkJournal) async throws -> [BulkJournal.Batch] {
        if let links, links.existed, overlap(in: journal).isEmpty {
            throw CommandError(
                "file.exists", "\(links.file) already exists, and was not funded from this home",
                hint: "choose another file with --to", exit: .refused)
        }
        for index in overlap(in: journal).reversed() where journal.batches[index].stage == .signed {
            if let stage = try await stage(of: journal.batches[index]) {
                journal.batches[index].stage = stage
            } else {
                journal.batches.remove(at: index)
            }
        }
        let earlier = overlap(in: journal).map { journal.batches[$0] }
        let (wanted, actions) = (Set(rows.map(\.action)), earlier.flatMap(\.actions))
        guard earlier.allSatisfy({ $0.stage != .signed || wanted.isSuperset(of: $0.actions) })
        else {
            throw CommandError(
                "bulk.unfinished",
                "some rows were signed as part of a different list, which can still execute",
                hint: "cancel its saved file with `althing tx cancel FILE`, finish that list, or "
                    + "wait until it expires; nothing was sent", exit: .refused)
        }
        let paid = earlier.filter { $0.stage != .signed }.flatMap(\.actions)
        guard wanted.isSuperset(of: actions), paid.count < rows.count,
            !earlier.contains(where: { $0.stage == .finished })
        else {
            throw CommandError(
                "bulk.already_paid",
                Set(paid) == wanted
                    ? "this list has already been paid in full; nothing was sent"
                    : "some rows have already been paid as part of a different list; "
                        + "nothing was sent",
                hint: links.map { "the links are in \($0.file); for new ones, choose another --to" }
                    ?? "to pay every row again, pass a different --memo, such as the month. "
                    + "Otherwise, use the original list, or one with only the new rows",
                exit: .refused)
        }
        if !paid.isEmpty {
            Console.note("resuming: skipping \(paid.count) rows that were already paid")
        }
        return earlier
    }

    /// The positions of the batches that share a row with this list.
    private func overlap(in journal: BulkJournal) -> [Int] {
        func identity(_ action: Action) -> Action {
            guard case .community(.createInvitation(let key, _, _)) = action else { return action }
            return .community(.createInvitation(key: key, amount: .zero, lifetime: 0))
        }
        let wanted = Set(rows.map { identity($0.action) })
        return journal.batches.indices.filter {
            journal.batches[$0].actions.contains { wanted.contains(identity($0)) }
        }
    }

    /// Nil if none of its attempts can execute any more.
    private func stage(of batch: BulkJournal.Batch) async throws -> BulkJournal.Batch.Stage? {
        var statuses: [TransactionStatusJSON] = []
        // Most pending transactions are final within seconds; the others get a new offer.
        for round in 0..<20 where round == 0 || statuses.contains(where: { $0.status == .pending })
        {
            if round > 0 { try await Task.sleep(for: .milliseconds(500)) }
            statuses = []
            for attempt in batch.attempts {
                let copy = SignedTransaction(transaction: attempt, signatures: [])
                statuses.append(try await builder.client.status(of: copy).value)
            }
        }
        if statuses.contains(where: { $0.status == .succeeded }) { return .paid }
        guard !statuses.contains(where: { $0.status == .unknown && !$0.unused }) else {
            throw CommandError(
                "bulk.unknown", "the node cannot tell whether earlier rows of this list were paid",
                hint: "repeat this command with an archive node as --node. For a new payment, "
                    + "pass a different --memo", exit: .refused)
        }
        return statuses.contains { $0.status == .pending || $0.unused } ? .signed : nil
    }

    /// `march.json` becomes `march-2.json`.
    private static func numbered(_ path: String, _ number: Int) -> String {
        guard path != "-" else { return path }
        let suffix = path.hasSuffix(".json") ? ".json" : ""
        return "\(path.dropLast(suffix.count))-\(number)\(suffix)"
    }
}

extension Array {
    func batches(of size: Int) -> [[Element]] {
        stride(from: 0, to: count, by: size).map { Array(self[$0...].prefix(size)) }
    }
}
