import API
import Chain
import CommandSupport
import Cryptography
import Ledger
import Terminal
import Texts

/// A proposal as people read it.
struct ProposalView {
    let chain: ChainInfo
    var names: NameBook
    var book: AssetBook
    /// By which the arguments of calls are told in words.
    var interfaces: [Digest: ContractInterface] = [:]
    /// The recipients of payments that are contracts.
    var paidContracts: [String] = []
    /// What the proposed protocol upgrades change.
    var upgradeLines: [String] = []
    var slateSigners: [AddressJSON: SignerSet] = [:]
    /// The committees whose members an unfinished proposal would replace.
    var committees: [AddressJSON: CommitteeJSON] = [:]
    /// The node's warnings about competing proposals and the accounts that are paid.
    var warnings: [String] = []

    var text: ActionText {
        ActionText(chain: chain, names: names, book: book, interfaces: interfaces)
    }

    // MARK: One line

    /// `voting until 2026-…, in 12s`: the state and what ends it.
    ///
    /// - Parameter isFixed: without what changes with every second.
    func line(_ proposal: ProposalJSON, isFixed: Bool = false) -> String {
        let time = { (time: Timestamp?) in WhenText.print(at: time, isFixed: isFixed) }
        switch proposal.status.value {
        case .draft:
            return proposal.draftPhase
                + " until \(time(proposal.discussion?.untilMs))"
        case .deposit: return "deposit, " + deposit(proposal)
        case .voting:
            return "voting until \(time(proposal.endsAtMs))"
                + (proposal.tally.secondCall?.started == true ? " (second call)" : "")
        case .queued where proposal.history.last?.code == "election.awaits_appointment":
            return "queued behind an appointment"
        case .queued:
            return proposal.failure.map {
                "queued, execution failed; can be retried until \(time($0.untilMs))"
            } ?? "queued until \(time(proposal.etaMs))"
                + (proposal.history.last?.code == "gov.outflow_wait" ? " (outflow limit)" : "")
        case .executed, .expired, .rejected, .vetoed, .failed, .cancelled, nil:
            return printable(proposal.status)
        }
    }

    /// The state with the tally in one line; the same as long as nothing happens.
    func progress(_ proposal: ProposalJSON) -> String {
        let line = line(proposal, isFixed: true)
        guard let total = proposal.totalPower else { return line }
        let parts = proposal.tally.answers.map { "\($0.name) \(share($0.power, of: total))" }
        let prospect = proposal.tally.secondCall?.met == true ? ", heading for a second call" : ""
        let passing = proposal.tally.passing ? "passing" : "not passing" + prospect
        return "\(line)  \(parts.joined(separator: "  "))  \(passing)"
            + (proposal.tally.ranked?.leader.map { ": " + proposal.label(of: $0) } ?? "")
    }

    /// Whether something happened since an earlier answer. Other dates alone are no news: they move
    /// on with the calendar while the chain stands still.
    func isNews(_ proposal: ProposalJSON, since before: ProposalJSON?) -> Bool {
        guard let before, progress(before) != progress(proposal) else { return before == nil }
        return proposal.status != before.status || proposal.deposit != before.deposit
            || proposal.tally != before.tally
            || proposal.failure?.attempts != before.failure?.attempts
    }

    /// What a decision came to: `EXECUTED in block 57: gov.x: 4h → 2h`.
    func outcome(_ proposal: ProposalJSON) -> [String] {
        let end =
            "\(printable(proposal.status).uppercased()) in block "
            + (proposal.result?.height.description ?? "-")
        guard proposal.status == .executed else {
            return [end + (why(proposal).map { ": \($0)" } ?? "")]
        }
        let changes =
            proposal.winner.map {
                ["the winner is " + proposal.label(of: $0)]
                    + self.changes(of: proposal.alone(Int($0)))
            } ?? changes(of: proposal)
        let seated = proposal.election?.candidates.filter(\.seated) ?? []
        let all = seated.map { "seated " + names.long($0.account.text) } + changes
        return all.isEmpty ? [end] : all.map { "\(end): \($0)" }
    }

    /// Why it ended otherwise than by its execution; nil if its state says it all.
    func why(_ proposal: ProposalJSON) -> String? {
        if let count = lacks(proposal) { return count }
        guard let reason = proposal.result?.reason, !reason.isEmpty else { return nil }
        let isStale = reason.hasPrefix("gov.expected_differs")
        return names.relabel(printable(reason)) + (isStale ? staleParts(proposal) : "")
    }

