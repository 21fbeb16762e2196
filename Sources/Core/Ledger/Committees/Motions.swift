import Chain
import Cryptography

/// A committee's queue of pending transactions (<doc:Committees#Motions>).
///
/// Invariant: a motion executes only while it is in its committee's queue. It leaves the queue
/// before its actions run, and every change of members empties the queue. So it executes at most
/// once, and all its votes are those of current members.
enum Motions {
    static func open(
        _ content: MotionContent, lifetime: UInt64, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let (address, author, block) = (content.committee, context.sender, context.block)
        try content.check()
        guard (1...Motion.lifetimeMax).contains(lifetime) else { throw .committee(.lifetime) }
        var (committee, seat) = try Committees.activate(author, in: address, &state)
        try checkCanAct(committee, address, context, in: state)
        guard committee.queue.count(where: { $0.author == seat }) < Committee.motionsPerMemberMax
        else { throw .committee(.tooManyMotions) }

        let id = nextID(in: state)
        var motion = Motion(
            content, id: id, author: author, openedHeight: block.height,
            expiry: block.now.advanced(by: lifetime),
            deposit: context.rules.parameters.deposit(for: content))
        try state.work(GasSchedule.motionByte * UInt64(motion.contentBytes))
        motion.votes = [vote(of: author, approves: true, in: state)]
        committee.queue.append(Committee.QueueEntry(id, author: UInt8(seat)))
        Committees.store(committee, at: address, in: &state)
        state.write(.committees(.lastMotion), id)
        state.write(.committees(.motionContent(id)), content)
        state.write(.committees(.motionExpiry(motion.expiry, id)), id)
        try CommitteeDeposits.take(motion.deposit, from: author, in: &state)
        state.emit(
            .committee(
                .motionOpened(
                    id, committee: address, author: author, contentHash: motion.contentHash,
                    expiry: motion.expiry, title: content.title)))
        try MotionWaits.beginIfApproved(&motion, of: committee, context, in: &state)
        state.write(.committees(.motion(id)), motion)
    }

    static func vote(
        on id: MotionID, _ hash: Digest, approves: Bool, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        var (motion, committee) = try pending(id, hash, context, in: &state)
        let member = context.sender
        motion.votes.removeAll { $0.member == member }
        motion.votes.append(vote(of: member, approves: approves, in: state))
        state.emit(
            .committee(
                .motionVoted(id, committee: motion.committee, member: member, approves: approves)))
        if committee.members.count - motion.votes.count(where: { !$0.approves })
            < committee.threshold
        {
            end(motion, as: .rejected, at: context.block, in: &state)
            return
        }
        if approves { try MotionWaits.beginIfApproved(&motion, of: committee, context, in: &state) }
        state.write(.committees(.motion(id)), motion)
    }

    /// A failure reverts the transaction, which leaves the motion open.
    static func execute(
        _ id: MotionID, _ hash: Digest, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let (motion, committee) = try pending(id, hash, context, in: &state)
        let missing = Int(committee.threshold) - motion.votes.count(where: \.approves)
        guard missing <= 0 else { throw .committee(.belowThreshold(id, missing: UInt64(missing))) }
        try MotionWaits.checkHasEnded(for: motion, of: committee, context, in: state)
        try carryOut(motion, context, in: &state)
    }

    /// Also refunds the deposit of a voided motion before its expiry.
    static func withdraw(_ id: MotionID, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let motion = try record(id, in: state)
        guard motion.author == context.sender else { throw .committee(.notAuthor(id)) }
        if let end = motion.end { throw .committee(.notOpen(id, end.status)) }
        end(motion, as: .withdrawn, at: context.block, in: &state)
    }

    static func expire(at block: BlockContext, in state: inout State) {
        let due: [MotionID] = state.values(
            in: .expiredMotions(at: block.now), limit: Governance.expiriesPerBlock)
        for id in due {
            guard let motion = try? record(id, in: state) else {
                return state.violate("motion \(id) exists until its expiry entry is removed")
            }
            if MotionWaits.isKeptOpen(motion, block.revision, in: state) {
                MotionWaits.postponeExpiry(of: motion, at: block, in: &state)
            } else {
                end(motion, as: .expired, at: block, in: &state)
            }
        }
    }

    // MARK: Execution

    /// Ends an open motion and runs its actions. The caller has checked the approvals.
    static func carryOut(_ motion: Motion, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        try state.work(GasSchedule.motionByte * UInt64(motion.contentBytes))
        guard let content: MotionContent = state.read(.committees(.motionContent(motion.id))) else {
            return state.violate("open motion \(motion.id) has content")
        }
        end(motion, as: .executed, at: context.block, in: &state)
        try run(content, as: motion.id, context, in: &state)
    }

