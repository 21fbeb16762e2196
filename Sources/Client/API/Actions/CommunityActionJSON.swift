import Chain
import Cryptography
import Texts

extension CommunityActionJSON {
    var proposed: ProposedJSON? {
        switch self {
        case .propose(let title, let body, let all, let ifs, let sum, let files, let options, _),
            .reviseProposal(
                _, let title, let body, let all, let ifs, let sum, let files, let options):
            ProposedJSON(
                title: title, body: body, actions: all, conditions: ifs, deposit: sum,
                documents: files, options: options)
        default: nil
        }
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
        case .castApproval(let id, let hash, let candidates, let approved, let reason):
            "Approve only \(candidates.wrappedValue == nil ? "option" : "candidate")"
                + (approved.count == 1 ? " " : "s ")
                + approved.map { "\(Int($0) + 1)" }.joined(separator: ", ")
                + " of proposal \(id)" + ballotDetails(reason, hash)
                + (candidates.wrappedValue.map { " The candidate list's hash is \($0)." } ?? "")
        }
    }

    func profile(_ whose: String, _ name: String, _ statement: String, _ link: String) -> String {
        let fields = [("name", name), ("statement", statement), ("link", link)]
            .filter { !$1.isEmpty }.map { "\($0) “\(line($1))”" }
        return fields.isEmpty
            ? "Remove \(whose)." : "Set \(whose): \(fields.joined(separator: ", "))."
    }
}
