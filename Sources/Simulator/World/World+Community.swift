import Chain
import Cryptography
import Ledger

// Clients race to accept and cancel invitations, so fee payers vanish while transactions wait.
extension World {
    /// - Returns: the keys that must sign besides the sender's.
    func useCommunity(by transaction: inout Transaction, at node: SimulatedNode) -> [PublicKey] {
        let open = cast.clients.flatMap {
            Queries.invitations(of: $0.address, limit: 1, over: node.published)
        }
        let action: CommunityAction
        var keys: [PublicKey] = []
        if chances.clients.chance(200) {
            action = .setProfile(
                PublicProfile(name: chances.clients.pick(["", "Ann", "Benedikt"])))
        } else if let view = open.first, view.invitation.funder == transaction.sender {
            action = .cancelInvitation(view.id)
        } else if let view = open.first {
            action = .acceptInvitation(view.id)
            transaction.feePayer = view.id.account
            keys = [view.invitation.key]
        } else {
            action = .createInvitation(
                key: cast.members[0].operatorKey, amount: Amount(5_000_000),
                lifetime: chances.clients.within(500...10_000))
        }
        transaction.actions = [.community(action)]
        return keys
    }
}
