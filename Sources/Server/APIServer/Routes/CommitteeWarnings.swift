import API
import Chain
import Cryptography
import Ledger
import StateQueries
import StateTree

extension Warnings {
    func documents(in content: MotionContent) -> [String] {
        let hasDocuments = content.actions.contains { action in
            if case .proposeWithDocuments = action { return true }
            guard case .community(let action) = action else { return false }
            return action.submission?.documents.isEmpty == false
        }
        guard hasDocuments else { return [] }
        return [
            "Nodes accept the proposal's documents only after the motion executes. Get the files "
                + "from its author, who must upload them then."
        ]
    }

    func electedRepresentatives(in actions: [Action], over state: some StateReader) -> [String] {
        var accounts: Set<Address> = []
        for case .representation(let choice) in actions {
            accounts.formUnion(choice.representatives.entries.map(\.account))
        }
        return elected(among: accounts.sorted(), over: state).map {
            "Votes that you delegate to the committee \($0) pass to its next election's winners."
        }
    }

    func immediateBudgets(in decisions: [Decision], over state: some StateReader) -> [String] {
        var managers: Set<Address> = []
        for case .community(.budget(let manager, _, 0, _)) in decisions { managers.insert(manager) }
        return elected(among: managers.sorted(), over: state).map {
            "The committee \($0) can spend this whole budget at once, even after it loses an "
                + "election. A budget that is released gradually limits that risk."
        }
    }

    func election(_ proposal: ProposalView, over state: some StateReader) -> [String] {
        guard let content = proposal.content else { return [] }
        var warnings: [String] = []
        for case .committee(.elect(let plan)) in content.decisions {
            // Only elections under version 5 are classified.
            if proposal.isRestructuring != nil, !content.conditions.isEmpty {
                warnings.append(
                    "An election's conditions are checked only when its vote opens. They cannot "
                        + "stop the winners from being seated.")
            }
            if (1..<7 * Milliseconds.day).contains(plan.term),
                Queries.parameters(over: state).rulesKind != .development
            {
                warnings.append(
                    "The winners' term lasts less than a week. After it, the committee cannot act "
                        + "until another vote seats it.")
            }
        }
        return warnings
    }

    /// Their names, which are unique and have only letters, digits and hyphens.
    func elected(among accounts: [Address], over state: some StateReader) -> [String] {
        accounts.compactMap { CommitteeQueries.committee($0, over: state)?.committee }
            .filter(\.isElected).map(\.name)
    }

    func unanimousCommittees(in actions: [Action]) -> [String] {
        var rosters: [Roster] = []
        for case .committee(.create(_, let roster)) in actions { rosters.append(roster) }
        for case .committee(.setMembers(let roster)) in actions { rosters.append(roster) }
        guard rosters.contains(where: { $0.members.count == $0.threshold }) else { return [] }
        return [
            "The threshold equals the number of members, so the loss of one member "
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
                return "After you resign, every remaining member must approve each motion. The "
                    + "loss of one more would lock the funds permanently."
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
