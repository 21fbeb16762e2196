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
    public var motion: @Sendable (MotionID, _ withContent: Bool) -> ArchivedMotion? = { _, _ in nil
    }
    /// A committee's ended motions, newest first.
    public var motions: @Sendable (Address, _ before: MotionID, _ limit: Int) -> [MotionID] = {
        _, _, _ in []
    }
    public var executedMotions: @Sendable (_ transaction: Digest) -> [MotionID] = { _ in [] }
    /// Whether to serve only the motions that the state proves.
    package var needsProof = false
    /// The hashes of the texts that the operator hides.
    public var hiddenTexts: @Sendable () -> Set<Digest> = { [] }

    package init() {}

    /// Completes a receipt with the archive's record, if that matches it.
    package func restore(_ view: ProposalView) -> ProposalView {
        view.proposal.isReceipt ? proposal(view.proposal.id)?.restoring(view) ?? view : view
    }

    /// A motion from the state or, once it has left its committee's history, from the archive.
    package func view(of id: MotionID, at now: Timestamp, over state: some StateReader)
        -> MotionView?
    {
        CommitteeQueries.motion(id, at: now, over: state)
            ?? motion(id, false).flatMap {
                CommitteeQueries.motion(restoredFrom: $0, needsHash: needsProof, over: state)
            }
    }

    package func content(of motion: Motion, over state: some StateReader) -> MotionContent? {
        CommitteeQueries.content(of: motion.id, over: state)
            ?? self.motion(motion.id, true)?.content(of: motion)
    }

    package func title(of id: ProposalID, over state: some StateReader) -> String? {
        GovernanceQueries.title(of: id, over: state) ?? proposal(id)?.content.title
    }
}
