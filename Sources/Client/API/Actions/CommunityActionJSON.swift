import Chain
import Cryptography
import Texts

/// Actions for debate, ranked votes, funding, invitations and profiles.
public enum CommunityActionJSON: Codable, Sendable {
    /// The asset must be that of the stream.
    case payFromStream(
        stream: StreamID, to: AddressJSON, asset: AssetID, amount: Amount,
        paidBefore: Nullable<Amount>)
    case closeStream(stream: StreamID)
    case delegateFromStream(stream: StreamID, validator: AddressJSON, amount: Amount)
    /// `expires` is in milliseconds from now.
    case createInvitation(key: PublicKey, amount: Amount, expires: Number)
    case cancelInvitation(invitation: InvitationID)
    case acceptInvitation(invitation: InvitationID)
    case setProfile(name: String, statement: String, link: String)
    /// With `discuss` above 0 milliseconds, the proposal starts as a draft.
    case propose(
        title: String, body: String, actions: [ActionJSON], conditions: [ConditionJSON],
        deposit: Amount, documents: [DocumentJSON], options: [OptionJSON], discuss: Number)
    /// `deposit` is added to the draft's deposit.
    case reviseProposal(
        proposal: ProposalID, title: String, body: String, actions: [ActionJSON],
        conditions: [ConditionJSON], deposit: Amount, documents: [DocumentJSON],
        options: [OptionJSON])
    case comment(proposal: ProposalID, contentHash: Digest, replyTo: Nullable<Number>, text: String)
    /// The rank of each option, then of `none`; 1 is the best.
    case castRanking(proposal: ProposalID, contentHash: Digest, ranks: [UInt8], reason: String)

    enum CodingKeys: String, CodingKey, CaseIterable {
        case payFromStream, closeStream, delegateFromStream, createInvitation, cancelInvitation
        case acceptInvitation, setProfile, propose, reviseProposal, comment, castRanking
    }

    init(_ action: CommunityAction, _ chain: ChainDescription) {
        self =
            switch action {
            case .payFromStream(let id, let to, let funds, let paid):
                .payFromStream(
                    stream: id, to: chain.text(to), asset: funds.asset, amount: funds.amount,
                    paidBefore: Nullable(paid))
            case .closeStream(let id): .closeStream(stream: id)
            case .delegateFromStream(let id, let validator, let amount):
                .delegateFromStream(stream: id, validator: chain.text(validator), amount: amount)
            case .createInvitation(let key, let amount, let lifetime):
                .createInvitation(key: key, amount: amount, expires: Number(lifetime))
            case .cancelInvitation(let id): .cancelInvitation(invitation: id)
            case .acceptInvitation(let id): .acceptInvitation(invitation: id)
            case .setProfile(let profile):
                .setProfile(name: profile.name, statement: profile.statement, link: profile.link)
            case .propose(let submission, let discussion):
                ProposedJSON(submission, chain).proposal(discussion: discussion)
            case .revise(let id, let submission): ProposedJSON(submission, chain).revision(of: id)
            case .comment(let post):
                .comment(
                    proposal: post.proposal, contentHash: post.contentHash,
                    replyTo: Nullable(post.replyTo.map { Number($0) }), text: post.text)
            case .castRanking(let cast):
                .castRanking(
                    proposal: cast.proposal, contentHash: cast.contentHash,
                    ranks: cast.ranking.ranks, reason: cast.reason)
            }
    }

    var proposed: ProposedJSON? {
        switch self {
        case .propose(let title, let body, let all, let ifs, let sum, let files, let options, _),
            .reviseProposal(
                _, let title, let body, let all, let ifs, let sum, let files, let options):
            ProposedJSON(
                title: title, body: body, actions: all, conditions: ifs, deposit: sum,
                documents: files, options: options)
        case .payFromStream, .closeStream, .delegateFromStream, .createInvitation,
            .cancelInvitation, .acceptInvitation, .setProfile, .comment, .castRanking:
            nil
        }
    }

    private func submission(_ chain: ChainDescription) throws(IntentProblem) -> ProposalSubmission {
        guard let proposed else { preconditionFailure("only proposals have content: \(self)") }
        return ProposalSubmission(
            try proposed.draft(chain), documents: proposed.documents.map(\.value),
            options: proposed.options.map(\.value))
    }

