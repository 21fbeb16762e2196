import Chain
import Ledger

/// What an account voted on; the fields of its ballot stand beside these.
public struct VotedProposalJSON: Codable, Sendable {
    public let proposal: ProposalID
    public let title: String
    public let status: Name<ProposalStatus>
    /// Absent unless the proposal is ranked.
    public let options: [OptionJSON]?
    /// What the indexes in `approved` stand for: labels, or the candidates' addresses.
    public let labels: [String]?
}

public typealias AccountBallotJSON = Joined<VotedProposalJSON, BallotJSON>

extension AccountBallotJSON {
    public init(_ view: VotedProposalView, _ chain: ChainDescription) {
        let labels =
            view.approvalLabels ?? view.candidates?.candidates.map { chain.text($0.account).text }
        self.init(
            VotedProposalJSON(
                proposal: view.proposal, title: view.title, status: Name(view.status),
                options: view.options.isEmpty ? nil : view.options.map { OptionJSON($0) },
                labels: view.ballot.ballot.approved.isEmpty ? nil : labels),
            BallotJSON(view.ballot.voter, view.ballot.ballot, among: view.candidates, chain))
    }
}
