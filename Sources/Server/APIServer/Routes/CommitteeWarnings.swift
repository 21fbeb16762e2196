import API
import Chain
import Cryptography
import Ledger
import StateQueries
import StateTree

extension ReviewedMotion {
    func warnings(over state: some StateReader) -> [String] {
        let duplicates = duplicates(over: state)
        let hasDocuments = content.actions.contains { action in
            if case .proposeWithDocuments = action { return true }
            guard case .community(let action) = action else { return false }
            return action.submission?.documents.isEmpty == false
        }
        let warnings: [String?] = [
            duplicates.last { $0.end != nil }.map {
                "Motion \($0.id) has already made the same payments. Check that they are due again."
            },
            duplicates.first { $0.end == nil }.map {
                "Open motion \($0.id) makes the same payments. Executing both pays twice."
            },
            hasDocuments
                ? "Nodes accept the proposal's documents only after the motion executes. Get the "
                    + "files from its author, who must upload them then." : nil,
        ]
        return warnings.compactMap(\.self)
    }
}

extension Warnings {
    func unanimousCommittees(in actions: [Action]) -> [String] {
        var rosters: [Roster] = []
        for case .committee(.create(_, let roster)) in actions { rosters.append(roster) }
        for case .committee(.setMembers(let roster)) in actions { rosters.append(roster) }
        guard rosters.contains(where: { $0.members.count == $0.threshold }) else { return [] }
        return [
            "The threshold equals the number of members, so one resignation or lost account "
                + "freezes the committee and its funds permanently."
        ]
    }

    func committees(frozenBy transaction: Transaction, over state: some StateReader) -> [String] {
        transaction.actions.compactMap { action in
            guard case .committee(.resign(let address)) = action,
                let committee = CommitteeQueries.committee(address, over: state)?.committee,
                committee.roster.members.contains(transaction.sender)
            else { return nil }
            let spare = committee.members.count - Int(committee.threshold)
            if spare == 1, !committee.isElected {
                return "After you resign, every remaining member must approve each motion. One "
                    + "more resignation or lost account would lock the funds permanently."
            }
            guard spare == 0 else { return nil }
            return "Your resignation leaves fewer members than the threshold, which freezes the "
                + (committee.isElected
                    ? "committee until a proposal seats it again."
                    : "committee and its funds permanently. Change its members by motion instead.")
        }
    }

    func frozenCommittees(among recipients: [Address], over state: some StateReader) -> [String] {
        recipients.compactMap { CommitteeQueries.committee($0, over: state) }
            .filter { $0.committee.isFrozen && !$0.committee.isElected }
            .map {
                "\(node.chain.text($0.address).text) is a permanently frozen committee. Tokens "
                    + "sent to it are lost."
            }
    }
}
