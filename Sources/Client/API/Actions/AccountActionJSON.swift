import Chain
import Cryptography

extension AccountActionJSON {
    /// What it proposes, with documents or without; nil for any other action.
    var proposed: ProposedJSON? {
        if case .submitProposal(let title, let body, let all, let ifs, let deposit) = self {
            return ProposedJSON(
                title: title, body: body, actions: all, conditions: ifs, deposit: deposit)
        }
        guard
            case .proposeWithDocuments(let title, let body, let all, let ifs, let sum, let files) =
                self
        else { return nil }
        return ProposedJSON(
            title: title, body: body, actions: all, conditions: ifs, deposit: sum, documents: files)
    }
}

extension ActionSentences {
    func sentence(_ action: AccountActionJSON) -> String {
        switch action {
        case .transfer(let to, let asset, let sum): "Send \(amount(sum, asset)) to \(account(to))."
        case .addDeposit(let proposal, let sum):
            "Add \(native(sum)) to the deposit of proposal \(proposal)."
        case .castBallot(let proposal, let hash, let weights, let reason):
            "Vote \(answer(weights)) on proposal \(proposal)" + ballotDetails(reason, hash)
        case .cancelProposal(let proposal): "Withdraw proposal \(proposal)."
        case .claimDeposit(let proposal): "Claim the deposit refund of proposal \(proposal)."
        case .executeProposal(let proposal): "Retry executing proposal \(proposal)."
        case .signPetition(let proposal, let kind):
            kind == PetitionKind.reopen
                ? "Petition to reopen the vote on proposal \(proposal)."
                : "Petition to cancel proposal \(proposal)."
        case .setRepresentatives(let topic, let list): representatives(list, topic)
        case .claimStream(let stream): "Claim the vested amount of stream \(stream)."
        case .submitProposal(let title, _, _, _, let deposit),
            .proposeWithDocuments(let title, _, _, _, let deposit, _):
            "Propose “\(line(title))” with a deposit of \(native(deposit))."
        }
    }

    func ballotDetails(_ reason: String, _ contentHash: Digest) -> String {
        (reason.isEmpty ? "" : ", with the reason “\(line(reason))”")
            + ". The proposal's content hash is \(contentHash)."
    }

    private func answer(_ weights: WeightsJSON) -> String {
        let parts = [
            ("yes", weights.yes), ("no", weights.no), ("abstain", weights.abstain),
            ("veto", weights.veto),
        ].filter { $0.1 > 0 }
        guard parts.map(\.1) != [10_000], !parts.isEmpty else { return parts.first?.0 ?? "nothing" }
        return parts.map { "\(percent($0.1)) \($0.0)" }.joined(separator: ", ")
    }

    private func representatives(
        _ list: [RepresentativeJSON], _ topic: Name<TopicGroup>
    ) -> String {
        guard !list.isEmpty else { return "Remove your representatives on \(topic.text)." }
        let parts = list.map { "\(account($0.account)) (\(percent($0.weight)))" }
        return "Delegate your votes on \(topic.text), unless you vote yourself, to: "
            + parts.joined(separator: ", ") + "."
    }
}

// MARK: Parts

/// The fields of all actions that propose.
struct ProposedJSON {
    let title: String
    let body: String
    let actions: [ActionJSON]
    let conditions: [ConditionJSON]
    let deposit: Amount
    var documents: [DocumentJSON] = []
    var options: [OptionJSON] = []

    func draft(_ chain: ChainDescription) throws(IntentProblem) -> ProposalDraft {
        ProposalDraft(
            title: title, body: body,
            decisions: try actions.reading("actions") { json throws(IntentProblem) in
                try Decision(json, chain)
            },
            conditions: try conditions.reading("conditions") { json throws(IntentProblem) in
                try ProposalCondition(json, chain)
            },
            deposit: deposit)
    }
}

extension ChainDescription {
    func list(_ representatives: RepresentativeList) -> [RepresentativeJSON] {
        representatives.entries.map { RepresentativeJSON($0, self) }
    }
}
