extension Action {
    /// What it proposes, with documents or without; nil for any other action.
    public var proposalDraft: ProposalDraft? {
        if case .submitProposal(let draft) = self { return draft }
        if case .proposeWithDocuments(let draft, _) = self { return draft }
        if case .community(let action) = self { return action.submission?.draft }
        return nil
    }

    /// What a refusal calls it. Receipts store these names, so one differs from the API's.
    public var name: String {
        actionType == .setRepresentatives ? "representation" : actionType.rawValue
    }

    /// Nil for a misplaced decision, which no account may sign.
    private var definition: ActionDefinition? {
        if case .misplaced = self { return nil }
        return actionType.definition
    }

    /// The first rules whose nodes can decode it; no block of older ones may have it.
    public var revision: Revision {
        if case .misplaced(let decision) = self { return decision.revision }
        let since = actionType.definition.since
        if case .committee(.open(let content, _)) = self {
            return content.actions.map(\.revision).reduce(since, max)
        }
        return proposalDraft?.decisions.map(\.revision).reduce(since, max) ?? since
    }

    /// What a session key needs for it; nil for what only signers may do.
    public var permission: Session.Permission? { definition?.permission }

    /// What its sender meant to do, whether or not it came to that.
    public var activity: Activity { definition?.activity ?? .votes }

    /// The module whose pause stops the action.
    public var pausableModule: PausableModule? {
        if case .transfer(_, let asset, _) = self, asset != .native { return .assets }
        return definition?.pausedBy
    }

    /// The proposal on which this action casts a ballot of any kind, and so gets reserved block
    /// space.
    public var ballotProposal: ProposalID? {
        if case .castBallot(let cast) = self { return cast.proposal }
        if case .community(.castRanking(let cast)) = self { return cast.proposal }
        if case .community(.castApproval(let cast)) = self { return cast.proposal }
        if case .committee(.castAllocation(let cast)) = self { return cast.proposal }
        return nil
    }

    public var isAllowedInMotion: Bool { definition?.places.contains(.motion) ?? false }

    /// Whether it lets a key or a guardian act for the sender, and so needs a `rightsVersion`.
    public var changesRights: Bool { definition?.traits.contains(.changesRights) ?? false }
}
