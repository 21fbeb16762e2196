import Chain

/// Decisions that execute together: all those of a proposal, those of one option, or some bids.
struct Alternative {
    let proposal: ProposalID
    let decisions: [Decision]
    let conditions: [ProposalCondition]
    /// Options share the limit, so that their dry runs cost no more than that of one proposal.
    let gasLimit: UInt64
}

extension ProposalContent {
    /// At least one. A funding round is one alternative, which counts with its whole budget.
    var alternatives: [Alternative] { alternatives(options.split(decisions)) }

    /// What gets a dry run: each alternative with its track, or each bid with that of the budget.
    func trials(on tracks: [Track?]) -> [(alternative: Alternative, spendTrack: Track?)] {
        guard let round = decisions.fundingRound else { return Array(zip(alternatives, tracks)) }
        return alternatives(round.decisions.map { [$0] }).map { ($0, tracks.first ?? nil) }
    }

    /// A funding round's winning bids; nil for any other proposal, and without winners.
    func winningBids(of proposal: Proposal) -> Alternative? {
        guard let bids = decisions.fundingRound?.decisions, !proposal.winners.isEmpty else {
            return nil
        }
        let won = bids.indices.filter { proposal.winners.contains(UInt8($0)) }
        return alternatives([won.map { bids[$0] }]).first
    }

    private func alternatives(_ lists: [[Decision]]) -> [Alternative] {
        lists.map {
            Alternative(
                proposal: id, decisions: $0, conditions: conditions,
                gasLimit: GasSchedule.proposalLimit / UInt64(lists.count))
        }
    }
}

extension Governance {
    /// What a proposal that has passed executes.
    static func approved(by proposal: Proposal, in state: State) -> Alternative {
        let content = content(of: proposal.id, in: state)
        if let bids = content.winningBids(of: proposal) { return bids }
        let all = content.alternatives
        let winner = Int(proposal.winner ?? 0)
        return all[state.require(winner < all.count, "the winner is an option") ? winner : 0]
    }
}
