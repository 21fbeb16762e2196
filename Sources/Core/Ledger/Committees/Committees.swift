import Chain
import Cryptography

/// Accounts whose signers are other accounts (<doc:Committees>).
///
/// A committee's account record names a module, so every check that keeps module accounts from
/// signing, paying fees or guarding covers it. `Motions` is the only way in which it acts.
enum Committees {
    private static let account = Account(sequence: 0, authority: .module(Committee.moduleID))

    static func perform(_ action: CommitteeAction, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        switch action {
        case .create(let name, let roster): try create(name, roster, context, in: &state)
        case .setMembers(let roster):
            guard let committee = find(context.sender, in: state), !committee.isElected else {
                throw .committee(.notSelfGoverned)
            }
            try check(roster, for: context.sender, in: state)
            seat(roster, in: committee, at: context.sender, &state)
        case .dissolve:
            guard !context.block.revision.removesUnsafeActions else {
                throw .actionRemoved(action.actionType.rawValue)
            }
            try dissolve(context.sender, in: &state)
        case .resign(let address): try resign(from: address, context, in: &state)
        case .open(let content, let lifetime):
            try Motions.open(content, lifetime: lifetime, context, in: &state)
        case .approve(let id, let hash):
            try Motions.vote(on: id, hash, approves: true, context, in: &state)
        case .reject(let id, let hash):
            try Motions.vote(on: id, hash, approves: false, context, in: &state)
        case .execute(let id, let hash): try Motions.execute(id, hash, context, in: &state)
        case .withdraw(let id): try Motions.withdraw(id, context, in: &state)
        case .stand(let id, let deposit):
            try Nominations.stand(in: id, deposit: deposit, context, &state)
        case .withdrawCandidacy(let id): try Nominations.withdraw(from: id, context, &state)
        case .castAllocation(let cast): try Elections.cast(cast, context, in: &state)
        }
    }

    private static func create(
        _ name: String, _ roster: Roster, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let (creator, address) = (context.sender, context.place.address(of: context.sender))
        // An expired lane starts at 0 again, and so repeats addresses.
        guard !state.contains(.account(address)) else { throw .account(.exists(address)) }
        guard Committee.isValid(name: name) else { throw .committee(.name) }
        try check(roster, for: address, in: state)
        let deposit = context.rules.parameters.committeeDeposit
        try CommitteeDeposits.take(deposit, from: creator, in: &state)
        let control = Committee.Control.selfGoverned(creator: creator, deposit: deposit)
        seat(roster, in: Committee(name: name, control: control), at: address, &state)
        if roster.members.contains(creator) { try activate(creator, in: address, &state) }
    }

    private static func resign(
        from address: Address, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let (committee, index) = try membership(of: context.sender, in: address, state)
        // No proposal could seat a self-governed committee again.
        if context.block.revision.protectsCommitteeFunds, !committee.isElected,
            committee.members.count == committee.threshold
        {
            throw .committee(.wouldFreeze(address))
        }
        var members = committee.roster.members
        members.remove(at: index)
        seat(Roster(members, threshold: committee.threshold), in: committee, at: address, &state)
    }

    // MARK: Members

    static func check(_ roster: Roster, for address: Address, in state: State) throws(Rejection) {
        guard roster.isWellFormed else { throw .committee(.roster) }
        for member in roster.members
        where member == address || !Custodies.canSign(member, in: state) {
            throw .committee(.cannotSign(member))
        }
    }

    /// Replaces the members and voids all open motions. Emptying the queue does that without
    /// visiting a motion, so members cannot make their own removal expensive.
    static func seat(_ roster: Roster, in old: Committee, at address: Address, _ state: inout State)
    {
        var committee = old
        committee.members = roster.members.map { account in
            old.members.first { $0.account == account }
                ?? Committee.Member(account, isActive: old.isElected)
        }
        (committee.threshold, committee.queue) = (roster.threshold, [])
        index(replacing: old.members, with: committee.members, of: address, in: &state)
        if old.isElected { Oversight.update(address, in: &state) { $0.waits = [] } }
        state.write(.account(address), account)
        store(committee, at: address, in: &state)
        state.emit(
            .committee(.membersChanged(MembershipChange(of: address, from: old, to: roster))))
    }

    /// A restart may have dropped the blocks that rejected, withdrew or executed a motion.
    ///
    /// - Complexity: O(committees), like the snapshot that the restart has read.
    static func voidAllMotions(in state: inout State) {
        var busy: [(address: Address, committee: Committee)] = []
        state.forEach(in: .committees) { key, value in
            let committee: Committee = State.decode(value)
            if !committee.queue.isEmpty { busy.append((Address(Array(key.suffix(32))), committee)) }
        }
        for (address, old) in busy {
            var committee = old
            committee.queue = []
            store(committee, at: address, in: &state)
            Oversight.update(address, in: &state) { $0.waits = [] }
        }
    }

    /// Checks that an account is a member, and records that it has acted.
    @discardableResult
    static func activate(_ member: Address, in address: Address, _ state: inout State)
        throws(Rejection) -> (committee: Committee, index: Int)
    {
        let (old, seat) = try membership(of: member, in: address, state)
        guard !old.members[seat].isActive else { return (old, seat) }
        var committee = old
        committee.members[seat].isActive = true
        index(replacing: old.members, with: committee.members, of: address, in: &state)
        store(committee, at: address, in: &state)
        return (committee, seat)
    }

    private static func membership(of member: Address, in address: Address, _ state: State)
        throws(Rejection) -> (committee: Committee, index: Int)
    {
        guard let committee = find(address, in: state) else { throw .committee(.unknown(address)) }
        guard let index = committee.members.firstIndex(where: { $0.account == member }) else {
            throw .committee(.notMember(address))
        }
        return (committee, index)
    }

    static func index(
        replacing old: [Committee.Member], with new: [Committee.Member], of address: Address,
        in state: inout State
    ) {
        for member in old + new where old.contains(member) != new.contains(member) {
            state.charge(GasSchedule.membership)
            state.write(
                .committees(.membership(member, committee: address)), address,
                removingIf: old.contains(member))
        }
    }

    // MARK: Records

    static func find(_ address: Address, in state: State) -> Committee? {
        state.read(.committees(.committee(address)))
    }

    static func exists(_ address: Address, in state: State) -> Bool {
        state.contains(.committees(.committee(address)))
    }

    /// Refuses a payment that nobody could spend. Contracts skip this check: otherwise a committee
    /// could dissolve to block every call that owes it a refund.
    static func checkNotDissolved(_ address: Address, in state: State) throws(Rejection) {
        guard state.read(.account(address)) != account || exists(address, in: state) else {
            throw .committee(.dissolved(address))
        }
    }

    static func store(_ committee: Committee, at address: Address, in state: inout State) {
        state.write(.committees(.committee(address)), committee)
    }
}
