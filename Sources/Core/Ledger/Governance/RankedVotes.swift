import Chain
import StateTree

// Each option is a yes/no vote against `none`, and the Schulze method picks among the options that
// pass (<doc:Community#Ranked-proposals>). The vote's tally follows the leader, so second calls,
// deposits and petitions need no rules of their own.
extension ProposalVote {
    /// The indexes of the options that can still win, and would pass as yes/no proposals.
    public var qualifiedOptions: [Int] {
        (0..<(ranked?.optionCount ?? 0)).filter(canWin).filter { option in
            var alone = self
            alone.follow(option)
            return alone.meetsThresholds
        }
    }

    /// For each alternative, as frozen at the opening.
    var spendTracks: [Track?] { ranked?.spendTracks ?? [spendTrack] }

    mutating func updateLeader() {
        guard let count = ranked else { return }
        let winners = count.matrix.schulzeWinners(among: qualifiedOptions)
        let others = (0..<count.optionCount).filter(canWin)
        let contenders = winners.isEmpty ? others : winners
        let best = contenders.reduce(contenders[0]) {
            count.support(for: $1) > count.support(for: $0) ? $1 : $0
        }
        ranked?.leader = winners.isEmpty ? nil : UInt8(best)
        follow(best)
    }

    private mutating func follow(_ option: Int) {
        guard let ranked else { return }
        (tally.yes, tally.no) = (ranked.support(for: option), ranked.opposition(to: option))
        spendTrack = ranked.spendTracks[option]
    }
}

extension Governance {
    /// Records the result of a ranked vote that closes. Signatures against an earlier winner do
    /// not count against a new one.
    static func declareWinner(of proposal: inout Proposal, in state: inout State) {
        let earlier = proposal.winner
        proposal.winner = proposal.vote?.ranked?.leader
        guard let winner = proposal.winner else { return }
        if earlier != nil, earlier != winner {
            proposal.vote?.ranked?.hasChangedWinner = true
            proposal.petitions.cancel = 0
        }
        state.emit(.community(.optionWon(proposal.id, option: winner)))
    }
}
