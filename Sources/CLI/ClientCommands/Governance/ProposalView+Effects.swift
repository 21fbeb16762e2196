import API
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

// What a proposal does: its actions, their dry run and the warnings about both.
extension ProposalView {
    func actionLines(_ proposal: ProposalJSON) -> [Line] {
        var lines =
            proposal.options == nil
            ? decisionLines(proposal, isExecuted: proposal.status == .executed)
            : optionLines(proposal)
        lines += upgradeLines
        lines += paidContracts.map {
            .warning("\(printable($0)) is a contract; plain payments to it are usually lost")
        }
        lines += warnings.map { .warning("\(names.relabel(printable($0))) (unverified)") }
        return lines + proposal.conditions.map { .field("only if", text.condition($0)) }
    }

    func decisionLines(_ proposal: ProposalJSON, isExecuted: Bool) -> [Line] {
        let payments = proposal.actions.flatMap(\.payments)
        let label = isExecuted ? "paid" : proposal.isOver ? "proposed" : "pays"
        var (lines, schedule) = ([Line](), "")
        for (index, action) in proposal.actions.enumerated() {
            if let options = optionLines(of: action, in: proposal) {
                lines += options
            } else if case .decision(.spend(let own)) = action, payments.count == 1,
                let only = own.first
            {
                let amount = book.text(only.amount, of: only.asset)
                lines.append(
                    .field(
                        label, "\(amount) from the treasury to \(names.long(only.recipient.text))"))
            } else if payments.count > 1, !action.payments.isEmpty {
                if case .decision(.stream(_, let asset, let plan)) = action {
                    let own = text.schedule(plan, of: asset)
                    if own != schedule { lines.append(.field("streamed", own)) }
                    schedule = own
                } else if !schedule.isEmpty {
                    lines.append(.field("at once", "without a stream"))
                    schedule = ""
                }
                lines += action.payments.map {
                    .cells(
                        schedule.isEmpty ? label : "stream",
                        [book.text($0.funds.amount, of: $0.funds.asset), payee($0.to)])
                }
            } else {
                lines +=
                    [.field("action", text.action(action))] + rosterLines(of: action, in: proposal)
            }
            guard case .contract(.createContract) = action, isExecuted else { continue }
            let contract = Address(
                creator: ModuleID.treasury.address, lane: 0, sequence: proposal.id.value,
                actionIndex: UInt16(clamping: index))
            lines.append(.field("contract", chain.text(contract)))
        }
        let totals = payments.map(\.funds).totals.map(withShare).joined(separator: " and ")
        return lines + (payments.count > 1 ? [.field("total", totals)] : [])
    }

    func payee(_ account: AddressJSON) -> String {
        isReview ? names.long(account.text) : names.brief(account.text)
    }

    /// `50 ALT, 5% of the treasury`
    func withShare(_ funds: AssetBalance) -> String {
        let balance = treasury[funds.asset].map {
            " (\(share(funds.amount, of: $0)) of the treasury)"
        }
        return book.text(funds.amount, of: funds.asset) + (balance ?? "")
    }

    /// What a proposal's dry run says. Those of a ranked proposal are in its `optionLines`.
    ///
    /// - Parameter isPresent: whether it was tried now, also if the proposal has ended.
    func dryRunLines(of proposal: ProposalJSON, isPresent: Bool = false) -> [Line] {
        if proposal.isRound, !proposal.isOver, let step = proposal.history.last,
            step.code == "gov.outflow_wait"
        {
            return [.warning(printable(step.reason))]
        }
        return proposal.options == nil ? runLines(of: proposal, isPresent: isPresent) : []
    }

    func runLines(of proposal: ProposalJSON, isPresent: Bool = false) -> [Line] {
        guard let run = proposal.dryRun else { return [] }
        let isPast = proposal.isOver && !isPresent
        let verb = proposal.status == .executed ? "did" : isPast ? "proposed" : "would do"
        var lines = changes(of: proposal).map { Line.field(verb, $0) }
        if run.changesOmitted > 0, !isPast { lines.append(.more("and \(run.changesOmitted) more")) }
        if !isPresent, proposal.isRound || proposal.actions.allSatisfy(\.statesItsChanges) {
            lines = lines.verbose
        }
        guard !isPast else { return lines }
        if let step = proposal.history.last, step.code == "gov.outflow_wait" {
            lines.append(.warning(printable(step.reason)))
        }
        return lines + sideEffectLines(proposal) + failureLines(of: proposal)
            + run.unknownRecipients.map {
                .warning("the account \(printable($0)) has never been used")
            }
    }

