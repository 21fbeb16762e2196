import Chain
import Cryptography
import Testing

@testable import Host

/// A peer's ballots for an election of two seats, whose only voter gave 60, 40 and 0 votes.
@Suite struct BallotSumTests {
    private typealias Shares = KeyValuePairs<UInt8, UInt16>

    /// Nil if the ballot is refused.
    private func addsUp(_ shares: Shares?, own: UInt64 = 100, isElection: Bool = true) -> Bool? {
        var vote = ProposalVote(
            openedHeight: Height(1), openedAt: Timestamp(0), snapshot: Height(1), totalPower: 1_000,
            row: Parameters(kind: .main).row(.people))
        (vote.ballots, vote.tally) = (1, BallotAmounts(yes: 100))
        if isElection { vote.election = ElectionTally(seats: 2, threshold: 2, votes: [60, 40, 0]) }
        var ballot = Ballot(
            weights: BallotWeights(yes: 10_000), own: own, amounts: vote.tally, height: Height(1),
            reason: "")
        ballot.allocation = shares.map {
            Allocation($0.map { VoteShare($0.key, weight: $0.value) })
        }
        var sum = BallotSum(of: vote)
        let isAccepted = sum.add(ballot, of: Address(module: 99))
        return isAccepted ? sum.addsUp : nil
    }

    @Test func `allocations must add up to every candidate's votes`() {
        #expect(addsUp([0: 6_000, 1: 4_000]) == true)
        #expect(addsUp([0: 6_000, 2: 4_000]) == false)
    }

    @Test func `a malformed allocation is refused before it is counted`() {
        let malformed: [Shares?] = [
            nil, [:], [3: 10_000], [0: 6_000, 0: 4_000], [0: .max, 1: .max],
            [0: 6_000, 1: 3_999, 2: 1],
        ]
        #expect(malformed.compactMap { addsUp($0) } == [])
        #expect(addsUp([0: 10_000], own: 101) == nil)
        #expect(addsUp([0: 10_000], own: .max) == nil)
        #expect(addsUp([0: 10_000], isElection: false) == nil)
    }
}
