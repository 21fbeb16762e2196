import Chain
import Cryptography
import Ledger

// Members race to approve, execute and void motions, while elections replace them.
extension World {
    /// - Returns: the keys that must sign before the client's.
    func useCommittees(by transaction: inout Transaction, at node: SimulatedNode) -> [PublicKey] {
        (transaction.gasLimit, transaction.maxFee) = (1_000_000, Amount(10_000))
        guard chances.clients.chance(600) else { return useElection(by: &transaction, at: node) }
        let client = transaction.sender
        let own = CommitteeQueries.committees(.all, limit: 100, over: node.published).filter {
            $0.committee.roster.members.contains(client) && !$0.committee.isFrozen
        }
        transaction.actions =
            own.isEmpty
            ? [.committee(.create(name: "crew", drawRoster(with: client)))]
            : act(in: chances.clients.pick(own), as: client, at: node)
        return []
    }

    private func drawRoster(with client: Address) -> Roster {
        let others = cast.clients.map(\.address).filter {
            $0 != client && chances.clients.chance(700)
        }
        return Roster([client] + others.prefix(4), threshold: others.isEmpty ? 1 : 2)
    }

    private func act(in view: CommitteeView, as client: Address, at node: SimulatedNode) -> [Action]
    {
        guard let id = view.committee.queue.last?.motion, chances.clients.chance(800),
            let hash = CommitteeQueries.content(of: id, over: node.published)?.hash
        else { return openMotion(in: view.address, as: client) }
        let approval = Action.committee(.approve(id, contentHash: hash))
        switch chances.clients.below(20) {
        case 0: return [.committee(.resign(committee: view.address))]
        case 1...2: return [.committee(.withdraw(id))]
        case 3...5: return [.committee(.reject(id, contentHash: hash))]
        case 6...8: return [approval]
        default: return [approval, .committee(.execute(id, contentHash: hash))]
        }
    }

    /// The author funds a payment in the same transaction.
    private func openMotion(in committee: Address, as client: Address) -> [Action] {
        func open(_ action: Action) -> Action {
            let content = MotionContent(committee: committee, title: "Motion", actions: [action])
            return .committee(.open(content, lifetime: chances.clients.within(500...10_000)))
        }
        func pay(_ recipient: Address) -> Action {
            .transfer(to: recipient, asset: .native, amount: Amount(1_000_000))
        }
        switch chances.clients.below(10) {
        case 0 where !plan.revision.removesUnsafeActions: return [open(.committee(.dissolve))]
        case 1: return [open(.committee(.setMembers(drawRoster(with: client))))]
        default: return [pay(committee), open(pay(client))]
        }
    }

    private func useElection(by transaction: inout Transaction, at node: SimulatedNode)
        -> [PublicKey]
    {
        let deposit = cast.genesis.parameters.depositBase
        guard let proposal = liveProposal(isElection: true, at: node) else {
            let draft = ProposalDraft(
                title: "Board", body: "",
                decisions: [
                    .committee(.elect(ElectionPlan(name: "board", seats: 3, threshold: 2)))
                ],
                deposit: Amount(deposit.value * cast.genesis.parameters.row(.people).deposit))
            transaction.actions = [
                .community(.propose(ProposalSubmission(draft), discussion: 3_000))
            ]
            return []
        }
        guard proposal.status == .voting else {
            let action: CommitteeAction =
                chances.clients.chance(900)
                ? .stand(proposal.id, deposit: deposit) : .withdrawCandidacy(proposal.id)
            transaction.actions = [.committee(action)]
            return []
        }
        let list = CommitteeQueries.candidates(of: proposal.id, over: node.published)
        let first = chances.clients.pick(list.candidates)
        let second = chances.clients.pick(list.candidates.filter { $0 != first })
        guard proposal.vote?.approval == nil else {
            let approved = list.candidates.indices.filter {
                list.candidates[$0] == first || chances.clients.chance(800)
            }
            let ballot = ApprovalCast(
                proposal: proposal.id, contentHash: proposal.contentHash, candidatesHash: list.hash,
                approved: approved.map { UInt8($0) })
            transaction.actions = [.community(.castApproval(ballot))]
            return [sendAsVoter(on: proposal.id, &transaction)]
        }
        let ballot = AllocationCast(
            proposal: proposal.id, contentHash: proposal.contentHash, candidatesHash: list.hash,
            shares: [
                VoteShare(first.account, weight: 6_000), VoteShare(second.account, weight: 4_000),
            ])
        transaction.actions = [.committee(.castAllocation(ballot))]
        return [sendAsVoter(on: proposal.id, &transaction)]
    }
}

extension WorldPlan {
    var usesCommittees: Bool { revision.hasCommittees && load.committeePermille > 0 }
}
