extension Action {
    /// The proposal on which this action casts a ballot of any kind. The switch has no default, so
    /// that a new kind of ballot cannot silently miss its reserved block space.
    public var ballotProposal: ProposalID? {
        switch self {
        case .castBallot(let cast): cast.proposal
        case .community(.castRanking(let cast)): cast.proposal
        case .committee(.castAllocation(let cast)): cast.proposal
        case .transfer, .claimStream, .submitProposal, .proposeWithDocuments, .addDeposit,
            .cancelProposal, .claimDeposit, .executeProposal, .representation, .signPetition,
            .staking, .contract, .token, .account, .misplaced,
            .community(.payFromStream), .community(.closeStream), .community(.delegateFromStream),
            .community(.createInvitation), .community(.cancelInvitation),
            .community(.acceptInvitation), .community(.setProfile), .community(.propose),
            .community(.revise), .community(.comment),
            .committee(.create), .committee(.setMembers), .committee(.dissolve),
            .committee(.resign), .committee(.open), .committee(.approve), .committee(.reject),
            .committee(.execute), .committee(.withdraw), .committee(.stand),
            .committee(.withdrawCandidacy):
            nil
        }
    }
}
