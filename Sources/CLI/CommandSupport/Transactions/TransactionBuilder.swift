import API
import Chain
import Codec
import Cryptography
import Foundation
import KeyTool
import Ledger
import Terminal
import Texts

/// The way of a write (<doc:Commands#Send-a-transaction>): build, dry run, show what and its
/// highest fee, sign, submit, print the hash first, wait for finality; the exit code is the result.
package final class TransactionBuilder {
    package let options: WriteOptions
    /// Whether `-q` keeps the hash from standard output, because the command prints another id.
    let hasOtherID: Bool
    package let client: Client
    package let chain: ChainInfo
    package let keystore: Keystore
    /// The accounts of `--from`, by name.
    private let signers: [String]
    package var planner: TransactionPlanner
    /// Keys that are already decrypted, so that several transactions ask for a password once.
    package var openKeys: [AccountKey: OpenKeys.Key] = [:]
    /// Whether the user has already seen the warnings and confirmed, as for a whole list.
    package var isReviewed = false
    /// Called with each signed transaction before it leaves this process.
    package var willRelease: (Transaction) throws -> Void = { _ in }
    private var shownWarnings: Set<String> = []
    /// The node's answer about its chain, and when it was asked.
    private let answer: (chain: ChainJSON, time: Timestamp)

    /// - Parameters:
    ///   - isUrgent: whether it takes the place of what is next in the pools.
    ///   - last: what the home knows, so that the chain need not be asked for.
    ///   - loadsCommittees: whether an argument may name an elected committee.
    package init(
        _ options: WriteOptions, hasOtherID: Bool = false, isUrgent: Bool = false,
        after last: LastTransaction? = nil, loadsCommittees: Bool = true
    ) async throws {
        self.options = options
        self.hasOtherID = hasOtherID
        // Who signs and how long to wait is settled before anything is asked.
        let from = try options.from()
        _ = try options.timeoutMilliseconds()
        client = try options.client.client()
        keystore = try Keystore.open(home: options.client.home)
        if let last {
            answer = (last.chain, last.askedMs)
        } else {
            answer = (try await client.get(Routes.chain).value, .now)
        }
        chain =
            try await loadsCommittees && last == nil
            ? ChainInfo(answer.chain, committeesFrom: client) : ChainInfo(answer.chain)
        let groups: KeyGroups =
            from.contains("@") ? try await KeyGroups(client, chain) : .unknown
        signers = try groups.names(in: from, in: keystore)
        planner = TransactionPlanner(
            options: options, client: client, chain: chain, keystore: keystore, last: last,
            isUrgent: isUrgent && options.file == nil)
        planner.acting = try await ActingCommittee(options, members: signers, client, chain)
    }

    /// The accounts that act, by name: the committee of `--as`, or else those of `--from`.
    package var senders: [String] {
        guard planner.acting != nil, let committee = options.committee else { return signers }
        return [committee]
    }

    /// The address of a sender, as the API has it.
    package func address(of sender: String) throws -> String {
        chain.text(try account(of: sender))
    }

    /// An account that has changed its keys is a contact or an address in the homes of the new
    /// ones.
    package func account(of sender: String) throws -> Address {
        if let acting = planner.acting, sender == options.committee { return acting.address }
        if chain.electedCommittees.contains(sender), sender != Keystore.treasury {
            return try address(named: sender)
        }
        return try keystore.account(sender, prefix: chain.prefix).address
    }

    /// The account that a person names, by the keys of this home.
    package func address(named text: String) throws -> Address {
        try chain.address(text, home: options.client.home)
    }

    /// The sender of a command that looks at what it has, so that there can be only one.
    package func onlySender(orElse code: String) throws -> String {
        guard senders.count == 1 else {
            throw CommandError(
                code, "this command supports only one account at a time",
                hint: "pass a single name to --from", exit: .usage)
        }
        return senders[0]
    }

    /// The assets that a person names in amounts.
    package func assets(in amounts: [String]) async throws -> AssetBook {
        try await AssetBook(client, chain, reading: amounts)
    }

    /// What the home calls addresses.
    package var names: NameBook { NameBook(chain, home: options.client.home) }

    /// Is told what came of all, and says of the ones that failed why that is no failure of the
    /// command; nil if it is one.
    package typealias Excuse = ([TransactionJSON]) async throws -> (TransactionJSON) -> String?

    /// Tells what follows from a dry run, in lines for people.
    package typealias Details = (SimulationJSON) async throws -> [String]

    /// Sends the same actions from every sender of `--from`. What the chain refuses to one of them
    /// keeps back none of the others, and is told at the end.
    ///
    /// - Parameters:
    ///   - actions: the same for every sender, or for each what its fee and balance allow.
    ///   - summary: what happens, in one line for people.
    ///   - effects: what follows from it, a line for each thing.
    ///   - details: what follows as the dry run says.
    /// - Returns: the final transactions that ran the actions; none while their motion is open.
    @discardableResult
    package func send(
        _ actions: [Action], summary: String, effects: [String] = [],
        details: Details = { _ in [] },
        excuse: Excuse = { _ in { _ in nil } }
    ) async throws -> [TransactionJSON] {
        try await send(
            { _, _ in actions }, summary: summary, effects: effects, details: details,
            excuse: excuse)
    }

    @discardableResult
    func send(
        _ actions: @escaping TransactionPlan.Actions, summary: String,
        effects: [String] = [], details: Details = { _ in [] },
        excuse: Excuse = { _ in { _ in nil } }
    ) async throws -> [TransactionJSON] {
        var failures = GroupFailures(of: senders.count)
        var plans: [TransactionPlan] = []
        let lock = options.file == nil ? nil : SavedLanes.lock(home: options.client.home)
        defer { lock?.release() }
        for sender in senders {
            try await failures.collect(of: sender) {
                plans.append(
                    try await planner.plan(
                        actions, of: try account(of: sender), named: sender))
            }
        }
        guard !plans.isEmpty else { throw failures.error }
        let recipients = isReviewed ? nil : try await warn(about: plans)
        try await show(plans, summary: summary, effects: effects, details: details)
        options.note(failures.lines.map { "  skipped      \($0)" })
        guard !options.dryRun else {
            for plan in plans {
                showDryRun(plan)
            }
            try failures.check()
            return []
        }
        if let file = options.file {
            try write(plans, to: file)
            for plan in plans { reserveLane(of: plan, for: file) }
            try failures.check()
            return []
        }
        if !isReviewed { try confirm() }
        var sent: [Sent] = []
        for (index, plan) in plans.enumerated() {
            try await failures.collect(of: plan.sender, isUnderway: true) {
                // The others are final by the time that the last one is.
                let isLast = index == plans.count - 1
                sent.append(try await submit(plan, waits: isLast && options.wait == .final))
            }
        }
        if let motion = plans[0].transaction.openedMotion {
            let opened = try await settle(sent, &failures, { _ in { _ in nil } }, paid: nil)
            return try await conclude(motion, openedBy: opened.first)
        }
        let results = try await settle(
            sent, &failures, excuse, paid: senders.count == 1 ? recipients : nil)
        try failures.check()
        return results
    }

    // MARK: Show

    /// - Returns: the sender's earlier recipients, if they were looked up.
    @discardableResult
    package func warn(about plans: [TransactionPlan]) async throws -> [Address]? {
        let known = try planner.last?.recipients?.map(chain.address)
        var lookAlikes = LookAlikes(chain, home: options.client.home, client, recipients: known)
        if let motion = plans[0].transaction.openedMotion {
            warn(await lookAlikes.warnings(about: motion.actions, of: motion.committee))
        } else {
            warn(await lookAlikes.warnings(about: plans[0].transaction))
        }
        for simulation in plans.flatMap({ [$0.outcome, $0.simulation] }) {
            warn((simulation.warnings ?? []).map(printable))
        }
        return lookAlikes.recipients
    }

    /// Shows each warning once, with `--quiet` too.
    package func warn(_ warnings: [String]) {
        for warning in warnings where shownWarnings.insert(warning).inserted {
            Console.note("warning: " + warning)
        }
    }

    private func show(
        _ plans: [TransactionPlan], summary: String, effects: [String], details: Details
    ) async throws {
        options.note([summary] + effects.map { "  " + $0 })
        if options.client.showsNames {
            options.note(await names.legend(for: [summary] + effects, client, chain))
        }
        for plan in plans {
            let transaction = plan.transaction
            options.note(try await details(plan.outcome.value))
            options.note(await motionLines(of: plan))
            options.note([
                "  from         \(plan.sender)  \(chain.text(transaction.sender))"
                    + (transaction.lane == 0 ? "" : "  lane \(transaction.lane)")
                    + "  sequence \(transaction.sequence)",
                "  maximum fee  \(chain.text(transaction.maxFee))"
                    + (transaction.acceptedInvitation.map { ", paid by invitation \($0)" }
                        ?? transaction.otherPayer.map { ", paid by \(names.short(chain.text($0)))" }
                        ?? ""),
            ])
            if plan.simulation.congestion != nil {
                options.note(["  congestion   blocks are full, so the minimum fee is not enough"])
            }
            options.note(storageCosts(of: plan))
            if let end = transaction.expiresAt {
                options.note(["  expires      \(WhenText.print(at: end))"])
            }
            if plan.replaces {
                options.note(["  replaces     the pending transaction with this sequence"])
            }
        }
    }

    /// What the ledger takes besides the fee. Contract and token commands list every movement.
    private func storageCosts(of plan: TransactionPlan) -> [String] {
        let actions = plan.transaction.actions
        for case .contract in actions { return [] }
        for case .token in actions { return [] }
        // The motion's review covers its deposits, whose refund goes to the author.
        for case .committee(.execute) in actions { return [] }
        for case .committee(.reject) in actions { return [] }
        // A candidate's deposit is in the same account, but its commands explain it.
        for case .claimDeposit in actions { return [] }
        for case .committee(.withdrawCandidacy) in actions { return [] }
        var events = plan.simulation.events[...]
        if case .committee(.stand) = actions.last {
            let profile = events.firstIndex { if case .profileChanged = $0 { true } else { false } }
            events = events.prefix(profile ?? 0)
        }
        let deposits = chain.text(ModuleAccounts.deposits)
        var lines: [String] = []
        for case .transferred(let from, let to, _, let amount) in events {
            if to.text == deposits {
                lines.append("  deposit      \(chain.text(amount)) for storage")
            } else if from.text == deposits {
                lines.append("  refund       \(chain.text(amount)) of storage deposit")
            } else if !plan.transaction.newSigners.isEmpty {
                lines.append("  storage fee  \(chain.text(amount)), paid to the treasury")
            }
        }
        return lines
    }

    private func showDryRun(_ plan: TransactionPlan) {
        var json = JSON.object([
            "sender": .string(chain.text(plan.transaction.sender)),
            "sequence": .string(String(plan.transaction.sequence)),
            "gasLimit": .string(String(plan.transaction.gasLimit)),
            "maxFee": .string(String(plan.transaction.maxFee.value)),
            "unsigned": .string(plan.transaction.encoded().hex),
            "simulation": plan.simulation.json,
        ])
        if let motion = plan.motionSimulation, case .object(let members) = json {
            json = .object(members + [JSON.Member("motionSimulation", motion.json)])
        }
        options.client.output.show(json) {
            ["  dry run      \(plan.simulation.gasUsed.value) gas; nothing was sent"]
        }
    }

    private func confirm() throws {
        if !options.yes { try chain.confirm("Send it?") }
    }

    // MARK: Send and wait

    /// A transaction that the node has taken, or may have.
    private struct Sent {
        let sender: String
        let transaction: SignedTransaction
        let time: ContinuousClock.Instant
        /// The node's answer, if it has said already what became of it.
        let result: Answered<TransactionJSON>?
    }

    /// For how long one request waits: a script that reads the hash of `-q` wants it before long.
    private static let waitMillisecondsMax: UInt64 = 10_000

    /// Signs and submits. The hash is printed before the bytes leave, so that it is known whatever
    /// happens after; with `-q`, which is for scripts, when the node has answered.
    private func submit(_ plan: TransactionPlan, waits: Bool) async throws -> Sent {
        var plan = plan
        let keys = try OpenKeys(for: plan, self)
        let time = min(
            try options.timeoutMilliseconds(), TransactionBuilder.waitMillisecondsMax)
        for _ in 0..<TransactionPlanner.attemptsMax {
            let transaction = plan.transaction
            try checkLimit(of: transaction)
            let shared = keys.sign(transaction)
            guard let signed = shared.signed(plan.parties) else { throw tooFew(shared, plan) }
            try willRelease(transaction)
            announce(signed.id)
            let start = ContinuousClock.now
            do {
                let result = try await UnconfirmedTransaction.keeping(signed, self) {
                    () -> Answered<TransactionJSON>? in
                    if waits { return try await client.submit(signed, waitingFor: time) }
                    try await client.send(signed)
                    return nil
                }
                if options.client.quiet, isHashTheID {
                    Console.write(signed.id.hex)
                }
                return Sent(sender: plan.sender, transaction: signed, time: start, result: result)
            } catch let error as CommandError
                where TransactionPlanner.takenSequence.contains(error.code)
            {
                try await Task.sleep(for: .milliseconds(Int64.random(in: 5...50)))
                try await planner.moveOn(&plan)
                Console.note("sequence \(transaction.sequence) is taken; retrying with the next")
                guard plan.transaction.maxFee > transaction.maxFee else { continue }
                Console.note("  maximum fee  \(chain.text(plan.transaction.maxFee))")
                try confirm()
            } catch let error as CommandError where error.code == "pool.full" {
                try await raise(&plan, after: error)
            } catch let error as CommandError
                where ["tx.bad_signature", "tx.wrong_signers", "account.not_allowed"].contains(
                    error.code)
                && planner.last != nil
            {
                throw LastTransaction.Outdated()
            }
        }
        throw CommandError(
            "tx.sequence_taken",
            "concurrent transactions from \(plan.sender) keep taking the next sequence")
    }

    /// A motion's number replaces the hash, but only a final block assigns it.
    private var isHashTheID: Bool {
        options.committee == nil ? !hasOtherID : options.wait != .final
    }

    private func missing(_ shared: SharedTransaction, _ plan: TransactionPlan) -> String {
        plan.parties.missing(beside: shared.keys, for: shared.transaction, names)
            .joined(separator: "; ")
    }

    private func tooFew(_ shared: SharedTransaction, _ plan: TransactionPlan) -> CommandError {
        CommandError(
            "tx.signatures_missing",
            "the local keys are not enough; more signatures are needed \(missing(shared, plan))",
            hint: "use --save FILE to create a file for the other signers. Revoked or expired "
                + "session keys cannot sign", exit: .refused)
    }

    private func checkLimit(of transaction: Transaction) throws {
        guard let limit = options.feeLimit else { return }
        let most = try chain.amount(limit, "--fee-limit")
        guard transaction.maxFee <= most else {
            throw CommandError(
                "fee.above_limit",
                "the fee may reach \(chain.text(transaction.maxFee)),"
                    + " above the limit of \(chain.text(most))",
                hint: "nothing was sent", exit: .refused)
        }
    }

    /// Signs all and writes each on a line of its own, as `tx submit` reads them.
    private func write(_ plans: [TransactionPlan], to file: String) throws {
        var lines: [String] = []
        var signers: [AccountKey] = []
        for plan in plans {
            try checkLimit(of: plan.transaction)
            let shared = try OpenKeys(for: plan, self).sign(plan.transaction)
            try willRelease(plan.transaction)
            guard options.save == nil, let signed = shared.signed(plan.parties) else {
                return try share(shared, of: plan, in: file)
            }
            lines.append(signed.encoded().hex)
            signers += signed.signatures.map(\.key)
        }
        try SharedTransaction.checkLoss(in: file, keeping: signers)
        try Self.write(lines, to: file)
        guard file != "-" else { return }
        options.note(["to submit it: " + NextCommand.text(["tx", "submit", file])])
    }

    private func reserveLane(of plan: TransactionPlan, for file: String) {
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
        guard senders.count == 1 else {
            throw CommandError(
                "tx.signatures_missing", "a transaction file holds only one transaction",
                hint: "create a separate file for \(plan.sender)", exit: .refused)
        }
        try SharedTransaction.checkLoss(
            in: file, keeping: shared.keys, sparesOthers: options.save != nil)
        try Self.write([shared.text], to: file)
        options.note(
            shared.transaction.createdAccounts.map { "  account      \(chain.text($0))" }
                + shared.keys.map { "  signed by    \(names.short($0))" })
        if shared.transaction.lane == 0 {
            options.note([
                "any other lane 0 transaction from this account invalidates the file; a shorter "
                    + "--valid gives it its own lane"
            ])
        }
        guard shared.signed(plan.parties) == nil else {
            return options.note(["to submit it: " + NextCommand.text(["tx", "submit", file])])
        }
        options.note([
            "more signatures are needed \(missing(shared, plan))",
            "each signer can use the web app, or run: "
                + NextCommand.text(["tx", "sign", file, "--key", "NAME"]),
        ])
    }

    package static func write(_ lines: [String], to file: String) throws {
        guard file != "-" else { return lines.forEach(Console.write) }
        try (lines.joined(separator: "\n") + "\n").save(as: file)
    }

    /// The pool has filled since the transaction was shown: offers what gets in now, if that is
    /// more, and asks again, since it is more than was agreed to.
    private func raise(_ plan: inout TransactionPlan, after error: CommandError) async throws {
        let fee = try await planner.offer(isNamed: false, isFull: true).fee(
            forGas: plan.transaction.gasLimit, chain.text)
        guard options.fee == nil, fee > plan.transaction.maxFee else {
            let double = plan.transaction.maxFee.value.advanced(
                clampingBy: plan.transaction.maxFee.value)
            let more = fee > plan.transaction.maxFee ? fee : Amount(double)
            throw CommandError(
                error.code, error.message,
                hint: "raise the fee, for example with --fee "
                    + AmountText.number(more, decimals: chain.decimals) + chain.symbol
                    + ", or wait",
                exit: error.exit)
        }
        try plan.offer(fee)
        Console.note("the mempool is full; it currently accepts:")
        Console.note("  maximum fee  \(chain.text(fee))")
        try confirm()
    }

    private func announce(_ hash: Digest) {
        guard !options.client.quiet else { return }
        switch options.client.format {
        case .table: Console.write("hash         \(hash)")
        case .json: Console.note("hash         \(hash)")
        }
    }

    /// Lets the next payment take the short way, which signs with the first key of an account.
    private func keep(_ result: TransactionJSON, _ signed: SignedTransaction, paid: [Address]?) {
        let sender = signed.transaction.sender
        guard signed.transaction.lane == 0, chain.text(sender) == result.sender.text,
            signed.signatures.count == 1, signed.signatures[0].key.isFirst(of: sender)
        else { return }
        var recipients = paid
        for case .transfer(let recipient, _, _) in signed.transaction.actions {
            recipients = recipients.map { [recipient] + $0.filter { $0 != recipient } }
        }
        LastTransaction.keep(
            result, answer.chain, asked: answer.time,
            recipients: recipients?.prefix(LookAlikes.recipientsMax).map {
                AddressJSON(chain.text($0))
            },
            options.client)
    }

    private func settle(
        _ sent: [Sent], _ failures: inout GroupFailures, _ excuse: Excuse, paid: [Address]?
    ) async throws -> [TransactionJSON] {
        guard options.wait == .final else {
            if options.client.format == .json, !options.client.quiet {
                for one in sent {
                    let hash = JSON.string(one.transaction.id.hex)
                    Console.write(JSON.object(["hash": hash]).compact)
                }
            }
            return []
        }
        let waiter = TransactionWaiter(
            client: client, timeoutMilliseconds: try options.timeoutMilliseconds())
        var results: [(sender: String, answer: Answered<TransactionJSON>)] = []
        for one in sent {
            try await failures.collect(of: one.sender) {
                let signed = one.transaction
                var result = one.result
                if result == nil {
                    result = try await UnconfirmedTransaction.keeping(signed, self) {
                        try await waiter.result(of: signed.id, sent: signed, since: one.time)
                    }
                }
                if let result { results.append((one.sender, result)) }
            }
        }
        let all = results.map(\.answer.value)
        if let last = all.last, let signed = sent.last?.transaction {
            keep(last, signed, paid: paid)
        }
        for (sender, result) in results {
            TransactionView(chain: chain).showResult(
                result, options.client, of: senders.count > 1 ? sender : nil)
        }
        let reason = try await excuse(all)
        for (sender, result) in results {
            if let reason = reason(result.value) {
                Console.note(names.relabel(reason))
                continue
            }
            try await failures.collect(of: sender) {
                do {
                    try TransactionView.checkSuccess(result.value)
                } catch let error as CommandError {
                    throw names.relabel(error)
                }
            }
        }
        return all
    }
}
