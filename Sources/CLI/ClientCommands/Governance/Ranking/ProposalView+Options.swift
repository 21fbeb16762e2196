import API
import Chain
import CommandSupport
import Terminal

extension ProposalJSON {
    /// Empty unless the proposal is ranked.
    var labels: [String] { options?.map(\.label) ?? [] }

    /// A receipt keeps no labels, so it names the option by number.
    func label(of option: UInt8) -> String {
        option < labels.count ? printable(labels[Int(option)]) : "option \(Int(option) + 1)"
    }

    /// One option as if it were the whole proposal.
    func alone(_ option: Int) -> ProposalJSON {
        var proposal = self
        proposal.actions = (options ?? []).map(\.value).split(actions).dropFirst(option).first ?? []
        if dryRun == nil || winner.map(Int.init) != option {
            proposal.dryRun = optionDryRuns?.dropFirst(option).first
        }
        return proposal
    }
}

extension ProposalView {
    /// Each option with its actions, and with its dry run while it can still execute.
    func optionLines(_ proposal: ProposalJSON) -> [String] {
        proposal.labels.indices.flatMap { index in
            let (option, isWinner) = (proposal.alone(index), proposal.winner.map(Int.init) == index)
            let lines =
                decisionLines(option, isExecuted: isWinner && proposal.status == .executed)
                + slateLines(option) + (isWinner || !proposal.isOver ? runLines(of: option) : [])
            return ["option \(index + 1)  " + printable(proposal.labels[index])]
                + lines.map { "          " + $0 }
        }
    }

    private func slateLines(_ option: ProposalJSON) -> [String] {
        let actions = JSON(sent: option.actions)
        let own = ["manager", "reviewer"].flatMap(actions.values(named:)).compactMap(\.text)
        return (option.slates ?? []).filter { own.contains($0.account.text) }.flatMap { slate in
            let text = RightsText(chain: chain, names: names, book: book)
            let rows = slateSigners[slate.account].map(text.keys) ?? []
            return rows.map { $0.name.padding(to: 10) + $0.value }
                + (slate.signersChanged
                    ? [
                        "WARNING   its current or scheduled signers changed after submission"
                    ] : [])
        }
    }

    /// The head-to-head table, which precedes the tally of the leading option.
    func rankingLines(_ proposal: ProposalJSON, total: Amount) -> [String] {
        guard let ranked = proposal.tally.ranked else {
            return proposal.winner.map { ["winner    " + proposal.label(of: $0)] } ?? []
        }
        let keys = proposal.labels.indices.map { String($0 + 1) } + ["none"]
        func row(_ key: String, _ cells: [String]) -> String {
            "          " + key.padding(to: 6) + cells.map { $0.padding(to: 10) }.joined()
        }
        let rows = zip(keys.indices, ranked.matrix).map { index, cells in
            let shares = cells.indices.map { $0 == index ? "-" : share(cells[$0], of: total) }
            guard index < proposal.labels.count else { return row(keys[index], shares) }
            let qualifies = ranked.qualified.contains { $0 == index }
            return row(keys[index], shares) + (qualifies ? "yes" : "no").padding(to: 11)
                + printable(proposal.labels[index])
        }
        let result =
            ranked.leader.map { proposal.label(of: $0) + "; its tally against `none` follows" }
            ?? "none; the tally of the option with the most support follows"
        let isDecided = proposal.status != .voting && proposal.winner == ranked.leader
        return [
            "pairwise  the share of all voting power that prefers the row to the column",
            row("", keys) + "qualifies  option",
        ] + rows + [(isDecided ? "winner    " : "leader    ") + result]
    }
}
