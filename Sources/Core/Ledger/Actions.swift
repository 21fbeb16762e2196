import Chain
import StateTree

/// One action of a transaction.
enum Actions {
    static func perform(
        _ action: Action, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        try Pauses.check(action, context)
        switch action {
        case .transfer(let recipient, let asset, let amount):
            try Transfers.send(amount, of: asset, to: recipient, context, in: &state)
        case .submitProposal(let draft):
            try Governance.submit(ProposalSubmission(draft), context, in: &state)
        case .proposeWithDocuments(let draft, let documents):
            guard !documents.isEmpty else { throw .governance(.documentCount(0)) }
            try Governance.submit(
                ProposalSubmission(draft, documents: documents), context, in: &state)
        case .addDeposit(let proposal, let amount):
            try Governance.addDeposit(amount, to: proposal, context, in: &state)
        case .castBallot(let ballot):
            try Governance.cast(ballot, context, in: &state)
        case .cancelProposal(let proposal):
            try Governance.cancel(proposal, context, in: &state)
        case .claimDeposit(let proposal):
            try Governance.claim(proposal, context, in: &state)
        case .staking(let action):
            let before = state.balance(of: context.sender)
            try Staking.perform(action, context, in: &state)
            Vesting.repay(
                from: context.sender, above: before, at: context.block.headerTime, in: &state)
        case .claimStream(let stream):
            try Streams.claim(stream, context, in: &state)
        case .representation(let action):
            try Representation.set(action, context, in: &state)
        case .executeProposal(let proposal):
            try Governance.executeAgain(proposal, context, in: &state)
        case .signPetition(let signature):
            try Governance.sign(signature, context, in: &state)
        case .contract(let action):
            try Contracts.perform(action, CallOrigin(context), in: &state)
        case .token(let action):
            try Tokens.perform(action, context, in: &state)
        case .account(let action):
            try Custodies.perform(action, context, in: &state)
        case .community(let action): try perform(action, context, in: &state)
        case .committee(let action): try Committees.perform(action, context, in: &state)
        case .misplaced(let decision): throw .notAnAccountAction(decision.name)
        }
    }

    private static func perform(
        _ action: CommunityAction, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        switch action {
        case .payFromStream(let id, let recipient, let funds, let paid):
            try ManagedStreams.pay(
                funds, from: id, to: recipient, paidBefore: paid, context, in: &state)
        case .closeStream(let id): try ManagedStreams.close(id, context, in: &state)
        case .delegateFromStream(let id, let validator, let amount):
            try Vesting.delegate(amount, from: id, to: validator, context, in: &state)
        case .createInvitation(let key, let amount, let lifetime):
            try Invitations.create(
                key: key, amount: amount, lifetime: lifetime, context, in: &state)
        case .cancelInvitation(let id): try Invitations.cancel(id, context, in: &state)
        case .acceptInvitation(let id): try Invitations.accept(id, context, in: &state)
        case .setProfile(let profile): try Profiles.set(profile, context, in: &state)
        case .propose(let submission, let discussion):
            try Governance.submit(submission, discussion: discussion, context, in: &state)
        case .revise(let id, let submission):
            try Debate.revise(id, to: submission, context, in: &state)
        case .comment(let post): try Debate.comment(post, context, in: &state)
        case .castRanking(let cast): try Governance.cast(cast, context, in: &state)
        case .castApproval(let cast): try Governance.cast(cast, context, in: &state)
        }
    }
}
