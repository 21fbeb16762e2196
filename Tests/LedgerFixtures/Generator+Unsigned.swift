import Chain
import Codec
import Cryptography
import Ledger

extension Generator {
    /// A few related kinds, and transfers. Bugs hide in sequences within one feature, which uniform
    /// draws rarely produce (swarm testing).
    func relatedKinds() -> [ActionType] {
        let all = ActionType.ofAccounts
        return (all + all).dropFirst(dice.below(all.count)).prefix(2 + dice.below(6)) + [.transfer]
    }

    /// Builds an unsigned transaction action by action, and keeps the actions that succeed. Any
    /// address may be its sender or fee payer.
    ///
    /// - Parameter succeeds: simulates it; nil if it is refused outright.
    func grownTransaction(succeeds: (Transaction) throws -> Bool?) rethrows -> Transaction {
        func anyone() -> Address { dice.oneIn(2) ? account() : addressBook?.any(dice) ?? account() }
        var own = self
        own.actors = [anyone()]
        var transaction = chain.transaction([], from: own.actors[0], lane: dice.oneIn(8) ? 1 : 0)
        if dice.oneIn(2) { transaction.feePayer = anyone() }
        // At the minimum price, the unused fee is less than a minimum balance.
        if dice.oneIn(2) { (transaction.gasLimit, transaction.maxFee) = (2_000_000, Amount(2_000)) }
        if dice.oneIn(transaction.feePayer == nil ? 8 : 3) {
            transaction.maxFee = edge(of: transaction.feePayer ?? transaction.sender)
        }
        let kinds = relatedKinds()
        for _ in 0..<10 {
            var action = own.action(dice.pick(kinds)).action
            if case .transfer(_, let asset, let amount) = action {
                action = .transfer(
                    to: recipient(), asset: asset,
                    amount: dice.oneIn(2)
                        ? amount
                        : edge(of: transaction.sender, asset, fee: transaction.maxFee.value))
            }
            // Nothing else reaches a node's ledger.
            guard (try? Action(decoding: action.encoded())) != nil else { continue }
            var attempt = transaction
            attempt.actions.append(action)
            if case .community(.acceptInvitation(let id)) = attempt.actions[0] {
                attempt.feePayer = id.account
            }
            guard let isKept = try succeeds(attempt) else { break }
            if isKept { transaction = attempt }
        }
        return transaction
    }
}