    /// The lines that a vote which failed did not meet, with figures; nil for any other end.
    private func lacks(_ proposal: ProposalJSON) -> String? {
        let isVetoed = proposal.status == .vetoed
        guard isVetoed || proposal.status == .rejected, let total = proposal.totalPower else {
            return nil
        }
        let reasons = VoteCount(proposal.tally, total: total).bars.compactMap { bar in
            (bar.name == "no veto") == isVetoed ? bar.lack : nil
        }
        return reasons.isEmpty ? nil : reasons.joined(separator: "; ")
    }

    /// What a change expected to replace, where the parameter is another by now.
    private func staleParts(_ proposal: ProposalJSON) -> String {
        let parts = proposal.actions.compactMap { action -> String? in
            guard case .decision(.setParameter(let name, _, _, _, let expected)) = action,
                let id = ParameterID(name: name), let expected = expected.wrappedValue
            else { return nil }
            let now = ParameterText.print(
                chain.parameters[id], for: id, symbol: chain.symbol, decimals: chain.decimals)
            return now == expected ? nil : "expected \(printable(expected)), now \(now)"
        }
        return parts.isEmpty ? "" : " (\(parts.joined(separator: "; ")))"
    }

    // MARK: All

    /// The text comes first and the count last, so that a long text hides nothing.
    ///
    /// - Parameters:
    ///   - depositors: of an ended proposal, whose deposits are still there.
    ///   - voters: the keys here that have a weight in the vote.
    ///   - documents: the lines about them, which follow the text.
    func lines(
        _ proposal: ProposalJSON, depositors: [DepositorJSON]? = nil, voters: [String]? = nil,
        documents: [String] = [], _ earliest: EarliestVote = .none
    ) -> [String] {
        var lines = [
            "proposal  \(proposal.id)  \(printable(proposal.title))",
            "status    \(line(proposal))",
            "track     \(printable(proposal.track))  topic \(printable(proposal.group))",
            "proposer  \(names.long(proposal.proposer.text))",
            "deposit   \(deposit(proposal))",
        ]
        lines.insert(contentsOf: restructuringLines(proposal), at: 1)
        lines += proposal.archiveLines
        lines += debateLines(proposal)
        lines += Self.bodyLines(proposal.body ?? "") + documents
        lines += actionLines(proposal) + candidateLines(proposal)
        lines += dryRunLines(of: proposal)
        lines += tallyLines(proposal)
        if let warning = earliest.warning { lines.append("warning   \(warning) (unverified)") }
        lines += oversightLines(proposal) + petitionLines(proposal)
        if proposal.status == .queued, let failure = proposal.failure {
            lines.append(
                "failed    \(reason(failure.error)) Tried "
                    + (failure.attempts == 1 ? "once." : "\(failure.attempts) times."))
        }
        lines += proposal.history.map { step in
            let phase = step.status == .draft ? proposal.draftPhase : printable(step.status)
            return "history   \(WhenText.print(at: step.timeMs))  \(phase)  block "
                + "\(step.height)"
                + (step.reason.isEmpty ? "" : "  \(names.relabel(printable(step.reason)))")
        }
        if proposal.isOver { lines += outcome(proposal).map { "result    \($0)" } }
        return lines
            + NextText(view: self, voters: voters, earliest: earliest)
            .lines(proposal, depositors: depositors).map { "next      \($0)" }
    }

    private func debateLines(_ proposal: ProposalJSON) -> [String] {
        var lines: [String] = []
        if let count = proposal.revisions?.count.value, count > 1 {
            lines.append(
                "revision  \(count): " + NextCommand.text(["gov", "diff", "\(proposal.id)"]))
        }
        if let count = proposal.comments?.count.value {
            lines.append(
                "comments  \(count): " + NextCommand.text(["gov", "comments", "\(proposal.id)"]))
        }
        return lines
    }

    /// Every line is marked and short enough not to wrap, so that none can imitate our output.
    static func bodyLines(_ body: String) -> [String] {
        guard !body.isEmpty else { return [] }
        var lines = body.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        while lines.last?.isEmpty == true { lines.removeLast() }
        return [""] + lines.flatMap { Self.wrapped(printable(String($0))) }.map { "  > " + $0 } + [
            ""
        ]
    }

