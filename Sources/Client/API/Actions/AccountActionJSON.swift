import Chain
import Cryptography

/// What an account asks for about its balances and proposals.
public enum AccountActionJSON: Codable, Sendable {
    case transfer(to: AddressJSON, asset: AssetID, amount: Amount)
    case submitProposal(
        title: String, body: String, actions: [ActionJSON], conditions: [ConditionJSON],
        deposit: Amount)
    case addDeposit(proposal: ProposalID, amount: Amount)
    case castBallot(
        proposal: ProposalID, contentHash: Digest, weights: WeightsJSON, reason: String)
    case cancelProposal(proposal: ProposalID)
    case claimDeposit(proposal: ProposalID)
    case executeProposal(proposal: ProposalID)
    case signPetition(proposal: ProposalID, kind: Name<PetitionKind>)
    case setRepresentatives(topic: Name<TopicGroup>, representatives: [RepresentativeJSON])
    case claimStream(stream: StreamID)
    case proposeWithDocuments(
        title: String, body: String, actions: [ActionJSON], conditions: [ConditionJSON],
        deposit: Amount, documents: [DocumentJSON])

    enum CodingKeys: String, CodingKey, CaseIterable {
        case transfer, submitProposal, addDeposit, castBallot, cancelProposal, claimDeposit
        case executeProposal, signPetition, setRepresentatives, claimStream
        case proposeWithDocuments
    }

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

    func value(_ chain: ChainDescription) throws(IntentProblem) -> Action {
        switch self {
        case .transfer(let to, let asset, let amount):
            return .transfer(to: try chain.address(to, "to"), asset: asset, amount: amount)
        case .submitProposal(let title, let body, let actions, let conditions, let deposit):
            let proposed = ProposedJSON(
                title: title, body: body, actions: actions, conditions: conditions,
                deposit: deposit)
            return .submitProposal(try proposed.draft(chain))
        case .proposeWithDocuments(let title, let body, let all, let ifs, let sum, let documents):
            let proposed = ProposedJSON(
                title: title, body: body, actions: all, conditions: ifs, deposit: sum)
            return .proposeWithDocuments(try proposed.draft(chain), documents.map(\.value))
        case .addDeposit(let proposal, let amount):
            return .addDeposit(proposal: proposal, amount: amount)
        case .castBallot(let proposal, let hash, let weights, let reason):
            return .castBallot(
                BallotCast(
                    proposal: proposal, contentHash: hash, weights: BallotWeights(weights),
                    reason: reason))
        case .cancelProposal(let proposal): return .cancelProposal(proposal)
        case .claimDeposit(let proposal): return .claimDeposit(proposal)
        case .executeProposal(let proposal): return .executeProposal(proposal)
        case .signPetition(let proposal, let kind):
            return .signPetition(
                PetitionSignature(proposal: proposal, kind: try kind.known("kind")))
        case .setRepresentatives(let topic, let list):
            return .representation(
                RepresentationAction(
                    group: try topic.known("topic"),
                    representatives: try list.reading("representatives") {
                        item throws(IntentProblem) in
                        Representative(
                            account: try chain.address(item.account, "account"),
                            weight: item.weight)
                    }))
        case .claimStream(let stream): return .claimStream(stream)
        }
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
                try ProposalCondition(json)
            },
            deposit: deposit)
    }
}

/// How a ballot splits its power, in basis points.
public struct WeightsJSON: Codable, Hashable, Sendable {
    public let yes: UInt16
    public let no: UInt16
    public let abstain: UInt16
    public let veto: UInt16

    init(_ weights: BallotWeights) {
        yes = weights.yes
        no = weights.no
        abstain = weights.abstain
        veto = weights.veto
    }
}

/// Who votes with a part of another one's stake; the weight in basis points.
public struct RepresentativeJSON: Codable, Sendable {
    public let account: AddressJSON
    public let weight: UInt16
}

extension ChainDescription {
    func list(_ representatives: RepresentativeList) -> [RepresentativeJSON] {
        representatives.entries.map {
            RepresentativeJSON(account: text($0.account), weight: $0.weight)
        }
    }
}

extension BallotWeights {
    fileprivate init(_ json: WeightsJSON) {
        self.init(yes: json.yes, no: json.no, abstain: json.abstain, veto: json.veto)
    }
}
