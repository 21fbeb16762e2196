import Chain
import Ledger

/// The count of an approval vote. Options, bids and candidates are identified by their index,
/// counted from 0.
public struct ApprovalTallyJSON: Codable, Hashable, Sendable {
    /// The power that approves each option.
    public let votes: [Amount]
    /// What an option needs for the track's approval and Minimum Yes, at the present turnout.
    public let needed: Amount
    /// The options that can still win and would pass as yes/no proposals, ascending.
    public let qualified: [UInt8]
    /// The options that would win now, ascending.
    public let winners: [UInt8]
    /// The seats, the most winners, or the budget in base units.
    public let capacity: Amount
    /// What the winners take of the capacity.
    public let used: Amount

    init?(_ vote: ProposalVote?) {
        guard let vote, let approval = vote.approval else { return nil }
        votes = approval.options.map { Amount($0.votes) }
        let approve = vote.row.approve
        let share = multiplyDividingDown(
            UInt64(clamping: vote.tally.nonAbstaining), UInt64(approve.numerator),
            by: UInt64(approve.denominator))
        let minimum = MissingPower(.zero, total: vote.totalPower, row: vote.row).minYes
        needed = max(Amount(share ?? .max).advanced(by: 1), Amount(UInt64(clamping: minimum)))
        qualified = vote.approvedOptions.map { UInt8($0) }
        winners = vote.winners.map { UInt8($0) }
        capacity = Amount(approval.capacity)
        used = Amount(winners.reduce(0) { $0 + approval.options[Int($1)].cost })
    }
}

extension ProposalJSON {
    /// What an approval poll or a funding round offers. Contains user text.
    package var approvalLabels: [String]? {
        if case .decision(.approvalPoll(let options, _)) = actions.first {
            return options.map(\.label)
        }
        guard case .decision(.fundingRound(_, _, let bids)) = actions.first else { return nil }
        return bids.map(\.label)
    }

    /// Whether the proposal executes nothing.
    package var isPoll: Bool {
        actions.allSatisfy { if case .decision(.approvalPoll) = $0 { true } else { false } }
    }
}
