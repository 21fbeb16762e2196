import Chain
import Cryptography
import Ledger
import StateTree

extension Generator {
    // MARK: Committees

    var committees: [CommitteeView] {
        addressBook?.committees ?? CommitteeQueries.committees(.all, limit: 20, over: state)
    }

    func committee(where fits: (CommitteeView) -> Bool = { !$0.committee.isFrozen })
        -> (address: Address, member: Address)
    {
        let view = dice.usually(committees.filter(fits)) ?? dice.usually(committees)
        return (view?.address ?? account(), member(of: view?.committee))
    }

    func roster() -> Roster {
        let members = dice.list(upTo: 4) {
            dice.oneIn(4) ? recipient() : dice.pick(Community.accounts)
        }
        let threshold = dice.number(1, UInt64(members.count / 2 + 1))
        return Roster(members, threshold: UInt8(clamping: threshold))
    }

    func resign() -> Move {
        let found = committee()
        return (found.member, .committee(.resign(committee: found.address)))
    }

    func appointment() -> Appointment {
        Appointment(name: electedName(), roster: roster(), term: term())
    }

    private func isUnused(_ view: CommitteeView) -> Bool {
        !view.committee.isElected && !view.committee.isFrozen && view.committee.queue.isEmpty
            && Queries.balance(of: view.address, over: state) == .zero
    }

    private func member(of committee: Committee?) -> Address {
        dice.usually(committee?.roster.members ?? []) ?? account()
    }

    /// Few names, so that committees are seated again.
    func electedName() -> String { dice.usually(["board", "council"]) ?? text() }

    private func term() -> UInt64 { dice.oneIn(2) ? 0 : duration() &* 20 }

    // MARK: Motions

    func openMotion() -> Move {
        let (content, author) = motion(
            dice.oneIn(2) ? .setProfile : dice.pick(ActionType.ofAccounts))
        return (author, .committee(.open(content, lifetime: duration() &* 4)))
    }

    /// A motion of the committee that is most likely to be entitled to its first action.
    func motion(_ kind: ActionType) -> (content: MotionContent, author: Address) {
        var found = kind == .dissolveCommittee ? committee(where: isUnused) : committee()
        var own = self
        own.actors = [found.address]
        let move = own.action(kind)
        if let holder = committees.first(where: { $0.address == move.sender }) {
            found = (holder.address, member(of: holder.committee))
        }
        let more = dice.oneIn(8) ? [own.action(dice.pick(ActionType.ofAccounts)).action] : []
        let content = MotionContent(
            committee: found.address, title: text(), actions: [move.action] + more)
        return (content, found.member)
    }

    func onMotion(_ action: (MotionID, Digest) -> CommitteeAction) -> Move {
        let id = motionID()
        let view = CommitteeQueries.motion(id, at: chain.head.timestamp, over: state)
        return (
            dice.pick([view?.motion.author ?? account(), member(of: view?.committee)]),
            .committee(action(id, view?.motion.contentHash ?? .zero))
        )
    }

    func motionID() -> MotionID {
        dice.usually(committees.flatMap(\.committee.queue))?.motion
            ?? CommitteeQueries.lastMotion(over: state).lowered(by: dice.number(0, 1, 2))
    }

    /// Opens, approves and executes the next motion, which random steps alone would rarely do.
    func passage(of content: MotionContent, by author: Address) -> [SignedTransaction] {
        let id = CommitteeQueries.lastMotion(over: state).advanced(by: 1)
        let roster = CommitteeQueries.committee(content.committee, over: state)?.committee.roster
        var opening = [Action.committee(.open(content, lifetime: Motion.defaultLifetime))]
        if !content.actions.contains(where: { ActionType($0).needsMotion }) {
            let gift = Amount(2_000 * Community.token)
            opening.append(.transfer(to: content.committee, asset: .native, amount: gift))
        }
        let approvals = (roster?.members ?? []).filter { $0 != author }.map {
            chain.transaction([.committee(.approve(id, contentHash: content.hash))], from: $0)
        }
        let execution = chain.transaction(
            [.committee(.execute(id, contentHash: content.hash))], from: author)
        return ([chain.transaction(opening, from: author)] + approvals + [execution])
            .map { chain.signed($0) }
    }

