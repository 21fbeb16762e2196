import Chain
import StateTree

/// Drafts, revisions and comments (<doc:Community#Debate>). Their texts go into events, and the
/// proposal keeps only the hash chains that authenticate them.
enum Debate {
    static let discussionMax = 14 * Milliseconds.day

    /// The last fifth allows no revisions, so that readers can respond to the final text.
    static func draftPhase(lasting length: UInt64, _ context: ActionContext) throws(Rejection)
        -> ProposalPhase
    {
        let isDevelopment = context.rules.parameters.rulesKind == .development
        let shortest = isDevelopment ? Milliseconds.second : Milliseconds.hour
        guard (shortest...discussionMax).contains(length) else {
            throw .community(.discussionLength)
        }
        let end = context.block.now.advanced(by: length)
        return .draft(revisableUntil: end.lowered(by: length / 5), until: end)
    }

    static func revise(
        _ id: ProposalID, to submission: ProposalSubmission, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        let old = try Governance.proposal(id, in: state)
        guard old.proposer == context.sender else { throw .governance(.notProposer(id)) }
        // Candidates have committed deposits to the election as it was proposed.
        guard !old.isElection, submission.draft.decisions.election == nil else {
            throw .committee(.electionNotRevisable(id))
        }
        guard case .draft(let deadline, _) = old.phase, context.block.now < deadline else {
            throw .community(.notRevisable(id))
        }
        guard old.revisions.count < ProposalRevision.countMax else {
            throw .community(.tooManyRevisions(id))
        }
        // First, so that replaced documents do not raise the price of the new ones.
        Governance.removeContent(of: id, in: &state)
        let checked = try CheckedSubmission(
            submission, as: id, isDraft: true, deposited: old.deposit.sum, context, in: &state)
        checked.store(in: &state)
        var proposal = old
        proposal.contentHash = checked.contentHash
        (proposal.group, proposal.track) = (checked.kind.group, checked.kind.track)
        proposal.deposit.required = checked.kind.requiredDeposit
        publish(checked, of: &proposal, at: context.block, in: &state)
        if submission.draft.deposit > .zero {
            try Governance.takeDeposit(
                submission.draft.deposit, of: context.sender, for: &proposal, in: &state)
        }
        Governance.store(proposal, replacing: old, in: &state)
    }

    static func publish(
        _ checked: CheckedSubmission, of proposal: inout Proposal, at block: BlockContext,
        in state: inout State
    ) {
        let revision = ProposalRevision(
            number: proposal.revisions.count + 1, previous: proposal.revisions.hash,
            height: block.height, time: block.headerTime, content: checked.content,
            documents: checked.documents?.documents ?? [])
        proposal.revisions = HashChain(through: revision)
        state.emit(.community(.revised(revision)))
    }

    /// Moves drafts whose discussion is over to the deposit stage.
    static func endDiscussions(at block: BlockContext, rules: Rules, in state: inout State) {
        let due = Governance.due(
            from: { .community(.draftEnd($0, $1)) }, at: block, Governance.expiriesPerBlock,
            in: state)
        for id in due {
            Governance.step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                guard !Elections.lacksCandidates(proposal, in: state) else {
                    // As for a withdrawn draft, which would otherwise have a free alternative.
                    try Governance.forfeitFifth(&proposal, in: &state)
                    proposal.deposit.refund = .fourFifths
                    return Governance.move(
                        &proposal, to: .ended(.expired), .tooFewCandidates, at: block, in: &state)
                }
                let until = block.now.advanced(by: rules.parameters.depositPeriod)
                Governance.move(&proposal, to: .collecting(until: until), at: block, in: &state)
                Governance.lineUpIfMet(&proposal, at: block)
            }
        }
    }

    static func comment(_ post: CommentPost, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let old = try Governance.proposal(post.proposal, in: state)
        guard !old.isReceipt else { throw .community(.commentsClosed(old.id)) }
        guard post.contentHash == old.contentHash else {
            throw .governance(.contentDiffers(old.id))
        }
        guard !post.text.isEmpty else { throw .community(.commentEmpty) }
        if let parent = post.replyTo, parent == 0 || parent > old.comments.count {
            throw .community(.unknownComment(number: parent))
        }
        let charge = CommentPost.charge(forBytes: post.text.utf8.count, context.rules.parameters)
        try Transfers.transfer(
            charge, of: .native, from: context.sender, to: ModuleAccounts.treasury, as: .charge,
            for: old.id, in: &state)
        let comment = ProposalComment(
            post, by: context.sender, after: old.comments, height: context.block.height,
            time: context.block.headerTime)
        var proposal = old
        proposal.comments = HashChain(through: comment.header)
        state.emit(.community(.commented(comment)))
        Governance.store(proposal, replacing: old, in: &state)
    }
}
