import API
import Chain

/// An election's count, to which ballots can be added before they are sent.
struct ElectionForecast {
    let candidates: [AddressJSON]
    private(set) var tally: ElectionTally
    private let totalPower: UInt64
    private let minYes: Ratio
    private let followsVersionFour: Bool

    /// Nil unless the proposal is an election with a count.
    init?(_ proposal: ProposalJSON) {
        let ratio = proposal.rules.minYes
        guard let election = proposal.election, let tally = election.tally,
            let total = proposal.totalPower, ratio.denominator > 0
        else { return nil }
        (candidates, self.tally) = (election.candidates.map(\.account), tally)
        (totalPower, minYes) = (total.value, Ratio(ratio.numerator, ratio.denominator))
        // Both versions select the same winners in an election that has passed.
        followsVersionFour = election.restructures == nil && proposal.status != .executed
    }

    /// The indexes of those who are seated if the proposal meets its ordinary thresholds.
    var winners: [Int] {
        tally.winners(of: totalPower, minYes: minYes, keepingAssured: followsVersionFour).sorted()
    }

    /// The candidates with as many votes as the weakest winner, unless all of them win.
    var tied: [Int] {
        let winners = winners
        let least = winners.map { tally.votes[$0] }.min()
        let equal = tally.votes.indices.filter { tally.votes[$0] == least }
        return equal.allSatisfy(winners.contains) ? [] : equal
    }

    /// Replaces the voter's earlier ballot, or overrides the voter's representatives. An override
    /// can differ from the ledger's count by rounding.
    ///
    /// - Parameter shares: empty for No, Abstain and Veto.
    mutating func cast(_ shares: [VoteShareJSON], by voter: WeightJSON) {
        let replaced =
            voter.ballot.map { [($0.power, $0.allocation)] }
            ?? voter.lent.map { ($0.power, $0.allocation) }
        // The count and the weight may be from different blocks, so the arithmetic saturates.
        var votes = tally.votes.map { Amount($0) }
        for (index, part) in replaced.flatMap({ split($0, by: $1 ?? []) }) {
            votes[index] = votes[index].lowered(by: part)
        }
        for (index, part) in split(voter.cappedPower ?? voter.power, by: shares) {
            votes[index] = votes[index].advanced(by: part)
        }
        let minimum = tally.fixedMinimum
        tally = ElectionTally(
            seats: tally.seats, threshold: tally.threshold, votes: votes.map(\.value))
        tally.fixedMinimum = minimum
    }

    /// Whether a recount of these ballots gives every candidate's votes.
    func matches(_ ballots: [BallotJSON]) -> Bool {
        var votes = candidates.map { _ in Amount.zero }
        for (index, part) in ballots.flatMap({ split($0.power, by: $0.allocation ?? []) }) {
            votes[index] = votes[index].advanced(by: part)
        }
        return votes.map(\.value) == tally.votes
    }

    private func split(_ power: Amount, by shares: [VoteShareJSON]) -> [(Int, UInt64)] {
        let indexed = shares.compactMap { share in
            candidates.firstIndex(of: share.candidate)
                .map { VoteShare(UInt8(clamping: $0), weight: share.weight) }
        }
        return zip(indexed, Allocation(indexed).split(power.value)).map { (Int($0.candidate), $1) }
    }
}
