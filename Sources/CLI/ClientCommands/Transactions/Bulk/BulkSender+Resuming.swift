import API
import AlthingClient
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import Terminal

/// What the journal says about a list that was started before.
extension BulkSender {
    private var settled: String { builder.options.committee == nil ? "paid" : "paid or queued" }

    /// The batches of this list that were paid or may still execute.
    func resume(_ journal: inout BulkJournal) async throws -> [BulkJournal.Batch] {
        try checkLinks(against: overlap(in: journal).flatMap { journal.batches[$0].actions })
        for index in overlap(in: journal).reversed() where journal.batches[index].stage == .signed {
            if let stage = try await builder.stage(of: journal.batches[index]) {
                journal.batches[index].stage = stage
            } else {
                journal.batches.remove(at: index)
            }
        }
        var unknown = try await reconcileMotions(in: &journal)
        let earlier = overlap(in: journal).map { journal.batches[$0] }
        unknown.formUnion(earlier.unconfirmedActions)
        let wanted = Set(rows.map(\.action))
        guard earlier.allSatisfy({ $0.stage != .signed || wanted.isSuperset(of: $0.actions) })
        else { throw CommandError.unfinishedList }
        let paid = earlier.filter { $0.stage != .signed }.flatMap(\.actions)
        let payees = Set(paid.map(\.payee))
        let repeated = rows.filter { payees.contains($0.action.payee) }
        let amounts = Dictionary(
            journal.batches.filter { $0.stage != .signed }.flatMap(\.actions).map {
                ($0.payee, $0.paidAmount)
            }
        ) { $1 }
        let changed = repeated.filter {
            links != nil && amounts[$0.action.payee] != $0.funds.amount
        }
        guard changed.isEmpty else {
            throw refusal(
                "some invitations have already been \(settled) with other amounts", changed,
                amounts,
                hint: "restore these amounts in the list, and send any difference after they join")
        }
        let isFinished = earlier.contains { $0.stage == .finished }
        guard
            links != nil
                || wanted.isSuperset(of: paid) && (!isFinished || repeated.count == rows.count)
        else {
            throw refusal(
                "some rows have already been \(settled) as part of a different list", rows, amounts,
                hint: "remove these rows, and any total, to pay the rest. To correct an amount, "
                    + "send only the difference, with another --memo. Another --memo pays every "
                    + "row of its list, as in the next month's payroll")
        }
        let doubtful = rows.filter { unknown.contains($0.action) }
        if !doubtful.isEmpty {
            let problem: CommandError =
                earlier.contains(where: \.isInherited)
                ? .unknownAfterRestart(doubtful) : .unknownMotion(rows: doubtful.count)
            guard repeated.count < rows.count else { throw problem }
            Console.note("warning: \(problem.message), so they are skipped; \(problem.hint ?? "")")
        }
        guard repeated.count < rows.count else {
            throw refusal(
                "this list has already been \(settled) in full", [], amounts,
                hint: links == nil
                    ? "for a new payment to the same accounts, pass a different --memo"
                    : "everyone on it has a funded link")
        }
        let skipped = repeated.count - doubtful.count
        if skipped > 0 {
            Console.note("resuming: skipping \(skipped) rows that were already \(settled)")
        }
        return earlier
    }

    /// Forgets the batches whose motions can no longer execute, so that their rows are sent again.
    /// Names the open motions, which an interrupted run may never have reported.
    ///
    /// - Returns: the actions whose motions have an unknown outcome.
    private func reconcileMotions(in journal: inout BulkJournal) async throws -> Set<Action> {
        guard let member = builder.planner.acting?.member else { return [] }
        let (count, payees) = (journal.batches.count, Set(rows.map(\.action.payee)))
        var unknown: Set<Action> = []
        for index in journal.batches.indices.reversed() {
            let batch = journal.batches[index]
            guard batch.actions.contains(where: { payees.contains($0.payee) }) else { continue }
            // Only its own sender can replace a transaction.
            guard batch.stage != .signed || batch.attempts.last?.sender == member else {
                throw CommandError.unfinishedList
            }
            guard let motion = await builder.motion(of: batch) else {
                if batch.stage != .signed { unknown.formUnion(batch.actions) }
                continue
            }
            if motion.wasDiscarded { journal.discarded.append(journal.batches.remove(at: index)) }
            guard motion.status == .open else { continue }
            guard motion.isReady || motion.wait == nil || !motion.isApproved else {
                Console.note("motion \(motion.id) is \(motion.statusText), so its rows are queued")
                continue
            }
            let (verb, signer) =
                motion.isReady ? ("execute", try builder.options.from()) : ("approve", "MEMBER")
            Console.note(
                "motion \(motion.id) is still open, so its rows are not paid yet. To \(verb) it: "
                    + NextCommand.text(["committee", verb, "\(motion.id)"], from: [signer]))
        }
        guard journal.batches.count < count else { return unknown }
        for index in overlap(in: journal) where journal.batches[index].stage == .finished {
            journal.batches[index].stage = .paid
        }
        return unknown
    }

