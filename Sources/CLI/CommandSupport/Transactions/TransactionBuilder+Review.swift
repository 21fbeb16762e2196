import API
import Chain
import Codec
import Cryptography
import Ledger
import Terminal
import Texts

// What the user sees and confirms before anything is signed.
extension TransactionBuilder {
    package func warn(about plans: [TransactionPlan]) async throws {
        var lookAlikes = LookAlikes(chain, home: options.client.home, client)
        if let motion = plans[0].transaction.openedMotion {
            try LookAlikes.refuse(
                await lookAlikes.warnings(about: motion.actions, of: motion.committee))
        } else {
            try LookAlikes.refuse(await lookAlikes.warnings(about: plans[0].transaction))
        }
        for simulation in plans.flatMap({ [$0.outcome, $0.simulation] }) {
            warn((simulation.warnings ?? []).map(printable))
        }
        warn(plans.compactMap(\.feeToReplace).map { tooLowToReplace(needing: $0) })
        if plans.contains(where: \.lacksSpareGas) {
            warn([
                "the fee covers no spare gas, so the transaction may fail if the state changes; "
                    + "to add some, raise --fee or --fee-limit, or use --fee-payer"
            ])
        }
    }

    func tooLowToReplace(needing fee: Amount) -> String {
        "--fee is too low to replace the pending transaction; offer at least \(chain.text(fee))"
    }

    /// Shows each warning once, with `--quiet` too.
    package func warn(_ warnings: [String]) {
        for warning in warnings where shownWarnings.insert(warning).inserted {
            Console.note("warning: " + warning)
        }
    }

    func lines(
        of plans: [TransactionPlan], summary: String, effects: [Line], details: Details
    ) async throws -> [Line] {
        var lines = [Line.title(summary)] + effects
        if options.client.showsNames {
            // An address in a quoted body is not a party to the transaction.
            let unquoted = effects.filter { !$0.isQuote }.map(\.value)
            lines += await names.legend(for: [summary] + unquoted, client, chain)
        }
        var parts: [(plan: TransactionPlan, before: [Line], after: [Line])] = []
        for plan in plans {
            let own = try await details(plan.outcome.value)
            if plan.motionSimulation != nil || options.dryRun {
                client.noteUnverified(Routes.simulate.description.path)
            }
            parts.append((plan, own + (await motionLines(of: plan)), terms(of: plan)))
        }
        // Signers to whom nothing differs share a line.
        if parts.allSatisfy({ $0.before.isEmpty && $0.after.isEmpty }) {
            return lines + signerLines(of: plans)
        }
        return lines + parts.flatMap { $0.before + signerLines(of: [$0.plan]) + $0.after }
    }

    /// - Parameter plans: with the same fee payer.
    private func signerLines(of plans: [TransactionPlan]) -> [Line] {
        let fees = chain.text(plans.map(\.transaction.maxFee).clampedSum)
        let transaction = plans[0].transaction
        let payer =
            transaction.acceptedInvitation.map { ", paid by invitation \($0)" }
            ?? transaction.otherPayer.map { ", paid by \(names.short(chain.text($0)))" } ?? ""
        let senders = plans.map(\.sender).joined(separator: ", ")
        let summary =
            plans.count == 1
            ? Line.field("signer", "\(senders), fee at most \(fees)\(payer)")
            : Line.field("signers", "\(senders); fees at most \(fees) in total\(payer)")
        return [summary]
            + plans.map { plan in
                let account = chain.text(plan.transaction.sender)
                return Line.field(
                    "from", "\(account), sequence \(plan.transaction.sequence)"
                )
                .verbose
            }
    }

    /// What sets a transaction apart from an ordinary one.
    private func terms(of plan: TransactionPlan) -> [Line] {
        var lines = storageCosts(of: plan)
        if plan.simulation.congestion != nil {
            lines.append(.field("congestion", "blocks are full, so the minimum fee is not enough"))
        }
        if plan.transaction.lane != 0 {
            let (lane, sequence) = (plan.transaction.lane, plan.transaction.sequence)
            lines.append(.field("uses", "lane \(lane), sequence \(sequence)"))
        }
        if let end = plan.transaction.expiresAt {
            lines.append(.field("expires", WhenText.print(at: end)))
        }
        if plan.replaces {
            let sequence = plan.transaction.sequence
            lines.append(.field("replaces", "the pending transaction with sequence \(sequence)"))
        }
        return lines
    }

    /// Adds to the review on standard error.
    package func note(_ lines: [Line]) { options.client.output.note(lines, after: review) }

    /// A result besides the transaction's own: on standard output, unless that carries JSON.
    package func report(_ label: String, _ value: String, isID: Bool = false) {
        if options.client.quiet {
            if isID { Console.write(value) }
        } else if options.client.format == .table {
            Console.write([.field(label, value)], after: review, isVerbose: options.client.verbose)
        } else {
            note([.field(label, value)])
        }
    }

    /// What the ledger takes besides the fee. Contract and token commands list every movement.
    private func storageCosts(of plan: TransactionPlan) -> [Line] {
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
        var lines: [Line] = []
        for case .transferred(let from, let to, _, let amount) in events {
            if to.text == deposits {
                lines.append(.field("deposit", "\(chain.text(amount)) for storage"))
            } else if from.text == deposits {
                lines.append(.field("refund", "\(chain.text(amount)) of storage deposit"))
            } else if !plan.transaction.newSigners.isEmpty {
                lines.append(.field("storage fee", "\(chain.text(amount)), paid to the treasury"))
            }
        }
        return lines
    }

    func showDryRun(_ plan: TransactionPlan) {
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
        options.client.output.show(json, after: review) {
            [Line.field("dry run", "\(plan.simulation.gasUsed.value) gas; nothing was sent")]
        }
    }

    func confirm() throws {
        if !options.yes { try chain.confirm("Send it?") }
    }

    /// - Parameter isRaised: whether a signature with a lower fee has left this process.
    func checkLimit(of transaction: Transaction, isRaised: Bool = false) throws {
        guard let limit = options.feeLimit else { return }
        let most = try chain.amount(limit, "--fee-limit")
        guard transaction.maxFee <= most else {
            throw CommandError(
                "fee.above_limit",
                "the fee may reach \(chain.text(transaction.maxFee)),"
                    + " above the limit of \(chain.text(most))",
                hint: isRaised
                    ? "the node refused the first offer, and no higher fee was signed"
                    : "nothing was sent", exit: .refused)
        }
    }

    func missing(_ shared: SharedTransaction, _ plan: TransactionPlan) -> String {
        plan.parties.missing(beside: shared.keys, for: shared.transaction, names)
            .joined(separator: "; ")
    }
}
