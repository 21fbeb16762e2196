import Chain
import Ledger

/// A tie, and the rule that breaks it.
public struct TieJSON: Codable, Hashable, Sendable {
    /// In a ranked vote, the qualified options that no other option defeats.
    public let options: [UInt8]?
    /// `support` against `none`, then the `order` of the options. In a yes/no vote, the approval
    /// `threshold`.
    public let decidedBy: String

    init?(_ vote: ProposalVote?) {
        guard let vote, vote.approval == nil else { return nil }
        guard let ranked = vote.ranked else {
            let against = UInt128(vote.tally.no) + UInt128(vote.tally.veto)
            guard against > 0, against == vote.tally.yes else { return nil }
            (options, decidedBy) = (nil, "threshold")
            return
        }
        let winners = ranked.matrix.schulzeWinners(among: vote.qualifiedOptions)
        guard winners.count > 1 else { return nil }
        let support = winners.map(ranked.support).sorted(by: >)
        options = winners.map { UInt8($0) }
        decidedBy = support[0] > support[1] ? "support" : "order"
    }
}

extension ProposalJSON {
    /// Contains user text.
    package var tieExplanation: String? {
        guard let tie = tally.tie else { return nil }
        guard let tied = tie.options else {
            return "Yes and No are tied, and Yes must exceed the approval threshold."
        }
        return "Options \(tied.map(optionText).joined(separator: " and ")) are tied; "
            + (tie.decidedBy == "support"
                ? "the one with the most support wins."
                : "of those with the most support, the one listed first wins.")
    }

    /// A receipt keeps no labels.
    func optionText(_ index: UInt8) -> String {
        let label = (approvalLabels ?? options?.map(\.label))?.dropFirst(Int(index)).first
        return "\(Int(index) + 1)" + (label.map { " (\($0))" } ?? "")
    }
}
