import Codec

/// The voting power that prefers each candidate to each other one. Its size does not depend on the
/// number of ballots, and no cell overflows, because none exceeds the total power.
public struct PairwiseMatrix: Hashable, Sendable {
    public let size: Int
    private var cells: [UInt64]

    public init(size: Int) {
        self.size = size
        cells = [UInt64](repeating: 0, count: size * size)
    }

    init(size: Int, from reader: inout ByteReader) throws(DecodeError) {
        self.init(size: size)
        for index in cells.indices { cells[index] = try reader.read() }
    }

    func encode(into writer: inout ByteWriter) {
        for cell in cells { writer.write(cell) }
    }

    public subscript(preferred: Int, over other: Int) -> UInt64 { cells[preferred * size + other] }

    public mutating func add(_ power: UInt64, along ranking: Ranking) {
        update(along: ranking) { $0 += power }
    }

    public mutating func subtract(_ power: UInt64, along ranking: Ranking) {
        update(along: ranking) { $0 -= power }
    }

    private mutating func update(along ranking: Ranking, _ change: (inout UInt64) -> Void) {
        precondition(ranking.ranks.count == size, "a counted ranking is complete")
        for (row, rank) in ranking.ranks.enumerated() {
            for (column, other) in ranking.ranks.enumerated() where rank < other {
                change(&cells[row * size + column])
            }
        }
    }

    /// The candidates that no other candidate defeats by a stronger path, with margins as link
    /// strengths (Schulze, "The Schulze Method of Voting", section 2). Never empty unless
    /// `candidates` is.
    public func schulzeWinners(among candidates: [Int]) -> [Int] {
        var paths = candidates.map { a in
            candidates.map { b in self[a, over: b] - min(self[a, over: b], self[b, over: a]) }
        }
        let all = candidates.indices
        for via in all {
            for from in all {
                for to in all {
                    paths[from][to] = max(paths[from][to], min(paths[from][via], paths[via][to]))
                }
            }
        }
        return all.filter { a in all.allSatisfy { paths[a][$0] >= paths[$0][a] } }
            .map { candidates[$0] }
    }
}
