import Chain

/// Decisions that execute together: all those of a yes/no proposal, or those of one option.
struct Alternative {
    let proposal: ProposalID
    let decisions: [Decision]
    let conditions: [ProposalCondition]
    /// Options share the limit, so that their dry runs cost no more than that of one proposal.
    let gasLimit: UInt64
}

extension ProposalContent {
    /// At least one.
    var alternatives: [Alternative] {
        let lists = options.split(decisions)
        return lists.map {
            Alternative(
                proposal: id, decisions: $0, conditions: conditions,
                gasLimit: GasSchedule.proposalLimit / UInt64(lists.count))
        }
    }
}

extension Governance {
    /// What a proposal that has passed executes.
    static func approved(by proposal: Proposal, in state: State) -> Alternative {
        let all = content(of: proposal.id, in: state).alternatives
        let winner = Int(proposal.winner ?? 0)
        return all[state.require(winner < all.count, "the winner is an option") ? winner : 0]
    }
}
