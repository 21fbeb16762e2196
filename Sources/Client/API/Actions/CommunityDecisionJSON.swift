import Chain
import Cryptography
import Texts

/// One part of a grant.
public struct MilestoneJSON: Codable, Sendable {
    public let label: String
    public let asset: AssetID
    public let amount: Amount
    /// Milliseconds from the grant's creation until it can be paid.
    public let after: Number

    init(_ milestone: Milestone) {
        label = milestone.label
        asset = milestone.funds.asset
        amount = milestone.funds.amount
        after = Number(milestone.after)
    }

    var value: Milestone {
        Milestone(label, AssetBalance(asset: asset, amount: amount), after: after.value)
    }
}

extension DecisionJSON {
    init(_ decision: CommunityDecision, _ chain: ChainDescription) {
        self =
            switch decision {
            case .budget(let manager, let funds, let over, let lifetime):
                .budget(
                    manager: chain.text(manager), asset: funds.asset, amount: funds.amount,
                    over: Number(over), expires: Number(lifetime))
            case .grant(let recipient, let reviewer, let milestones, let lifetime):
                .grant(
                    recipient: chain.text(recipient), reviewer: chain.text(reviewer),
                    milestones: milestones.map { MilestoneJSON($0) }, expires: Number(lifetime))
            case .vesting(let plan):
                .vesting(
                    recipient: chain.text(plan.recipient), amount: plan.amount,
                    cliff: Number(plan.cliff), over: Number(plan.over))
            case .describe(let profile):
                .describe(name: profile.name, statement: profile.statement, link: profile.link)
            }
    }
}

extension ActionSentences {
    func list(_ milestones: [MilestoneJSON]) -> String {
        milestones.map {
            "\(amount($0.amount, $0.asset)) for “\(line($0.label))”"
                + ($0.after.value == 0 ? "" : " (not before \(period($0.after)))")
        }.joined(separator: ", ")
    }

    /// Voters could read `24m` as months.
    func period(_ span: Number) -> String {
        let text = DurationText.print(span.value)
        return text.hasSuffix("m") ? text + "in" : text
    }

    func expiry(after lifetime: Number) -> String {
        "Unspent funds return to the treasury after \(period(lifetime))."
    }
}