    /// The start of a body for a review, which indents its lines itself.
    static func excerpt(of body: String) -> [String] {
        let linesMax = 4
        let lines = bodyLines(body).filter { !$0.dropFirst(4).allSatisfy(\.isWhitespace) }
            .map { String($0.dropFirst(2)) }
        guard lines.count > linesMax + 1 else { return lines }
        return lines.prefix(linesMax) + ["(\(lines.count - linesMax) more lines)"]
    }

    /// Breaks at spaces where it can. A character outside ASCII may be two columns wide.
    private static func wrapped(_ text: String) -> [String] {
        var (lines, rest) = ([String](), text[...])
        repeat {
            var width = 0
            var line = rest.prefix {
                width += $0.isASCII ? 1 : 2
                return width <= 76
            }
            if line.endIndex < rest.endIndex, let space = line.lastIndex(of: " ") {
                line = line[...space]
            }
            lines.append(String(line))
            rest = rest[line.endIndex...]
        } while !rest.isEmpty
        return lines
    }

    /// What a submission would make, before anybody signs it.
    func preview(
        _ proposal: ProposalJSON, _ earliest: EarliestVote = .none, decisions: [Decision] = []
    ) -> [String] {
        let opening = earliest.opening(of: proposal)
        let rules = proposal.rules
        let missing = proposal.deposit.missing
        var lines = [
            "  track        \(printable(proposal.track)), topic \(printable(proposal.group))",
            "  passes with  quorum \(ratio(rules.quorum)), yes above \(ratio(rules.approve)) of "
                + "non-abstaining votes"
                + (rules.minYes.numerator == 0
                    ? "" : " and at least \(ratio(rules.minYes)) of all voting power")
                + (proposal.suspends ? "" : ", veto at most 1/3"),
            "  takes        \(DurationText.print(rules.period.value)) of voting"
                + (proposal.track == .fast ? ", or until it passes" : "")
                + (proposal.actions.isEmpty
                    ? "" : ", then a timelock of \(DurationText.print(rules.delay.value))")
                + dates(proposal, from: opening?.time ?? proposal.discussion?.untilMs ?? .now),
            "  deposit      \(deposit(proposal))",
        ]
        if chain.revision.hasSecondCall, chain.parameters.allowsSecondCall, proposal.track != .fast
        {
            lines.append("  low turnout  " + secondCall(for: decisions, on: proposal.track))
        }
        // Behind labels as wide as the others.
        let effects = restructuringLines(proposal) + actionLines(proposal)
        lines += (effects + dryRunLines(of: proposal)).map { line in
            "  \(line.prefix(10))   \(line.dropFirst(10))"
        }
        if proposal.discussion != nil {
            lines += NextText(view: self).schedule(ofDraft: proposal).map { "  next         " + $0 }
        } else if missing > .zero {
            lines.append(
                "  next         \(chain.text(missing)) more must be deposited by "
                    + WhenText.print(at: proposal.depositUntilMs))
        }
        if let opening {
            lines.append(
                "  next         the vote opens \(WhenText.print(opening: opening.time)): "
                    + opening.reason)
        } else if missing == .zero, proposal.discussion == nil {
            lines.append(
                "  next         the vote opens in the next block"
                    + (proposal.suspends ? "" : " if a slot is free"))
        }
        return lines
    }

    private func secondCall(for decisions: [Decision], on track: Name<Track>) -> String {
        guard chain.revision.restrictsSecondCalls, let track = track.value else {
            return "once the vote opens, `gov show` says if a second call applies"
        }
        return GovernanceQueries.allowsSecondCall(for: decisions, on: track)
            ? "with clear support, a second call adds one period with a reduced quorum"
            : "no second call: this proposal needs its full quorum"
    }

    func actionLines(_ proposal: ProposalJSON) -> [String] {
        let lines =
            proposal.options == nil
            ? decisionLines(proposal, isExecuted: proposal.status == .executed)
            : optionLines(proposal)
        return lines + upgradeLines
            + paidContracts.map {
                "warning   \(printable($0)) is a contract; plain payments to it are usually lost"
            }
            + warnings.map { "warning   \(names.relabel(printable($0))) (unverified)" }
            + proposal.conditions.map { "only if   \(text.condition($0))" }
    }

