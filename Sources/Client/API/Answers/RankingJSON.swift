import Chain
import Ledger

/// The count of a ranked vote. Options are identified by their index, counted from 0.
public struct RankedTallyJSON: Codable, Hashable, Sendable {
    /// The power that prefers the row to the column. The last row and column are `none`.
    public let matrix: [[Amount]]
    /// The options that can still win and would pass as yes/no proposals.
    public let qualified: [UInt8]
    /// The option that would win now; absent if none qualifies.
    public let leader: UInt8?

    init?(_ vote: ProposalVote?) {
        guard let vote, let ranked = vote.ranked else { return nil }
        let all = 0..<ranked.matrix.size
        matrix = all.map { row in all.map { Amount(ranked.matrix[row, over: $0]) } }
        qualified = vote.qualifiedOptions.map { UInt8($0) }
        leader = ranked.leader
    }
}

/// An account that an option would make a budget's manager or a grant's reviewer.
public struct SlateJSON: Codable, Sendable {
    public let account: AddressJSON
    /// Whether its current or scheduled signers have changed since the latest revision.
    public let signersChanged: Bool
}

extension Ranking {
    /// `b > a = c > none`. An option without a label is called `option 1`, `option 2` and so on.
    public func text(labels: [String] = []) -> String {
        let names = ranks.indices.map {
            $0 == ranks.count - 1 ? "none" : $0 < labels.count ? labels[$0] : "option \($0 + 1)"
        }
        return Set(ranks).sorted().map { rank in
            zip(names, ranks).filter { $1 == rank }.map(\.0).joined(separator: " = ")
        }.joined(separator: " > ")
    }
}
