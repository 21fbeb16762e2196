import Chain
import Cryptography
import StateTree

/// What a proposer wants to be true besides when a proposal is executed (<doc:Governance#Guards>).
enum Conditions {
    static func firstFalse(
        of conditions: [ProposalCondition], at block: BlockContext, in state: State
    ) -> Rejection? {
        let condition = conditions.first { !holds($0, at: block, in: state) }
        return condition.map { .decision(.conditionFalse($0)) }
    }

    private static func holds(
        _ condition: ProposalCondition, at block: BlockContext, in state: State
    ) -> Bool {
        switch condition {
        case .treasuryAtLeast(let asset, let amount):
            return Treasury.balance(of: asset, in: state) >= amount
        case .heightAtMost(let height):
            return block.height <= height
        case .executed(let id):
            let proposal: Proposal? = state.read(.proposal(id))
            return proposal?.status == .executed
        }
    }

    /// The form of a draft's conditions.
    static func check(_ conditions: [ProposalCondition], in state: State) throws(Rejection) {
        guard conditions.count <= ProposalCondition.countMax else {
            throw .decision(.tooManyConditions(count: UInt64(conditions.count)))
        }
        for case .executed(let id) in conditions {
            guard try Governance.proposal(id, in: state).status != .draft else {
                throw .community(.isDraft(id))
            }
        }
    }
}
