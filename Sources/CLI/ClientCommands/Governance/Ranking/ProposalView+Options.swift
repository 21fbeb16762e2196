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
    func optionLines(_ proposal: ProposalJSON) -> [Line] {
        proposal.labels.indices.flatMap { index -> [Line] in
            let (option, isWinner) = (proposal.alone(index), proposal.winner.map(Int.init) == index)
            let lines =
                decisionLines(option, isExecuted: isWinner && proposal.status == .executed)
                + slateLines(option) + (isWinner || !proposal.isOver ? runLines(of: option) : [])
            return [.title("option \(index + 1): \(printable(proposal.labels[index]))")] + lines
        } + [.gap]
    }

    private func slateLines(_ option: ProposalJSON) -> [Line] {
        let actions = JSON(sent: option.actions)
        let own = ["manager", "reviewer"].flatMap(actions.values(named:)).compactMap(\.text)
        return (option.slates ?? []).filter { own.contains($0.account.text) }.flatMap { slate in
            let text = RightsText(chain: chain, names: names, book: book)
            let rows = slateSigners[slate.account].map { text.keys($0) } ?? []
            return rows
                + (slate.signersChanged
                    ? [
                        Line.warning("its current or scheduled signers changed after submission")
                    ] : [])
        }
    }

    /// The head-to-head table, which precedes the tally of the leading option.
    func rankingLines(_ proposal: ProposalJSON, total: Amount) -> [Line] {
        guard let ranked = proposal.tally.ranked else {
            return proposal.winner.map { [Line.field("winner", proposal.label(of: $0))] } ?? []
        }
        let keys = proposal.labels.indices.map { String($0 + 1) } + ["none"]
        let rows = zip(keys.indices, ranked.matrix).map { index, cells in
            let shares = cells.indices.map { $0 == index ? "-" : share(cells[$0], of: total) }
            guard index < proposal.labels.count else {
                return Line.cells("", [keys[index]] + shares)
            }
            let qualifies = ranked.qualified.contains { $0 == index } ? "yes" : "no"
            return Line.cells("", [keys[index]] + shares + [qualifies, proposal.labels[index]])
        }
        let result =
            ranked.leader.map { proposal.label(of: $0) + "; its tally against `none` follows" }
            ?? "none; the tally of the option with the most support follows"
        let isDecided = proposal.status != .voting && proposal.winner == ranked.leader
        let whole = firstPreferences?.clampedSum ?? .zero
        let first = zip(firstPreferences ?? [], proposal.labels + ["none"]).map {
            Line.cells(
                "1st choice", [Self.bar($0, of: whole), share($0, of: whole), printable($1)])
        }
        return first + [
            .field("pairwise", "the share of all voting power that prefers the row to the column"),
            .cells("", [""] + keys + ["qualifies", "option"]),
        ] + rows + [.field(isDecided ? "winner" : "leader", result)] + finalistLines(proposal)
    }
}

extension Client {
    /// The power that ranks each option first, then `none`. A tie shares a ballot's power equally.
    /// Nil unless the ballots are few and add up to the tally, which has no counter for this.
    func firstPreferences(in proposal: ProposalJSON) async -> [Amount]? {
        let limit = 500
        guard let matrix = proposal.tally.ranked?.matrix,
            (1...UInt64(limit)).contains(proposal.tally.ballots.value),
            let list = try? await ballots(on: proposal, limit: limit)
        else { return nil }
        let rankings = list.compactMap { ballot in
            ballot.ranks.flatMap {
                $0.count == matrix.count ? (ranks: $0, power: ballot.power) : nil
            }
        }
        let recount = matrix.indices.map { row in
            matrix.indices.map { column in
                rankings.filter { $0.ranks[row] < $0.ranks[column] }.map(\.power).clampedSum
            }
        }
        guard recount == matrix, !rankings.isEmpty else { return nil }
        return matrix.indices.map { option in
            rankings.filter { $0.ranks[option] == 1 }
                .map { Amount($0.power.value / UInt64($0.ranks.count { $0 == 1 })) }.clampedSum
        }
    }
}
