import API
import Chain
import CommandSupport
import Cryptography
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
    var upgradeLines: [Line] = []
    var slateSigners: [AddressJSON: SignerSet] = [:]
    /// The committees whose members an unfinished proposal would replace.
    var committees: [AddressJSON: CommitteeJSON] = [:]
    /// The node's warnings about competing proposals and the accounts that are paid.
    var warnings: [String] = []
    /// The motions that an unfinished suspension holds, or can hold.
    var heldMotions: [WaitingMotionJSON] = []

    /// The treasury's balances, for an unfinished proposal with several payments.
    var treasury: [AssetID: Amount] = [:]
    /// In a ranked vote, the power that prefers each option most, then `none`.
    var firstPreferences: [Amount]?
    /// Whether somebody is about to sign, and so needs to see whole addresses.
    var isReview = true

    /// For amounts that nobody signs, such as voting power.
    var roundsAmounts = false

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
        case .deposit where proposal.deposit.missing == .zero: return "waiting for its vote to open"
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
        guard let shares = shares(proposal), proposal.status == .voting else { return line }
        let tally = proposal.tally
        if let count = tally.approval {
            return "\(line) · \(shares.turnout) turnout · \(count.winners.count) of "
                + "\(count.votes.count) \(proposal.optionNoun)s winning"
        }
        let prospect = tally.secondCall?.met == true ? ", heading for a second call" : ""
        return "\(line) · \(shares.yes) yes, \(shares.turnout) turnout · "
            + (tally.passing ? "passing" : "not passing" + prospect)
            + (tally.ranked?.leader.map { ": " + proposal.label(of: $0) } ?? "")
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
        let won = proposal.election == nil ? proposal.winners ?? [] : []
        let all =
            seated.map { "seated " + names.long($0.account.text) }
            + won.map { name(of: $0, in: proposal) + " won" } + changes
        return all.isEmpty ? [end] : all.map { "\(end): \($0)" }
    }

    /// Why it ended otherwise than by its execution; nil if its state says it all.
    func why(_ proposal: ProposalJSON) -> String? {
        if let count = lacks(proposal) { return count }
        guard let reason = proposal.result?.reason, !reason.isEmpty else { return nil }
        let isStale = reason.hasPrefix("gov.expected_differs")
        return names.relabel(printable(reason)) + (isStale ? staleParts(proposal) : "")
    }

    /// The first threshold that a failed vote missed, with figures; nil for any other end.
    private func lacks(_ proposal: ProposalJSON) -> String? {
        let isVetoed = proposal.status == .vetoed
        guard isVetoed || proposal.status == .rejected, let total = proposal.totalPower else {
            return nil
        }
        if proposal.tally.approval != nil, proposal.tally.quorum.met, !isVetoed {
            return "too few \(proposal.optionNoun)s had enough approval"
        }
        let reasons = VoteCount(proposal.tally, total: total).bars.compactMap { bar in
            !bar.isMet && (bar.kind == .veto) == isVetoed ? bar.text : nil
        }
        // Without a quorum, the other thresholds do not matter.
        return reasons.first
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
    ///   - documents: the lines about them, which follow the text.
    ///   - own: how the user's keys voted.
    ///   - outage: why it ended before anybody could vote.
    func lines(
        _ proposal: ProposalJSON, documents: [Line] = [], own: [Line] = [], outage: String? = nil,
        _ earliest: EarliestVote = .none
    ) -> [Line] {
        var lines = heading(proposal) + restructuringLines(proposal) + [.gap]
        lines += [.quote(proposal.body ?? ""), .gap]
        lines += documents + actionLines(proposal) + candidateLines(proposal)
        lines += dryRunLines(of: proposal) + proposal.archiveLines + debateLines(proposal)
        lines += [
            trackLine(proposal), .field("proposer", names.long(proposal.proposer.text)).verbose,
            .field("deposit", deposit(proposal)).verbose, .gap,
        ]
        lines += tallyLines(proposal) + own
        if let warning = earliest.warning { lines.append(.warning("\(warning) (unverified)")) }
        lines += oversightLines(proposal) + petitionLines(proposal)
        lines += historyLines(proposal).verbose + resultLines(proposal)
        if let outage, proposal.isOver {
            lines.append(Line.field("note", outage).verbose(if: proposal.status == .executed))
        }
        return lines + [.gap]
    }

    func heading(_ proposal: ProposalJSON) -> [Line] {
        var (state, style) = (line(proposal), Span.Style.plain)
        if proposal.status == .voting, proposal.tally.cast.value > 0 {
            let miss =
                proposal.tally.secondCall?.met == true ? "passing at a second call" : "not passing"
            state += " · " + (proposal.tally.passing ? "passing" : miss)
            style = proposal.tally.passing ? .good : .caution
        } else if proposal.isOver {
            state += proposal.result.map { " in block \($0.height)" } ?? ""
            style = proposal.status == .executed ? .good : .bad
        }
        return [
            .title("proposal \(proposal.id): \(printable(proposal.title))"),
            .sentence("\(state) · proposed by \(names.brief(proposal.proposer.text))", style),
        ]
    }

    func resultLines(_ proposal: ProposalJSON) -> [Line] {
        if proposal.status == .queued, let failure = proposal.failure {
            let attempts = failure.attempts == 1 ? "once" : "\(failure.attempts) times"
            return [.warning("\(reason(failure.error)) Tried \(attempts).", label: "FAILED")]
        }
        guard proposal.status == .executed else {
            return (proposal.isOver ? why(proposal) : nil).map { [.field("reason", $0)] } ?? []
        }
        let seated = proposal.election?.candidates.filter(\.seated) ?? []
        return seated.map { .field("seated", names.long($0.account.text)) }
    }

    func trackLine(_ proposal: ProposalJSON) -> Line {
        .field("track", "\(printable(proposal.track)), topic \(printable(proposal.group))").verbose
    }

    func rounded(_ amount: Amount) -> String {
        roundsAmounts ? RoundedAmount.print(chain.text(amount)) : chain.text(amount)
    }

    private func historyLines(_ proposal: ProposalJSON) -> [Line] {
        proposal.history.map { step in
            let phase = step.status == .draft ? proposal.draftPhase : printable(step.status)
            let reason = step.reason.isEmpty ? "" : ": \(names.relabel(printable(step.reason)))"
            return .cells(
                "history", [WhenText.time(step.timeMs), "block \(step.height)", phase + reason])
        }
    }

    private func debateLines(_ proposal: ProposalJSON) -> [Line] {
        var lines: [Line] = []
        if let count = proposal.revisions?.count.value, count > 1 {
            let command = NextCommand.text(["gov", "diff", "\(proposal.id)"])
            lines.append(.field("revision", "\(count): \(command)").hint)
        }
        if let count = proposal.comments?.count.value {
            let command = NextCommand.text(["gov", "comments", "\(proposal.id)"])
            lines.append(.field("comments", "\(count): \(command)").hint)
        }
        return lines
    }

    /// The start of a body, for a review.
    static func excerpt(of body: String) -> [Line] { [.quote(body, linesMax: 4)] }

    private func deposit(_ proposal: ProposalJSON) -> String {
        "\(chain.text(proposal.deposit.sum)) of \(chain.text(proposal.deposit.required))"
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
        if !proposal.isOver, proposal.actions.flatMap(\.payments).count > 1 || proposal.isRound {
            let balances = try await client.get(Routes.treasury).balances
            view.treasury = Dictionary(balances.map { ($0.asset, $0.amount) }) { $1 }
        }
        if isSubmitted, !proposal.isOver, !proposal.isPoll {
            view.warnings =
                (try? await client.unverified(Routes.proposalWarnings, proposal.id))?
                .unmarked(.advice).warnings ?? []
        }
        if let committee = proposal.suspension?.committee, let opening = proposal.opensAtMs,
            !proposal.isOver
        {
            view.heldMotions = try await WaitingMotions().read(of: committee, client, chain)
                .map(\.value).filter { $0.first.wait?.endMs ?? opening > opening }
            view.names = await view.names.adding(
                in: view.heldMotions.flatMap { $0.second.payees.prefix(3) }, client, chain)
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

extension ProposalJSON {
    fileprivate var archiveLines: [Line] {
        guard isReceipt else { return [] }
        guard let archive, !archive.missing.contains(where: { $0.text == "text" }) else {
            let advice =
                totalPower == nil ? "" : "; this node's archive lacks them, so try another node"
            let text = "the chain no longer stores its text, actions and ballots" + advice
            return [.field("receipt", text)]
        }
        let notes = [
            ("missing on this node", archive.missing),
            ("from a peer and unverified", archive.unverified),
        ]
        let source = "the chain keeps a receipt; the rest is from the node's archive"
        return [Line.field("archive", source).verbose]
            + notes.filter { !$1.isEmpty }.map { note, parts in
                .field("archive", "\(note): " + parts.map { printable($0) }.joined(separator: ", "))
            }
    }
}
