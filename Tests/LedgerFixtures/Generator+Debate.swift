import Chain
import Ledger

extension Generator {
    func proposeDraftOrChoice() -> Action {
        let period = chain.genesis.parameters.row(.text).period
        return .community(.propose(submission(), discussion: dice.number(0, 2 * period)))
    }

    func submission() -> ProposalSubmission {
        let files = dice.oneIn(8) ? documents() : []
        guard !dice.oneIn(3) else { return ProposalSubmission(draft(), documents: files) }
        let kind = dice.pick(DecisionKind.allCases)
        let lists = (0..<2 + dice.below(3)).map { _ in dice.oneIn(3) ? [decision(kind)] : [] }
        let options = lists.enumerated().map {
            ProposalOption(
                dice.usually(["\($0)"]) ?? text(), actionCount: dice.oneIn(40) ? 1 : UInt8($1.count)
            )
        }
        let decisions = Array(lists.joined())
        let deposit = try? GovernanceQueries.classify(decisions, over: state).requiredDeposit
        return ProposalSubmission(
            ProposalDraft(
                title: text(), body: "", decisions: decisions, deposit: deposit ?? amount()),
            documents: files, options: options)
    }

    func comment() -> Action {
        let found = proposal { _ in true }
        let parent = dice.oneIn(3) ? dice.number(1, 2) : nil
        return .community(
            .comment(
                CommentPost(
                    proposal: found.id, contentHash: found.hash, replyTo: parent, text: text())))
    }

    func castRanking() -> Action {
        let found = proposal { $0.status == .voting && $0.vote?.ranked != nil }
        let count = GovernanceQueries.proposal(found.id, over: state)?.content?.options.count ?? 0
        let garbage = Ranking(dice.list(upTo: 9) { UInt8(truncatingIfNeeded: dice.number(1, 2)) })
        let ranking = dice.oneIn(6) ? garbage : dice.ranking(of: count)
        return .community(
            .castRanking(RankingCast(proposal: found.id, contentHash: found.hash, ranking: ranking))
        )
    }
}

extension Dice {
    /// A complete ranking, often with ties, that accepts most options.
    func ranking(of optionCount: Int) -> Ranking {
        let scores = (0..<optionCount).map { _ in 2 * below(6) } + [pick([-1, 5, 7, 9, 11, 11])]
        return Ranking(scores.map { score in UInt8(Set(scores).count { $0 <= score }) })
    }
}

extension Proposal {
    /// A Yes vote, or a ranking that accepts every option in the listed order.
    var approval: Action {
        guard let count = vote?.ranked?.optionCount else {
            return .castBallot(
                BallotCast(
                    proposal: id, contentHash: contentHash, weights: BallotWeights(yes: 10_000)))
        }
        let ranking = Ranking(Array(1...UInt8(count + 1)))
        return .community(
            .castRanking(RankingCast(proposal: id, contentHash: contentHash, ranking: ranking)))
    }
}
