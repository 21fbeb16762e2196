import Chain
import Codec
import Cryptography
import Ledger
import StateTree

extension AuditedChain {
    /// Recounts every open vote from its ballots.
    func auditVotes() throws(AuditFailure) {
        let open = GovernanceQueries.proposals(status: .voting, limit: 1_000, over: state).map(
            \.proposal)
        for track in Track.allCases {
            let count = State(over: state).read(.openCount(track), as: UInt64.self) ?? 0
            try require(
                count == open.count { $0.track == track }, "the slots of \(track) are miscounted")
        }
        for proposal in open {
            guard let vote = proposal.vote else { continue }
            let ballots = GovernanceQueries.ballots(of: proposal.id, limit: 1_000, over: state).map(
                \.ballot)
            let power = ballots.reduce(0) { $0 + $1.own + $1.received }
            try require(ballots.count == vote.ballots, "vote \(proposal.id) miscounts its ballots")
            try require(power <= vote.totalPower, "vote \(proposal.id) counts stake twice")
            guard vote.ranked == nil else { continue }
            try require(vote.tally.cast == power, "vote \(proposal.id) loses or gains power")
            for option in [\BallotAmounts.yes, \.no, \.abstain, \.veto] {
                let sum = ballots.reduce(0) { $0 + $1.amounts[keyPath: option] }
                try require(
                    sum == vote.tally[keyPath: option], "vote \(proposal.id) does not add up")
            }
        }
    }

}
