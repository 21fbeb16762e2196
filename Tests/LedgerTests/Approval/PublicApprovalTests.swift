import Chain
import Foundation
import Testing

@testable import Ledger

/// Real approval votes of the Python, Arbitrum, Uniswap and Optimism communities.
@Suite(.enabled(if: FileManager.default.fileExists(atPath: directory.path), "needs ../shared"))
struct PublicApprovalTests {
    private struct Election: Decodable {
        struct Result: Decodable {
            let qualified: [Int]
            let succeeds: Bool
        }

        let name: String
        let seats: UInt64
        let threshold: UInt8
        let cast: UInt64
        let abstain: UInt64
        let totals: [UInt64]
        let expectedAtHalf: Result
    }

    private struct Tallies: Decodable {
        let elections: [Election]
    }

    private let elections: [Election]

    init() throws {
        let data = try Data(contentsOf: directory.appending(path: "tallies.json"))
        elections = try JSONDecoder().decode(Tallies.self, from: data).elections
    }

    private func emptyVote(_ election: Election, approve: Ratio) -> ProposalVote {
        var row = Parameters.standard.row(.people)
        row.approve = approve
        var vote = ProposalVote(
            openedHeight: .genesis, openedAt: Timestamp(0), snapshot: .genesis,
            totalPower: election.cast, row: row)
        vote.approval = ApprovalTally(
            options: election.totals.map { _ in .init() }, capacity: election.seats,
            winnersMin: election.threshold)
        return vote
    }

    private func vote(_ election: Election, approve: Ratio) -> ProposalVote {
        var vote = emptyVote(election, approve: approve)
        vote.tally = BallotAmounts(yes: election.cast - election.abstain, abstain: election.abstain)
        vote.approval?.options = election.totals.map { .init(votes: $0) }
        return vote
    }

    @Test func `the totals give the expected winners`() {
        for election in elections {
            let expected = election.expectedAtHalf
            #expect(
                vote(election, approve: Ratio(1, 2)).winners
                    == (expected.succeeds ? expected.qualified.sorted() : []), "\(election.name)")
        }
        let seated = elections.map { vote($0, approve: Ratio(3, 5)).winners.count }
        #expect(elections.count == 12 && seated.count { $0 > 0 } == 9 && seated.reduce(0, +) == 37)
    }

    @Test func `the ballots of a security council election give its totals and winners`() throws {
        let election = try #require(elections.last)
        let file = directory.appending(path: "optimism-security-council-ballots.csv")
        let rows = try String(contentsOf: file, encoding: .utf8).split(whereSeparator: \.isNewline)
            .dropFirst().map { $0.split(separator: ",", omittingEmptySubsequences: false) }
        var vote = emptyVote(election, approve: Ratio(1, 2))
        for row in rows {
            let power = try #require(UInt64(row[0]))
            let approved = row[2].split(separator: " ").compactMap { UInt8($0) }
            let weights =
                row[2] == "abstain"
                ? BallotWeights(abstain: 10_000)
                : approved.isEmpty ? BallotWeights(no: 10_000) : BallotWeights(yes: 10_000)
            var ballot = Ballot(
                weights: weights, own: power, amounts: Tally.split(power, by: weights),
                height: .genesis, reason: "")
            ballot.approved = approved
            vote.add(ballot)
        }
        #expect(vote.winners == election.expectedAtHalf.qualified.sorted())
        // Each row's power is rounded down to whole tokens.
        for (option, total) in zip(vote.approval?.options ?? [], election.totals) {
            #expect((total - UInt64(rows.count)...total).contains(option.votes))
        }
    }
}

private let directory = URL(filePath: #filePath)
    .appending(path: "../../../../../shared/elections/approval").standardized