    /// The positions of the batches that concern this list.
    ///
    /// A batch matches by payee alone, because a corrected list has other amounts.
    func overlap(in journal: BulkJournal) -> [Int] {
        let payees = Set(rows.map(\.action.payee) + (links?.saved ?? []).map(Action.invitation))
        return journal.batches.indices.filter { index in
            journal.batches[index].actions.contains { payees.contains($0.payee) }
        }
    }

    /// Only the links file says who has a link, and only the journal which links are funded.
    private func checkLinks(against signed: [Action]) throws {
        guard let links, !links.saved.isEmpty else { return }
        guard !signed.isEmpty else {
            throw CommandError(
                "file.exists", "\(links.file) already exists, and was not funded from this home",
                hint: "continue from the home that created it. If `invite list --links FILE` "
                    + "names nobody on an archive node, no link was funded and you can delete the "
                    + "file", exit: .refused)
        }
        let saved = Set(links.saved.union(links.known).map(Action.invitation))
        guard signed.contains(where: { !saved.contains($0.payee) }),
            rows.contains(where: { !saved.contains($0.action.payee) })
        else { return }
        throw LinksFile.unusable(
            links.file, option: "--to", "rows with funded links have been removed from it")
    }

    private func refusal(
        _ message: String, _ rows: [Row], _ amounts: [Action: Amount], hint: String
    )
        -> CommandError
    {
        CommandError(
            "bulk.already_paid", "\(message); nothing was sent" + describe(rows, amounts),
            hint: hint,
            exit: .refused)
    }

    /// A line for each row whose payee has been paid.
    private func describe(_ rows: [Row], _ amounts: [Action: Amount]) -> String {
        rows.compactMap { row in
            amounts[row.action.payee].map { amount in
                let (asset, listed) = (row.funds.asset, row.funds.amount)
                return "\n  \(row.label), \(settled) \(book.text(amount, of: asset))"
                    + (amount == listed ? "" : ", but the list has \(book.text(listed, of: asset))")
            }
        }.joined()
    }
}

extension CommandError {
    fileprivate static func unknownMotion(rows: Int) -> CommandError {
        CommandError(
            "bulk.unknown",
            "the node cannot show whether an earlier motion paid \(rows) of the rows",
            hint: "check `committee queue --all`, or repeat this command with --no-verify and an "
                + "archive node that you trust. Another --memo would pay every row again",
            exit: .refused)
    }

    fileprivate static func unknownAfterRestart(_ rows: [BulkSender.Row]) -> CommandError {
        CommandError(
            "bulk.unknown",
            "\(rows.count) rows, from \(rows.first?.label ?? "") on, may have been paid before the "
                + "chain was restarted",
            hint: "check the statement with `account history ACCOUNT --csv -`, and a committee's "
                + "open motions with `committee queue`. Then pay any missing rows as a new list "
                + "with another --memo", exit: .refused)
    }

    fileprivate static let unfinishedList = CommandError(
        "bulk.unfinished",
        "some rows were signed as part of a different list, which can still execute",
        hint: "cancel its saved file with `althing tx cancel FILE`, finish that list, or wait "
            + "until it expires; nothing was sent", exit: .refused)
}

extension TransactionBuilder {
    /// Whether a batch's motion ended without executing. False if the node cannot tell any more,
    /// because paying twice is the greater harm.
    func wasDiscarded(_ batch: BulkJournal.Batch) async -> Bool {
        await motion(of: batch)?.wasDiscarded ?? false
    }