    func value(_ chain: ChainDescription) throws(IntentProblem) -> CommunityAction {
        switch self {
        case .payFromStream(let id, let to, let asset, let amount, let paid):
            .payFromStream(
                id, to: try chain.address(to, "to"), AssetBalance(asset: asset, amount: amount),
                paidBefore: paid.wrappedValue)
        case .closeStream(let id): .closeStream(id)
        case .delegateFromStream(let id, let validator, let amount):
            .delegateFromStream(
                id, validator: try chain.address(validator, "validator"), amount: amount)
        case .createInvitation(let key, let amount, let expires):
            .createInvitation(key: key, amount: amount, lifetime: expires.value)
        case .cancelInvitation(let id): .cancelInvitation(id)
        case .acceptInvitation(let id): .acceptInvitation(id)
        case .setProfile(let name, let statement, let link):
            .setProfile(PublicProfile(name: name, statement: statement, link: link))
        case .propose(_, _, _, _, _, _, _, let discuss):
            .propose(try submission(chain), discussion: discuss.value)
        case .reviseProposal(let id, _, _, _, _, _, _, _): .revise(id, try submission(chain))
        case .comment(let id, let hash, let parent, let text):
            .comment(
                CommentPost(
                    proposal: id, contentHash: hash, replyTo: parent.wrappedValue?.value, text: text
                ))
        case .castRanking(let id, let hash, let ranks, let reason):
            .castRanking(
                RankingCast(
                    proposal: id, contentHash: hash, ranking: Ranking(ranks), reason: reason))
        }
    }
}

extension ProposedJSON {
    fileprivate init(_ submission: ProposalSubmission, _ chain: ChainDescription) {
        let draft = submission.draft
        self.init(
            title: draft.title, body: draft.body,
            actions: draft.decisions.map { ActionJSON($0, chain) },
            conditions: draft.conditions.map { ConditionJSON($0) }, deposit: draft.deposit,
            documents: submission.documents.map { DocumentJSON($0) },
            options: submission.options.map { OptionJSON($0) })
    }

    fileprivate func proposal(discussion: UInt64) -> CommunityActionJSON {
        .propose(
            title: title, body: body, actions: actions, conditions: conditions, deposit: deposit,
            documents: documents, options: options, discuss: Number(discussion))
    }

    fileprivate func revision(of id: ProposalID) -> CommunityActionJSON {
        .reviseProposal(
            proposal: id, title: title, body: body, actions: actions, conditions: conditions,
            deposit: deposit, documents: documents, options: options)
    }
}

extension ActionSentences {
    func sentence(_ action: CommunityActionJSON) -> String {
        switch action {
        case .payFromStream(let id, let to, let asset, let sum, let paid):
            "Pay \(amount(sum, asset)) from stream \(id) to \(account(to))"
                + (paid.wrappedValue.map { ", if it has paid \(amount($0, asset)) so far." } ?? ".")
        case .closeStream(let id): "Close stream \(id) and return its funds to the treasury."
        case .delegateFromStream(let id, let validator, let sum):
            "Stake \(native(sum)) from vesting stream \(id) with \(account(validator))."
        case .createInvitation(let key, let sum, let expires):
            "Give \(native(sum)) to whoever accepts the invitation with the key \(key) within "
                + "\(DurationText.print(expires.value))."
        case .cancelInvitation(let id): "Cancel invitation \(id) and take back its funds."
        case .acceptInvitation(let id): "Accept invitation \(id)."
        case .setProfile(let name, let statement, let link):
            profile("your public profile", name, statement, link)
        case .propose(let title, _, _, _, let deposit, _, _, let discuss):
            "Propose “\(line(title))” with a deposit of \(native(deposit))"
                + (discuss.value == 0
                    ? "." : ", as a draft to discuss for \(DurationText.print(discuss.value)).")
        case .reviseProposal(let id, let title, _, _, _, let deposit, _, _):
            "Replace draft \(id) with “\(line(title))”, adding \(native(deposit)) to its deposit."
        case .comment(let id, let hash, let parent, let text):
            (parent.wrappedValue.map { "Reply to comment \($0.value)" } ?? "Comment")
                + " on proposal \(id), for a charge to the treasury: “\(line(text))”. "
                + "The proposal's content hash is \(hash)."
        case .castRanking(let id, let hash, let ranks, let reason):
            "Vote \(Ranking(ranks).text()) on proposal \(id)" + ballotDetails(reason, hash)
        }
    }

    func profile(_ whose: String, _ name: String, _ statement: String, _ link: String) -> String {
        let fields = [("name", name), ("statement", statement), ("link", link)]
            .filter { !$1.isEmpty }.map { "\($0) “\(line($1))”" }
        return fields.isEmpty
            ? "Remove \(whose)." : "Set \(whose): \(fields.joined(separator: ", "))."
    }
}
