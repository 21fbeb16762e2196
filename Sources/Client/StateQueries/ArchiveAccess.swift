import Chain
import Cryptography
import Ledger
import StateTree

/// The governance archive. A reader returns nothing for an entry that the node lacks.
public struct ArchiveAccess: Sendable {
    public var proposal: @Sendable (ProposalID) -> ArchivedProposal? = { _ in nil }
    public var ballots: @Sendable (ProposalID, _ after: Address?, _ limit: Int) -> [BallotView] = {
        _, _, _ in []
    }
    public var ballot: @Sendable (ProposalID, Address) -> Ballot? = { _, _ in nil }
    public var comment: @Sendable (ProposalID, UInt64) -> ProposalComment? = { _, _ in nil }
    public var revision: @Sendable (ProposalID, UInt64) -> ProposalRevision? = { _, _ in nil }
    /// The hashes of the texts that the operator hides.
    public var hiddenTexts: @Sendable () -> Set<Digest> = { [] }

    package init() {}

    /// Completes a receipt with the archive's record, if that matches it.
    package func restore(_ view: ProposalView) -> ProposalView {
        view.proposal.isReceipt ? proposal(view.proposal.id)?.restoring(view) ?? view : view
    }

    package func title(of id: ProposalID, over state: some StateReader) -> String? {
        GovernanceQueries.title(of: id, over: state) ?? proposal(id)?.content.title
    }
}