    func decisionLines(_ proposal: ProposalJSON, isExecuted: Bool) -> [String] {
        var lines: [String] = []
        for (index, action) in proposal.actions.enumerated() {
            lines.append("action    \(text.action(action))")
            lines += rosterLines(of: action, in: proposal)
            guard case .contract(.createContract) = action, isExecuted else { continue }
            let contract = Address(
                creator: ModuleID.treasury.address, lane: 0, sequence: proposal.id.value,
                actionIndex: UInt16(clamping: index))
            lines.append("contract  \(chain.text(contract))")
        }
        return lines
    }

    /// What a proposal's dry run says. Those of a ranked proposal are in its `optionLines`.
    ///
    /// - Parameter isPresent: whether it was tried now, also if the proposal has ended.
    func dryRunLines(of proposal: ProposalJSON, isPresent: Bool = false) -> [String] {
        proposal.options == nil ? runLines(of: proposal, isPresent: isPresent) : []
    }

    func runLines(of proposal: ProposalJSON, isPresent: Bool = false) -> [String] {
        guard let run = proposal.dryRun else { return [] }
        let isPast = proposal.isOver && !isPresent
        let verb =
            proposal.status == .executed ? "did       " : isPast ? "proposed  " : "would do  "
        var lines = changes(of: proposal).map { verb + $0 }
        guard !isPast else { return lines }
        if run.changesOmitted > 0 { lines.append("          and \(run.changesOmitted) more") }
        if let step = proposal.history.last, step.code == "gov.outflow_wait" {
            lines.append("WARNING   \(printable(step.reason))")
        }
        lines += sideEffectLines(proposal)
        if let error = run.error {
            lines.append("WARNING   it would fail now: \(reason(error))")
        }
        if let error = run.falseGuard {
            lines.append("WARNING   it would expire now: \(reason(error))")
        }
        return lines
            + run.unknownRecipients.map {
                "WARNING   the account \(printable($0)) has never been used"
            }
    }

    // MARK: Parts

    func sideEffectLines(_ proposal: ProposalJSON) -> [String] {
        proposal.actions.compactMap(sideEffect).map { "WARNING   \($0)" }
    }