    func failureLines(of proposal: ProposalJSON) -> [Line] {
        guard let run = proposal.dryRun else { return [] }
        var lines: [Line] = []
        if let error = run.error { lines.append(.warning("it would fail now: \(reason(error))")) }
        if let error = run.falseGuard {
            lines.append(.warning("it would expire now: \(reason(error))"))
        }
        return lines
    }

    func sideEffectLines(_ proposal: ProposalJSON) -> [Line] {
        proposal.actions.compactMap(sideEffect).map { .warning($0) }
    }

    func reason(_ reason: ReasonJSON) -> String {
        "\(printable(reason.code)): \(names.relabel(printable(reason.message)))"
    }

    /// A consequence that the dry run's changes do not show.
    private func sideEffect(of action: ActionJSON) -> String? {
        if case .decision(.pause(let module, _)) = action,
            chain.revision.pausesContractsWithPayments,
            [.transfers, .assets].contains(module.value)
        {
            return "all contracts pause too, and their deadlines and interest stop"
        }
        if case .decision(.pauseContract) = action {
            return chain.revision.stopsContractClock && !chain.revision.isolatesContractPauses
                ? "deadlines and interest stop in all contracts during the pause"
                : "the contract's deadlines and interest keep running while nobody can call it"
        }
        guard case .decision(.setParameter(let name, .digits(let bond), _, _, _)) = action,
            name == ParameterID.general(.minSelfBond).name,
            bond.value > chain.parameters.minSelfBond.value
        else { return nil }
        return "a validator with a smaller self-bond must add to it before it can leave jail"
    }

    /// `key: old → new`, records that mean nothing to people left out.
    func changes(of proposal: ProposalJSON) -> [String] {
        let book = book.adding(of: proposal)
        return (proposal.dryRun?.changes ?? []).flatMap { change -> [String] in
            guard change.type != "other" else {
                return change.key.contains("contracts") ? contractLines(proposal, change) : []
            }
            let key = names.relabel(printable(change.key))
            guard let asset = change.asset, let old = change.oldAmount, let new = change.newAmount
            else { return ["\(key): \(printable(change.old)) → \(printable(change.new))"] }
            let difference = new > old ? new.lowered(by: old.value) : old.lowered(by: new.value)
            let line =
                key + (change.type == "supply" ? " of \(book.symbol(of: asset))" : "")
                + ": \(book.text(old, of: asset)) → \(book.text(new, of: asset))"
                + " (\(new > old ? "+" : "−")\(book.text(difference, of: asset)))"
            return [line]
        }
    }

    /// A dry run only counts the records of contracts. The ledger performs all decisions or none,
    /// so the actions tell what became of each contract, except for what its own code wrote.
    private func contractLines(_ proposal: ProposalJSON, _ count: DryRunChangeJSON) -> [String] {
        var lines: [String] = []
        for action in proposal.actions {
            if case .decision(.pauseContract(let contract, let duration)) = action {
                lines.append(
                    "contract \(printable(contract)): paused for "
                        + DurationText.print(duration.value))
            } else if case .decision(.resumeContract(let contract)) = action {
                lines.append("contract \(printable(contract)): no longer paused")
            } else if case .contract(.setKeeper(let contract, let keeper)) = action {
                let name = keeper.wrappedValue.map { names.long($0.text) } ?? "nobody"
                lines.append("contract \(printable(contract)): admin \(name)")
            }
        }
        let isAll = !lines.isEmpty && lines.count == proposal.actions.count
        return isAll ? lines : lines + ["contracts: \(printable(count.new))"]
    }
}

extension ActionJSON {
    /// The payments of a spend, or a stream in full.
    var payments: [(to: AddressJSON, funds: AssetBalance)] {
        if case .decision(.stream(let recipient, let asset, let plan)) = self,
            let total = plan.total
        {
            return [(recipient, AssetBalance(asset: asset, amount: total))]
        }
        guard case .decision(.spend(let payments)) = self else { return [] }
        return payments.map { ($0.recipient, AssetBalance(asset: $0.asset, amount: $0.amount)) }
    }

    /// Whether a dry run's changes would only repeat the action's own description.
    fileprivate var statesItsChanges: Bool {
        if !payments.isEmpty { return true }
        guard case .decision(.setParameter(_, _, _, _, let old)) = self else { return false }
        return old.wrappedValue != nil
    }
}
