import Chain
import Cryptography

/// An election's candidates and their deposits (<doc:Committees#Nominations>). The nomination
/// period is the proposal's draft phase.
enum Nominations {
    static func list(of id: ProposalID, in state: State) -> CandidateList {
        state.read(.committees(.candidates(id))) ?? CandidateList()
    }

    static func stand(
        in id: ProposalID, deposit: Amount, _ context: ActionContext, _ state: inout State
    ) throws(Rejection) {
        let (account, isLocked) = (context.sender, try isLocked(id, context, in: state))
        var list = list(of: id, in: state)
        var held = Amount.zero
        if let index = list.index(of: account) {
            held = list.candidates[index].deposit
            guard deposit > held else {
                throw .committee(.candidateDeposit(minimum: held.advanced(by: 1)))
            }
            list.candidates[index].deposit = deposit
        } else {
            guard !list.isFull || !isLocked else {
                throw .committee(.candidatesLocked(id))
            }
            let minimum = list.minimumDeposit(base: context.rules.parameters.depositBase)
            guard deposit >= minimum else { throw .committee(.candidateDeposit(minimum: minimum)) }
            if let index = list.nextDisplaced {
                refund(list.candidates.remove(at: index), id, wasDisplaced: true, in: &state)
            }
            list.candidates.append(Nominee(account, deposit: deposit))
        }
        try CommitteeDeposits.take(
            deposit.lowered(by: held.value), from: account, for: id, in: &state)
        store(list, of: id, in: &state)
        state.emit(.committee(.nominated(id, candidate: account, deposit: deposit)))
    }

    static func withdraw(from id: ProposalID, _ context: ActionContext, _ state: inout State)
        throws(Rejection)
    {
        var list = list(of: id, in: state)
        // Otherwise the deposits that displace a rival could be taken back in the same block.
        guard try !isLocked(id, context, in: state), !list.isFull else {
            throw .committee(.candidatesLocked(id))
        }
        guard let index = list.index(of: context.sender) else {
            throw .committee(.notCandidate(context.sender))
        }
        refund(list.candidates.remove(at: index), id, wasDisplaced: false, in: &state)
        store(list, of: id, in: &state)
    }

    /// Records the result, and takes the candidates' penalties.
    static func settle(_ proposal: Proposal, seating winners: [Int], in state: inout State) {
        guard proposal.isElection, let vote = proposal.vote else { return }
        var list = list(of: proposal.id, in: state)
        guard !winners.isEmpty || list.isFull else { return }
        let base = Decisions.parameters(in: state).depositBase
        var forfeited = Amount.zero
        for index in list.candidates.indices {
            let deposit = list.candidates[index].deposit
            // Crowding out all rivals must not be free, but standing at the minimum risks nothing.
            var atRisk = winners.isEmpty ? deposit.lowered(by: base.value) : .zero
            if let tally = vote.election {
                atRisk = winners.isEmpty || tally.isBelowMinimum(index) ? deposit : .zero
            }
            forfeited = forfeited.advanced(by: atRisk.value / 5)
            list.candidates[index].deposit = deposit.lowered(by: atRisk.value / 5)
            list.candidates[index].wasSeated = winners.contains(index)
        }
        store(list, of: proposal.id, in: &state)
        CommitteeDeposits.release(
            forfeited, to: ModuleAccounts.treasury, for: proposal.id, in: &state)
    }

    /// Pays a candidate's deposit back once the election has ended.
    ///
    /// - Returns: whether there was one to pay.
    static func claim(by account: Address, in proposal: Proposal, _ state: inout State) -> Bool {
        guard proposal.isElection, proposal.status.isFinal else { return false }
        var list = list(of: proposal.id, in: state)
        guard let index = list.index(of: account), list.candidates[index].deposit > .zero else {
            return false
        }
        CommitteeDeposits.release(
            list.candidates[index].deposit, to: account, for: proposal.id, in: &state)
        list.candidates[index].deposit = .zero
        // Without a vote, no ballot refers to the list and nothing has paid for keeping it.
        if proposal.vote == nil, proposal.outcome?.totalPower ?? 0 == 0 {
            list.candidates.remove(at: index)
        }
        store(list, of: proposal.id, in: &state)
        return true
    }

    private static func store(_ list: CandidateList, of id: ProposalID, in state: inout State) {
        state.write(.committees(.candidates(id)), list, removingIf: list.candidates.isEmpty)
    }

    /// Whether the last fifth of the period has begun, in which no candidate leaves the list.
    ///
    /// - Throws: unless nominations are open.
    private static func isLocked(_ id: ProposalID, _ context: ActionContext, in state: State)
        throws(Rejection) -> Bool
    {
        let proposal = try Governance.proposal(id, in: state)
        guard proposal.isElection else { throw .committee(.notElection(id)) }
        guard case .draft(let lock, let end) = proposal.phase, context.block.now < end else {
            throw .committee(.nominationsClosed(id))
        }
        return context.block.now >= lock
    }

    private static func refund(
        _ candidate: Nominee, _ id: ProposalID, wasDisplaced: Bool, in state: inout State
    ) {
        CommitteeDeposits.release(candidate.deposit, to: candidate.account, for: id, in: &state)
        state.emit(
            .committee(
                .candidacyEnded(id, candidate: candidate.account, wasDisplaced: wasDisplaced)))
    }
}
