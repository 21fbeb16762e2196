import Chain
import Cryptography
import Ledger
import StateTree

extension Generator {
    func budget() -> CommunityDecision {
        .budget(
            manager: recipient(), AssetBalance(asset: asset(), amount: amount()),
            over: dice.oneIn(3) ? 0 : duration(), lifetime: duration() &* 8)
    }

    func grant() -> CommunityDecision {
        let milestones = dice.list(upTo: 3) {
            Milestone(text(), AssetBalance(amount: amount()), after: dice.oneIn(4) ? duration() : 0)
        }
        return .grant(
            recipient: recipient(), reviewer: recipient(), milestones, lifetime: duration() &* 8)
    }

    func vesting() -> CommunityDecision {
        .vesting(
            VestingPlan(
                recipient: recipient(), amount: amount(), cliff: duration(), over: duration() &* 20)
        )
    }

    func payFromStream() -> Move {
        let view = stream { $0.management != nil }
        let funds = AssetBalance(
            asset: view?.record.plan.asset ?? asset(),
            amount: dice.pick([view?.available ?? .zero, amount()]))
        let payment = CommunityAction.payFromStream(
            view?.id ?? stream().id,
            to: dice.pick([view?.record.plan.recipient ?? account(), recipient()]), funds,
            paidBefore: dice.oneIn(4) ? .zero : nil)
        return (view?.record.management?.manager ?? account(), .community(payment))
    }

    func closeStream() -> Move {
        let view = stream { $0.management != nil }
        return (
            dice.pick([view?.record.plan.recipient ?? account(), account()]),
            .community(.closeStream(view?.id ?? stream().id))
        )
    }

    func delegateFromStream(to validator: Address) -> Move {
        let view = stream { $0.advanced != nil }
        let action = CommunityAction.delegateFromStream(
            view?.id ?? stream().id, validator: validator,
            amount: dice.pick([view?.available ?? .zero, amount()]))
        return (view?.record.plan.recipient ?? account(), .community(action))
    }

    func createInvitation() -> Action {
        .community(
            .createInvitation(
                key: dice.pick(Community.keys), amount: amount(), lifetime: duration()))
    }

    func cancelInvitation() -> Move {
        let (id, funder) = invitation()
        return (funder, .community(.cancelInvitation(id)))
    }

    func invitation() -> (id: InvitationID, funder: Address) {
        let view = dice.usually(
            actors.flatMap { Queries.invitations(of: $0, limit: 4, over: state) })
        return (view?.id ?? InvitationID(dice.number(1)), view?.invitation.funder ?? account())
    }

    func publicProfile() -> PublicProfile {
        dice.oneIn(4)
            ? PublicProfile()
            : PublicProfile(
                name: text(), statement: text(), link: dice.usually(["https://a.example"]) ?? text()
            )
    }

    private func stream(where fits: (StreamRecord) -> Bool) -> StreamView? {
        let all = Queries.streams(limit: 20, at: chain.head.timestamp, over: state)
        return dice.usually(all.filter { fits($0.record) })
    }
}