    /// Opens the next motion, on which members repeat and change votes, resign and withdraw.
    func contestedMotion() -> [SignedTransaction] {
        let id = CommitteeQueries.lastMotion(over: state).advanced(by: 1)
        let (content, author) = motion(.setProfile)
        let record = CommitteeQueries.committee(content.committee, over: state)?.committee
        let choices: [CommitteeAction] = [
            .approve(id, contentHash: content.hash), .approve(id, contentHash: content.hash),
            .reject(id, contentHash: content.hash), .execute(id, contentHash: content.hash),
            .resign(committee: content.committee),
        ]
        let moves =
            [(author, CommitteeAction.open(content, lifetime: Motion.defaultLifetime))]
            + (0..<4).map { _ in (member(of: record), dice.pick(choices)) }
            + (dice.oneIn(2) ? [(author, .withdraw(id))] : [])
        return moves.map { chain.signed(chain.transaction([.committee($1)], from: $0)) }
    }

    // MARK: Elections

    func electionPlan() -> ElectionPlan {
        let seats = dice.number(1, 2, 3)
        return ElectionPlan(
            name: electedName(), seats: UInt8(clamping: seats),
            threshold: UInt8(clamping: dice.number(seats / 2 + 1)), term: term())
    }

    /// An election needs a nomination period.
    func propose(_ kind: DecisionKind) -> Action {
        guard kind == .electCommittee else { return .submitProposal(draft(kind)) }
        let period = chain.genesis.parameters.row(.text).period
        return .community(
            .propose(ProposalSubmission(draft(kind)), discussion: dice.number(period / 4, period)))
    }

    func stand() -> Move {
        let (id, base) = (election(.draft).id, chain.parameters.depositBase.value)
        return (
            account(), .committee(.stand(id, deposit: Amount(dice.number(base, base &* 2 &+ 1))))
        )
    }

    func withdrawCandidacy() -> Move {
        let found = election(.draft)
        return (candidate(in: found.list), .committee(.withdrawCandidacy(found.id)))
    }

    func claimCandidateDeposit() -> Move {
        let found = election(dice.pick([.executed, .expired, .rejected]))
        return (candidate(in: found.list), .claimDeposit(found.id))
    }

    func castAllocation() -> Move {
        let (found, part) = (election(.voting), basisPoints())
        let shares = (part == 0 ? [10_000] : [part, 10_000 &- part]).map {
            VoteShare(candidate(in: found.list), weight: $0)
        }
        let cast = AllocationCast(
            proposal: found.id, contentHash: found.hash, candidatesHash: found.list.hash,
            shares: shares, reason: text())
        return (account(), .committee(.castAllocation(cast)))
    }

    private func election(_ status: ProposalStatus)
        -> (id: ProposalID, hash: Digest, list: CandidateList)
    {
        let found = proposal { $0.isElection && $0.status == status }
        return (found.id, found.hash, CommitteeQueries.candidates(of: found.id, over: state))
    }

    private func candidate(in list: CandidateList) -> Address {
        dice.usually(list.candidates)?.account ?? account()
    }
}

extension ProposalView {
    /// Like the proposal's `approval`. It approves every option, or splits evenly among the first
    /// candidates.
    var approval: Action {
        if let count = proposal.vote?.approval { return ballot(approving: count.options.indices) }
        guard let list = candidates, let seats = proposal.vote?.election?.seats else {
            return proposal.approval
        }
        let chosen = list.candidates.prefix(Int(seats))
        let shares = chosen.enumerated().map {
            VoteShare($1.account, weight: UInt16((10_000 + $0) / chosen.count))
        }
        let cast = AllocationCast(
            proposal: proposal.id, contentHash: proposal.contentHash, candidatesHash: list.hash,
            shares: shares)
        return .committee(.castAllocation(cast))
    }
}
