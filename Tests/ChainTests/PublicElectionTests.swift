import Chain
import Foundation
import Testing

/// The Debian project's votes and the examples of julien-boudry/Condorcet, with published results.
@Suite struct PublicElectionTests {
    private static let directory = URL(filePath: #filePath).appending(
        path: "../../../../shared/elections"
    ).standardized

    private struct Election: Decodable {
        struct Vote: Decodable {
            let weight: UInt64
            let groups: [[Int]]

            init(from decoder: any Decoder) throws {
                var pair = try decoder.unkeyedContainer()
                (weight, groups) = (try pair.decode(UInt64.self), try pair.decode([[Int]].self))
            }
        }

        let id: String
        let options: Int
        let ballots: [Vote]
        let winners: [Int]
        let winnersByMargin: [Int]?
        let dropped: [Int]?
        let matrix: [[UInt64]]?
    }

    @Test(
        .enabled(
            if: FileManager.default.fileExists(atPath: directory.path),
            "needs ../shared/elections"),
        arguments: ["ranked-debian.jsonl", "ranked-schulze.jsonl"])
    func `the count reproduces the published matrices and winners`(file: String) throws {
        let lines = try Data(contentsOf: Self.directory.appending(path: file)).split(separator: 10)
        try #require(lines.count > 10)
        for election in try lines.map({ try JSONDecoder().decode(Election.self, from: $0) }) {
            let all = 0..<election.options
            var matrix = PairwiseMatrix(size: all.count)
            for vote in election.ballots {
                let ranks = all.map { option in
                    vote.groups.firstIndex { $0.contains(option) } ?? all.count
                }
                matrix.add(vote.weight, along: Ranking(ranks.map { UInt8($0 + 1) }))
            }
            if let published = election.matrix {
                #expect(
                    all.map { a in all.map { matrix[a, over: $0] } } == published, "\(election.id)")
            }
            let winners = matrix.schulzeWinners(
                among: all.filter { election.dropped?.contains($0) != true })
            #expect(
                winners == (election.winnersByMargin ?? election.winners).sorted(), "\(election.id)"
            )
        }
    }
}