    /// A consequence that the dry run's changes do not show.
    private func sideEffect(of action: ActionJSON) -> String? {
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

    private func deposit(_ proposal: ProposalJSON) -> String {
        "\(chain.text(proposal.deposit.sum)) of \(chain.text(proposal.deposit.required))"
    }

    /// `key: old → new`, records that mean nothing to people left out.
    private func changes(of proposal: ProposalJSON) -> [String] {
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

    private func tallyLines(_ proposal: ProposalJSON) -> [String] {
        guard let total = proposal.totalPower else { return [] }
        // A receipt without its archive has no count.
        let hasCount = proposal.tally.ballots.value > 0 || proposal.tally.cast.value == 0
        var lines = hasCount ? ["voters    \(proposal.tally.ballots.value)"] : []
        lines += rankingLines(proposal, total: total) + standingLines(proposal)
        if let tie = proposal.tieExplanation { lines.append("tie       \(printable(tie))") }
        return lines
            + proposal.tally.answers.map {
                "\($0.name.padding(to: 10))\(share($0.power, of: total))  \(chain.text($0.power))"
            }
            + VoteCount(proposal.tally, total: total).bars
            .filter { $0.name != "no veto" || proposal.vetoCountsAsNo != true }.map {
                $0.line(isOver: proposal.status != .voting, chain.text)
            } + secondCallLines(proposal)
    }

    private func secondCallLines(_ proposal: ProposalJSON) -> [String] {
        guard let call = proposal.tally.secondCall,
            call.started || proposal.status == .voting && !proposal.tally.passing
        else { return [] }
        return [
            "2nd call  needs \(chain.text(call.yesNeeded)) of yes and 80 % of the non-abstaining "
                + "votes, \(call.met ? "met" : "not met")"
                + (call.decisive ? "; the timelock is doubled" : "")
        ]
    }

    private func petitionLines(_ proposal: ProposalJSON) -> [String] {
        PetitionKind.allCases.compactMap { kind in
            let (petition, needed) = proposal.petition(kind)
            guard petition.open || petition.power > .zero else { return nil }
            return "petition  \(kind.name) \(chain.text(petition.power)) of \(chain.text(needed))"
                + (petition.open ? ", open" : "")
        }
    }

    private func reason(_ reason: ReasonJSON) -> String {
        "\(printable(reason.code)): \(names.relabel(printable(reason.message)))"
    }

    /// The dates that a vote would have.
    private func dates(_ proposal: ProposalJSON, from opening: Timestamp) -> String {
        let rules = proposal.rules
        let end = opening.advanced(by: rules.period.value)
        return ": until about \(WhenText.time(end))"
            + (rules.delay.value > 0 && proposal.history.last?.code != "gov.outflow_wait"
                ? " and \(WhenText.time(end.advanced(by: rules.delay.value)))" : "")
    }

    private func ratio(_ ratio: RatioJSON) -> String {
        ratio.denominator == 100
            ? "\(ratio.numerator) %" : "\(ratio.numerator)/\(ratio.denominator)"
    }

    /// Part of the total power in hundredths of a percent, without a fraction type.
    func share(_ power: Amount, of total: Amount) -> String {
        percentText(UInt128(power.value), of: UInt128(total.value))
    }
}

extension ProposalView {
    init(_ chain: ChainInfo, home: String?) {
        self.init(chain, NameBook(chain, home: home))
    }

    init(_ chain: ChainInfo, _ names: NameBook) {
        self.init(chain: chain, names: names, book: AssetBook(chain))
    }

    /// With the descriptions of the code that a proposal runs, and the assets that it names.
    ///
    /// - Parameter isSubmitted: false for a dry run's proposal, whose number may go to another.
    func knowing(_ proposal: ProposalJSON, _ client: Client, isSubmitted: Bool = true) async throws
        -> ProposalView
    {
        var view = self
        view.interfaces = await client.interfaces(for: proposal.actions)
        view.book = try await book.adding(in: proposal.actions, view.interfaces, client)
            .adding(in: proposal, client)
        for address in proposal.actions.compactMap({ $0.seatedCommittee(chain) })
        where !proposal.isOver {
            view.committees[address] = try await client.find(Routes.committee, address.text)
            view.names = await view.names.adding(in: view.committees[address], client, chain)
        }
        if isSubmitted, !proposal.isOver, !proposal.actions.isEmpty {
            // Nodes of release 0.4 lack the route.
            view.warnings =
                (try? await client.unverified(Routes.proposalWarnings, proposal.id))?
                .unmarked(.advice).warnings ?? []
        }
        for slate in proposal.slates ?? [] {
            view.slateSigners[slate.account] = try await client.get(
                Routes.account, slate.account.text
            )
            .authority.signers
            view.names = await view.names.adding(view.slateSigners[slate.account], client, chain)
        }
        // A stream's number in an earlier dry run may have gone to another proposal since.
        var shown = proposal
        shown.optionDryRuns = nil
        if proposal.status != .executed { shown.dryRun = nil }
        view.names = await view.names.adding(in: shown, client, chain)
        // An executed upgrade may still await its activation.
        for case .decision(.upgrade(_, let version, _, _)) in proposal.actions
        where !proposal.isOver || proposal.status == .executed {
            view.upgradeLines += await client.previewLines(of: version)
        }
        let recipients = JSON(sent: proposal.actions).values(named: "recipient").compactMap(\.text)
        for address in Set(recipients).sorted() where !proposal.isOver {
            guard (try? await client.get(Routes.contract, address)) != nil else {
                continue
            }
            view.paidContracts.append(address)
        }
        return view
    }
}

extension ProposalJSON {
    /// Whether nothing can happen to it any more.
    var isOver: Bool { status.value?.isFinal == true }

    fileprivate var draftPhase: String { election == nil ? "draft" : "nominations" }
}

extension TallyJSON {
    fileprivate var answers: [(name: String, power: Amount)] {
        [("yes", yes), ("no", no), ("abstain", abstain), ("veto", veto)]
    }
}

extension ProposalJSON {
    fileprivate var archiveLines: [String] {
        guard isReceipt else { return [] }
        guard let archive, !archive.missing.contains(where: { $0.text == "text" }) else {
            let advice =
                totalPower == nil ? "" : "; this node's archive lacks them, so try another node"
            return ["receipt   the chain no longer stores its text, actions and ballots" + advice]
        }
        let notes = [
            ("missing on this node", archive.missing),
            ("from a peer and unverified", archive.unverified),
        ]
        return ["archive   the chain keeps a receipt; the rest is from the node's archive"]
            + notes.filter { !$1.isEmpty }.map { note, parts in
                "archive   \(note): " + parts.map { printable($0) }.joined(separator: ", ")
            }
    }
}
