import Chain
import Cryptography
import Ledger
import Replica

// Clients change their keys, recover each other's accounts and use session keys, while what the old
// keys signed still waits in the pools.
extension World {
    private static let sessionLane: UInt16 = 1

    /// Gives a transaction an action about rights, or has a session key sign it.
    ///
    /// - Returns: the keys that sign it; nil for the account's own.
    func useRights(by transaction: inout Transaction, at node: SimulatedNode) -> [PublicKey]? {
        let (own, other) = (transaction.sender, chances.clients.pick(cast.clients))
        let action: AccountAction
        switch chances.clients.below(6) {
        case 0:
            let friends = cast.clients.map(\.address).filter { $0 != own }.prefix(2).sorted()
            let guardians = Guardians(accounts: friends, needed: 2, delay: 1_000)
            action = .setAuthority(
                Custody(SignerSet(other.key), guardians: friends.count == 2 ? guardians : nil))
        case 1: action = .stop
        case 2, 3: action = .recover(other.address, SignerSet(other.key))
        case 4:
            action = .grant(
                Session(
                    key: .ed25519(other.key), may: [.pay],
                    until: node.head.timestamp.advanced(by: 10_000), lane: Self.sessionLane,
                    daily: [AssetBalance(amount: Amount(5_000))]))
        default:
            let sessions = Queries.account(own, over: node.published).sessions
            guard let key = sessions.first?.session.key.ed25519 else { return nil }
            transaction.lane = Self.sessionLane
            transaction.sequence = Queries.nextSequence(
                of: own, lane: Self.sessionLane, at: node.head.height.advanced(by: 1),
                over: node.published)
            return [key]
        }
        transaction.actions = [.account(action)]
        return nil
    }

    func recheck(_ transactions: [SignedTransaction], by node: SimulatedNode) {
        for transaction in transactions {
            do {
                try Ledger.admit(
                    transaction, at: node.head.height.advanced(by: 1), time: node.head.timestamp,
                    over: node.published, rules: node.rules)
            } catch let rejection as Rejection {
                give(.unfit(transaction.id, rejection), to: node)
            } catch {
                BrokenInvariant.trap(BrokenInvariant(error), .admission)
            }
        }
    }

    /// The account's key as a node knows it, and a new one that signs along.
    func signers(
        of transaction: Transaction, first: PublicKey, at node: SimulatedNode
    ) -> [PublicKey] {
        let rights = Queries.rights(of: transaction.sender, over: node.published)
        let sets = [rights?.custody.signers ?? SignerSet(first)] + transaction.newSigners
        let keys = SignerSet.choose(from: sets.flatMap(\.keys).map(\.key), for: sets)
        return (keys ?? []).compactMap(\.ed25519)
    }
}
