import Chain
import Codec
import Cryptography
import Ledger

/// Recounts the ballots that a peer sends. The chain keeps only their totals, so this shows that
/// they add up, but not who cast them.
struct BallotSum {
    private let vote: ProposalVote
    private(set) var last: Address?
    private(set) var count: UInt64 = 0
    private var power: UInt128 = 0
    private var tally = BallotAmounts.zero
    private var matrix: PairwiseMatrix?
    private var election: ElectionTally?
    private var approval: ApprovalTally?

    init(of vote: ProposalVote) {
        (self.vote, approval) = (vote, vote.approval?.emptied)
        matrix = vote.ranked.map { PairwiseMatrix(size: $0.matrix.size) }
        election = vote.election.map {
            ElectionTally(seats: $0.seats, threshold: $0.threshold, votes: $0.votes.map { _ in 0 })
        }
    }

    var isFinished: Bool { count == vote.ballots }

    /// A ranked vote's yes and no are those of one option, so its matrix is compared instead.
    var addsUp: Bool {
        guard let matrix else {
            return tally == vote.tally && election == vote.election
                && approval?.options == vote.approval?.options
        }
        return matrix == vote.ranked?.matrix && tally.abstain == vote.tally.abstain
            && tally.veto == vote.tally.veto
    }

    /// - Returns: false if the ballot cannot be the next of this vote.
    mutating func add(_ ballot: Ballot, of voter: Address) -> Bool {
        let own = UInt128(ballot.own) + UInt128(ballot.received)
        power += own
        guard !isFinished, power <= vote.totalPower, ballot.amounts.cast <= own,
            last?.bytes.lexicographicallyPrecedes(voter.bytes) ?? true,
            ballot.ranking.map({ $0.ranks.count == matrix?.size }) ?? true,
            hasValidAllocation(ballot), hasValidApprovals(ballot)
        else { return false }
        (last, count) = (voter, count + 1)
        // The total power bounds every sum.
        for option in [\BallotAmounts.yes, \.no, \.abstain, \.veto] {
            tally[keyPath: option] += ballot.amounts[keyPath: option]
        }
        if let ranking = ballot.ranking { matrix?.add(ballot.power, along: ranking) }
        if let allocation = ballot.allocation { election?.add(ballot.power, by: allocation) }
        approval?.add(ballot.power, to: ballot.approved)
        return true
    }

    private func hasValidApprovals(_ ballot: Ballot) -> Bool {
        guard !ballot.approved.isEmpty else { return approval == nil || ballot.amounts.yes == 0 }
        return approval?.accepts(ballot.approved) == true && ballot.amounts.yes == ballot.power
    }

    /// In an election, a ballot has Yes power only through an allocation of all its power.
    private func hasValidAllocation(_ ballot: Ballot) -> Bool {
        guard let election else { return ballot.allocation == nil }
        guard let allocation = ballot.allocation else { return ballot.amounts.yes == 0 }
        return allocation.fits(election) && ballot.amounts.yes == ballot.power
    }
}