    /// Runs actions as a transaction of the committee would, at the gas of the context's sender.
    static func run(
        _ content: MotionContent, as id: MotionID, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let address = content.committee
        _ = Staking.settle(address, StakeClock(context), in: &state)
        let before = state.balance(of: address)
        var inner = ActionContext(
            sender: address, block: context.block, rules: context.rules,
            place: ActionPlace(sequence: id.value), executor: context.sender)
        for action in content.actions {
            try state.work(GasSchedule.cost(of: action) + GasSchedule.furtherAction)
            try Actions.perform(action, inner, in: &state)
            inner.place.index += 1
        }
        try BalanceDeposits.checkRest(
            of: address, before: before, unused: .zero, context.rules, in: state)
    }

    // MARK: Checks

    /// An open motion on which the sender may act, without its void votes.
    static func pending(
        _ id: MotionID, _ hash: Digest, _ context: ActionContext, in state: inout State
    ) throws(Rejection) -> (motion: Motion, committee: Committee) {
        var motion = try record(id, in: state)
        let committee = try Committees.activate(context.sender, in: motion.committee, &state)
            .committee
        let status = motion.status(in: committee, at: context.block.now) {
            MotionWaits.isKeptOpen(motion, context.block.revision, in: state)
        }
        guard status == .open else { throw .committee(.notOpen(id, status)) }
        guard hash == motion.contentHash else { throw .committee(.contentDiffers(id)) }
        try checkCanAct(committee, motion.committee, context, in: state)
        try state.work(GasSchedule.motionVote * UInt64(motion.votes.count))
        motion.votes = validVotes(on: motion, in: state)
        return (motion, committee)
    }

    static func checkCanAct(
        _ committee: Committee, _ address: Address, _ context: ActionContext, in state: State
    ) throws(Rejection) {
        let now = context.block.now
        guard !committee.isFrozen else { throw .committee(.frozen(address)) }
        if let end = committee.termEnd, now >= end { throw .committee(.termEnded(address)) }
        guard committee.isElected else { return }
        if let end = Oversight.record(of: address, in: state).suspendedUntil, now < end {
            throw .committee(.suspended(address, until: end))
        }
        try checkOpeningDelayIsOver(for: address, at: context.block, context.rules, in: state)
    }

    /// Like the treasury, an elected committee pays nothing until members can vote.
    static func checkOpeningDelayIsOver(
        for address: Address, at block: BlockContext, _ rules: Rules, in state: State
    ) throws(Rejection) {
        guard block.revision.delaysEarlyMotions,
            OpeningDelay.isInForce(at: block.now, warmUp: rules.parameters.warmUp, in: state)
        else { return }
        throw .committee(.openingDelay(address))
    }

    /// A thief's vote must not survive the recovery of the account.
    static func validVotes(on motion: Motion, in state: State) -> [Motion.Vote] {
        motion.votes.filter { $0 == vote(of: $0.member, approves: $0.approves, in: state) }
    }

    private static func vote(of member: Address, approves: Bool, in state: State) -> Motion.Vote {
        let rights: Rights? = state.read(.rights(member))
        return Motion.Vote(member: member, approves: approves, rightsVersion: rights?.version ?? 0)
    }

    // MARK: Records

    static func record(_ id: MotionID, in state: State) throws(Rejection) -> Motion {
        guard let motion: Motion = state.read(.committees(.motion(id))) else {
            throw .committee(.unknownMotion(id))
        }
        return motion
    }

    static func nextID(in state: State) -> MotionID {
        (state.read(.committees(.lastMotion)) ?? MotionID(0)).advanced(by: 1)
    }

    /// Refunds the deposit, and moves the motion from the queue to the committee's history.
    private static func end(
        _ motion: Motion, as outcome: MotionStatus, at block: BlockContext, in state: inout State
    ) {
        let (id, address) = (motion.id, motion.committee)
        let committee = Committees.find(address, in: state)
        let status = committee?.isQueued(id) == true ? outcome : .voided
        var ended = motion
        ended.end = Motion.End(status, height: block.height, time: block.headerTime)
        state.endedMotions.append(
            ArchivedMotion(ended, encodedContent: state.bytes(at: .committees(.motionContent(id)))))
        if block.revision.commitsEndedMotions {
            state.write(.committees(.endedMotion(id)), ended.recordHash)
        }
        state.remove(.committees(.motionContent(id)))
        state.remove(.committees(.motionExpiry(motion.expiry, id)))
        CommitteeDeposits.release(motion.deposit, to: motion.author, in: &state)
        state.emit(.committee(.motionEnded(id, committee: address, status)))
        guard var committee else { return state.remove(.committees(.motion(id))) }

        state.write(.committees(.motion(id)), ended)
        committee.queue.removeAll { $0.motion == id }
        if committee.isElected {
            Oversight.update(address, in: &state) { $0.waits.removeAll { $0.motion == id } }
        }
        let history = status == .executed ? \Committee.executed : \.discarded
        committee[keyPath: history].append(id)
        if committee[keyPath: history].count > Committee.historyMax {
            state.remove(.committees(.motion(committee[keyPath: history].removeFirst())))
        }
        Committees.store(committee, at: address, in: &state)
    }
}
