import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import HomeDirectory
import KeyTool
import Ledger
import ListReader
import Terminal

/// Sends a list in batches. However often it is repeated with one memo, each row is paid once.
///
/// With `--as`, each batch is a motion, and counts as paid unless that ended without executing.
struct BulkSender {
    struct Row {
        let action: Action
        let funds: AssetBalance
        let label: String
    }

    let builder: TransactionBuilder
    let book: AssetBook
    /// With distinct payees.
    let rows: [Row]
    /// What the list reader skipped and ignored.
    let summary: [String]
    /// What the source of the funds can pay now.
    let available: (AssetID) async throws -> Amount
    /// For invitations: the file of their links, the keys that it already holds, and the keys
    /// that are accounted for without it.
    var links: (file: String, saved: Set<PublicKey>, known: Set<PublicKey>)?
    var aliases: ListAliases?

    private var options: WriteOptions { builder.options }

    /// - Parameter prepare: runs just before the first signed transaction leaves.
    func send(prepare: @escaping () throws -> Void = {}) async throws {
        guard options.wait == .final else { throw ValidationError("a list needs --wait final") }
        let sender = try builder.onlySender(orElse: "bulk.one_account")
        let memo = options.memo.isEmpty ? options.motionTitle ?? "" : options.memo
        // No memo makes it right to fund a link twice.
        var journal = BulkJournal(
            memo: links == nil ? memo : "", of: try builder.address(of: sender),
            builder.chain, home: options.client.home)
        let lock = FileLock.editing(journal.path)
        defer { lock.release() }
        try journal.load()
        try await journal.inherit(through: builder)
        let earlier = try await resume(&journal)
        let recipients = journal.batches.flatMap(\.actions).compactMap(\.listedRecipient)
        let paid = Set(recipients.map { builder.chain.text($0) })
        try aliases?.check { paid.contains($0) }
        let undecided = earlier.filter { $0.stage == .signed }.compactMap(\.attempts.last)
        let covered = Set(earlier.flatMap(\.actions).map(\.payee))
        let fresh = rows.map(\.action).filter { !covered.contains($0.payee) }
        let batches =
            undecided.map(\.listedActions) + fresh.batches(of: Limits.transactionActionsMax)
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
            try journal.update(transaction.listedActions) { $0.attempts.append(transaction) }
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
            Console.note("the list may not be fully paid; repeat this command to pay only the rest")
            throw error
        }
    }

    /// Shows every row, and tries every batch before the first is sent.
    private func review(_ batches: [[Action]], from sender: String) async throws {
        let unpaid = Set(batches.joined())
        let rows = rows.filter { unpaid.contains($0.action) }
        book.review(rows.map { ($0.label, $0.funds) }, summary: summary, options)
        for total in rows.map(\.funds).totals {
            let funds = try await available(total.asset)
            guard total.amount > funds else { continue }
            throw CommandError(
                "bank.insufficient_funds",
                "the list needs \(book.text(total.amount, of: total.asset)), but only "
                    + "\(book.text(funds, of: total.asset)) is available",
                hint: "nothing was sent; the funds must be available now, even if the payment waits"
            )
        }
        var (fees, balance) = (Amount.zero, Amount.zero)
        for batch in batches {
            let plan = try await builder.planner.plan(
                { _, _ in batch }, of: builder.account(of: sender), named: sender)
            fees = fees.advanced(by: plan.transaction.maxFee.value)
            balance = plan.balance
            if options.sends { try await builder.warn(about: [plan]) }
        }
        if batches.count > 1, let acting = builder.planner.acting {
            let spendable = balance.lowered(by: options.feePayer == nil ? fees.value : 0)
            try await checkMotions(batches, of: acting, spendable: spendable)
        } else if batches.count > 1, options.feePayer == nil {
            try await checkBalance(for: rows, fees)
        }
        if batches.count > 1 { options.note("transactions to sign: \(batches.count)") }
        options.note("maximum fees: \(builder.chain.text(fees)) at the current gas price")
        let question = options.committee.map { "Submit this list to \($0), with your approval?" }
        if options.sends, !options.yes { try builder.chain.confirm(question ?? "Pay this list?") }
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

    /// Each dry run sees one motion, so none notices that the member cannot open them all.
    private func checkMotions(_ batches: [[Action]], of acting: ActingCommittee, spendable: Amount)
        async throws
    {
        // Each motion then ends before the next one opens.
        guard acting.committee.threshold > 1 || acting.delay > 0 else { return }
        let chain = builder.chain
        let open = try await builder.client.motions(of: acting.committee)
        let free =
            Committee.motionsPerMemberMax
            - open.count { $0.author.text == chain.text(acting.member) }
        guard batches.count <= free else {
            throw CommandError(
                "motion.too_many",
                "the list needs \(batches.count) motions, but you can open only \(free) more",
                hint: "split the list, or wait until your open motions end; nothing was sent")
        }
        let deposits = try batches.reduce(Amount.zero) {
            $0.advanced(by: chain.parameters.deposit(for: try acting.content($1)).value)
        }
        guard deposits <= spendable else {
            throw CommandError(
                "bank.insufficient_funds",
                "the motions need deposits of \(chain.text(deposits)), but after fees you have "
                    + chain.text(spendable), hint: "nothing was sent")
        }
        options.note("the list needs \(batches.count) motions, which members approve separately")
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
