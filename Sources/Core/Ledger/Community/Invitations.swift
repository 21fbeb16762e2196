import Chain
import Cryptography

/// One-time accounts that pay for their own acceptance (<doc:Community#Invitations>).
enum Invitations {
    /// How long genesis invitations stay open after the opening delay, at least.
    private static let gracePeriod = 7 * Milliseconds.day

    static func writeGenesis(_ genesis: Genesis, into state: inout State) throws(Rejection) {
        for (index, entry) in genesis.invitations.enumerated() {
            let id = InvitationID(UInt64(index + 1))
            let invitation = Invitation(
                funder: ModuleAccounts.treasury, key: entry.key,
                expiry: genesis.time.advanced(by: entry.lifetime))
            try state.credit(id.account, entry.amount)
            open(id, invitation, in: &state)
        }
    }

    static func create(
        key: PublicKey, amount: Amount, lifetime: UInt64, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        let funder = context.sender
        let minimum = context.rules.parameters.minInvitation
        guard amount >= minimum else { throw .community(.invitationTooSmall(minimum: minimum)) }
        guard (1...Invitation.lifetimeMax).contains(lifetime) else {
            throw .community(.invitationLifetime)
        }
        if let other: InvitationID = state.read(.community(.invitationOfFunder(funder, key))) {
            throw .community(.invitationExists(other))
        }
        let id = (state.read(.community(.lastInvitation)) ?? InvitationID(0)).advanced(by: 1)
        let invitation = Invitation(
            funder: funder, key: key, expiry: context.block.now.advanced(by: lifetime))
        try state.move(amount, from: funder, to: id.account, as: .invitation)
        open(id, invitation, in: &state)
        state.emit(.community(.invitationCreated(id, funder: funder, key: key, amount)))
    }

    static func accept(_ id: InvitationID, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        guard context.invitation == id else { throw .community(.invitationNotPayer) }
        let invitation = try record(id, in: state)
        let now = context.block.now
        guard now < expiry(of: invitation, at: now, in: state) else {
            throw .community(.invitationEnded(id))
        }
        let amount = end(id, invitation, paying: context.sender, in: &state)
        state.emit(
            .community(
                .invitationAccepted(
                    id, funder: invitation.funder, key: invitation.key, member: context.sender,
                    amount)))
    }

    /// The unused fee also goes to the member, but is known only after all actions have run.
    static func adding(unusedFee: Amount, to event: Event) -> Event {
        guard
            case .community(.invitationAccepted(let id, let funder, let key, let member, let sum)) =
                event
        else { return event }
        return .community(
            .invitationAccepted(
                id, funder: funder, key: key, member: member, sum.advanced(by: unusedFee.value)))
    }

    static func cancel(_ id: InvitationID, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let invitation = try record(id, in: state)
        guard invitation.funder == context.sender else { throw .community(.notFunder(id)) }
        refund(id, invitation, in: &state)
    }

    static func expire(at block: BlockContext, in state: inout State) {
        let due: [InvitationID] = state.values(
            in: .expiredInvitations(at: block.now), limit: Governance.expiriesPerBlock)
        for id in due {
            guard let invitation = try? record(id, in: state) else {
                return state.violate("invitation \(id) exists until its queue entry is removed")
            }
            let expiry = expiry(of: invitation, at: block.now, in: state)
            if expiry > block.now {
                postpone(id, invitation, until: expiry, in: &state)
            } else {
                refund(id, invitation, in: &state)
            }
        }
    }

    static func record(_ id: InvitationID, in state: State) throws(Rejection) -> Invitation {
        guard let invitation: Invitation = state.read(.community(.invitation(id))) else {
            throw .community(.invitationEnded(id))
        }
        return invitation
    }

    private static func open(_ id: InvitationID, _ invitation: Invitation, in state: inout State) {
        state.write(.community(.lastInvitation), id)
        state.write(.community(.invitation(id)), invitation)
        state.write(
            .account(id.account), Account(sequence: 0, authority: .module(InvitationID.moduleID)))
        for index in indexKeys(id, invitation) { state.write(index, id) }
    }

    /// Genesis invitations outlast the opening delay, so that neither a late start nor a pause
    /// lets them lapse before members can join. Only the genesis makes the treasury a funder.
    private static func expiry(of invitation: Invitation, at now: Timestamp, in state: State)
        -> Timestamp
    {
        guard invitation.funder == ModuleAccounts.treasury, invitation.expiry <= now else {
            return invitation.expiry
        }
        let warmUp = Decisions.parameters(in: state).warmUp
        let opening = OpeningDelay.end(warmUp: warmUp, in: state) ?? now.advanced(by: 2 * warmUp)
        return opening.advanced(by: gracePeriod)
    }

    /// Rewrites the record, so that clients can prove the date and the queue is not blocked.
    private static func postpone(
        _ id: InvitationID, _ old: Invitation, until expiry: Timestamp, in state: inout State
    ) {
        state.remove(.community(.invitationExpiry(old.expiry, id)))
        state.write(.community(.invitationExpiry(expiry, id)), id)
        state.write(
            .community(.invitation(id)),
            Invitation(funder: old.funder, key: old.key, expiry: expiry))
    }

    private static func refund(_ id: InvitationID, _ invitation: Invitation, in state: inout State)
    {
        let funder = invitation.funder
        let amount = end(id, invitation, paying: funder, in: &state)
        state.emit(.community(.invitationReturned(id, funder: funder, key: invitation.key, amount)))
    }

    private static func end(
        _ id: InvitationID, _ invitation: Invitation, paying account: Address, in state: inout State
    ) -> Amount {
        let amount = state.balance(of: id.account)
        // No balance can overflow, because the supply fits.
        try? state.move(amount, from: id.account, to: account, as: .invitation)
        state.remove(.community(.invitation(id)))
        state.remove(.account(id.account))
        for index in indexKeys(id, invitation) { state.remove(index) }
        return amount
    }

    private static func indexKeys(_ id: InvitationID, _ invitation: Invitation) -> [StateKey] {
        [
            .community(.invitationExpiry(invitation.expiry, id)),
            .community(.invitationOfFunder(invitation.funder, invitation.key)),
        ]
    }
}
