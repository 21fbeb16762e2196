import Chain
import Cryptography
import StateTree

/// For one warm-up after the upgrade to version 7, a vote's snapshot still shows the
/// representatives that elected committees had. Such a vote overrides them when it opens.
enum FormerRepresentatives {
    /// Call this for every vote that opens, because `areOverridden` relies on it.
    static func override(
        in proposal: Proposal, _ vote: inout ProposalVote, _ state: inout State
    ) throws(Rejection) {
        guard spansUpgrade(vote, in: state) else { return }
        let rules = Rules(over: state.base)
        for entry in state.entries(in: .electedCommittees, limit: .max) {
            let committee = Address(Array(entry.key.suffix(32)))
            let held = try state.searching { state, count throws(Rejection) in
                var prices = StakePrices(at: vote.snapshot)
                return try VotingPower.held(
                    by: committee, proposal.group, &prices, in: state, counting: count)
            }
            _ = try Governance.override(
                held.lent, of: committee, on: proposal, &vote, rules, in: &state)
        }
    }

    /// Whether the vote's opening has already overridden this voter's representatives.
    static func areOverridden(of voter: Address, in vote: ProposalVote, _ state: State) -> Bool {
        spansUpgrade(vote, in: state) && state.contains(.committees(.elected(voter)))
    }

    private static func spansUpgrade(_ vote: ProposalVote, in state: State) -> Bool {
        guard let end: Height = state.read(.committees(.representationEnd)) else { return false }
        return vote.snapshot < end && end <= vote.openedHeight
    }
}