    /// Nil if no attempt opened a motion, or its outcome is unknown.
    fileprivate func motion(of batch: BulkJournal.Batch) async -> MotionJSON? {
        for attempt in batch.attempts where attempt.openedMotion != nil {
            let copy = SignedTransaction(transaction: attempt, signatures: [])
            guard let found = try? await client.status(of: copy).marked.value,
                found.status == .succeeded,
                let hash = found.hash,
                let id = try? await client.unverified(Routes.transaction, hash).unmarked(
                    .checkedLocally
                ).value.openedMotion,
                let motion = try? await client.get(Routes.motion, id).value,
                motion.contentHash == attempt.openedMotion?.hash, motion.unverified != true,
                motion.author.text == chain.text(attempt.sender)
            else { continue }
            if await client.requiresProof(on: chain) || motion.wasDiscarded && client.isChecked,
                (try? await provenMotion(of: attempt, hash)) != id
            {
                continue
            }
            return motion
        }
        return nil
    }

    /// A false number could make a paid list look discarded, or a discarded one look paid.
    private func provenMotion(of attempt: Transaction, _ hash: Digest) async throws -> MotionID? {
        guard let proven = try await client.verifiedReceipt(of: hash),
            proven.signed.transaction == attempt
        else { return nil }
        return try await client.result(proven, chain).openedMotion
    }

    /// Nil if none of its attempts can execute any more.
    func stage(of batch: BulkJournal.Batch) async throws -> BulkJournal.Batch.Stage? {
        var statuses: [TransactionStatusJSON] = []
        // Most pending transactions are final within seconds; the others get a new offer.
        for round in 0..<20 where round == 0 || statuses.contains(where: { $0.status == .pending })
        {
            if round > 0 { try await Task.sleep(for: .milliseconds(500)) }
            statuses = []
            for attempt in batch.attempts {
                let copy = SignedTransaction(transaction: attempt, signatures: [])
                statuses.append(try await client.status(of: copy).unmarked(.checkedLocally).value)
            }
        }
        for (attempt, status) in zip(batch.attempts, statuses) where status.status == .succeeded {
            // An unproven batch stays open, and its next attempt reuses the sequence.
            return try await client.hasSucceeded(attempt, status, chain) ? .paid : .signed
        }
        guard !statuses.contains(where: { $0.status == .unknown && !$0.unused }) else {
            throw CommandError(
                "bulk.unknown", "the node cannot tell whether earlier rows of this list were paid",
                hint: "repeat this command with an archive node as --node. Another --memo would "
                    + "pay every row again", exit: .refused)
        }
        guard !statuses.contains(where: { $0.mayRevive == true }) else {
            throw CommandError.unfinishedList
        }
        if statuses.contains(where: { $0.status == .pending || $0.unused }) { return .signed }
        for (attempt, status) in zip(batch.attempts, statuses) {
            guard try await client.isRuledOut(attempt, status, chain) else {
                throw CommandError(
                    "bulk.unknown",
                    "the node cannot prove that earlier rows of this list are unpaid",
                    hint: "repeat this command with --no-verify and a --node that you trust. "
                        + "Another --memo would pay every row again", exit: .refused)
            }
        }
        return nil
    }
}

extension [BulkJournal.Batch] {
    /// Those that only a batch from before a restart may have paid.
    fileprivate var unconfirmedActions: Set<Action> {
        Set(filter(\.isUnknown).flatMap(\.actions))
            .subtracting(filter { !$0.isUnknown }.flatMap(\.actions))
    }
}

extension MotionJSON {
    fileprivate var wasDiscarded: Bool {
        [.rejected, .withdrawn, .expired, .voided].contains(status.value)
    }
}

extension Action {
    /// The same for all payments of one asset from one source to one recipient.
    var payee: Action {
        if case .transfer(let recipient, let asset, _) = self {
            return .transfer(to: recipient, asset: asset, amount: .zero)
        }
        if case .community(.createInvitation(let key, _, _)) = self { return .invitation(key) }
        guard case .community(.payFromStream(let stream, let recipient, let funds, _)) = self
        else { return self }
        return .community(
            .payFromStream(
                stream, to: recipient, AssetBalance(asset: funds.asset, amount: .zero),
                paidBefore: nil))
    }

    var listedRecipient: Address? {
        if case .transfer(let recipient, _, _) = self { return recipient }
        guard case .community(.payFromStream(_, let recipient, _, _)) = self else { return nil }
        return recipient
    }

    fileprivate var paidAmount: Amount {
        if case .transfer(_, _, let amount) = self { return amount }
        if case .community(.createInvitation(_, let amount, _)) = self { return amount }
        guard case .community(.payFromStream(_, _, let funds, _)) = self else { return .zero }
        return funds.amount
    }

    static func invitation(_ key: PublicKey) -> Action {
        .community(.createInvitation(key: key, amount: .zero, lifetime: 0))
    }
}
