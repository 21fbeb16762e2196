import Chain
import Cryptography
import StateTree

/// Whose signatures a transaction carries. That each one is valid for its key was checked before;
/// here the keys are compared with the authorities.
enum Signers {
    /// The keys must be the sender's, then those of another fee payer, then the sender's new ones,
    /// and nothing else.
    static func check(
        _ signed: SignedTransaction, sender: Account?, in state: State
    ) throws(Rejection) {
        let transaction = signed.transaction
        let keys = signed.signatures.map(\.key)
        let parties = parties(of: transaction, sender: sender, in: state)
        guard transaction.newSigners.isEmpty, !parties.contains(where: { $1 == .rights }) else {
            return try checkSets(keys, of: parties, transaction, in: state)
        }
        var position = 0
        for (account, authority) in parties {
            try consume(keys, from: &position, account: account, authority: authority)
        }
        guard position == keys.count else { throw .wrongSigners(transaction.sender) }
    }

    /// The most signatures that a transaction can need, for the gas of a simulation.
    static func countMax(of transaction: Transaction, in state: State) -> Int {
        let sender: Account? = state.read(.account(transaction.sender))
        let own = parties(of: transaction, sender: sender, in: state).map { account, _ in
            of(account, in: state)?.keys.count ?? 1
        }
        let count = (own + transaction.newSigners.map(\.keys.count)).reduce(0, +)
        return min(count, Limits.transactionSignaturesMax)
    }

    /// Nil for an account that has never changed its keys.
    static func of(_ account: Address, in state: State) -> SignerSet? {
        state.read(.rights(account), as: Rights.self)?.signers
    }

    /// The change counts from the account's next transaction on.
    static func set(_ signers: SignerSet, of account: Address, in state: inout State) {
        let sequence = state.read(.account(account), as: Account.self)?.sequence ?? 0
        state.write(.account(account), Account(sequence: sequence, authority: .rights))
        state.write(.rights(account), Rights(signers))
        state.emit(.account(.changed(account)))
    }

    private static func parties(
        of transaction: Transaction, sender: Account?, in state: State
    ) -> [(Address, Authority?)] {
        let first = (transaction.sender, sender?.authority)
        guard let payer = transaction.feePayer, payer != transaction.sender else { return [first] }
        return [first, (payer, state.read(.account(payer), as: Account.self)?.authority)]
    }

    /// Where keys can change, one key may count for several of the parties.
    private static func checkSets(
        _ keys: [PublicKey], of parties: [(Address, Authority?)], _ transaction: Transaction,
        in state: State
    ) throws(Rejection) {
        var sets: [SignerSet] = []
        for (account, authority) in parties {
            let set: SignerSet? =
                switch authority {
                case nil: keys.first { Address($0) == account }.map { SignerSet($0) }
                case .key(let key): SignerSet(key)
                case .threshold(let keys, let threshold):
                    SignerSet(keys: keys, threshold: threshold)
                case .rights: of(account, in: state)
                case .module: throw .moduleCannotSign(account)
                }
            guard let set, set.isReached(by: keys) else { throw .wrongSigners(account) }
            sets.append(set)
        }
        guard SignerSet.choose(from: keys, for: sets + transaction.newSigners) == keys else {
            throw .wrongSigners(transaction.sender)
        }
    }

    /// Takes the keys of one authority. Without a record, the account belongs to the key that it is
    /// the hash of. A threshold takes keys in its own order and stops when it is reached, so that a
    /// list of signatures has one reading.
    private static func consume(
        _ keys: [PublicKey], from position: inout Int, account: Address, authority: Authority?
    ) throws(Rejection) {
        switch authority {
        case nil:
            guard position < keys.count, Address(keys[position]) == account else {
                throw .wrongSigners(account)
            }
            position += 1
        case .key(let key):
            guard position < keys.count, keys[position] == key else {
                throw .wrongSigners(account)
            }
            position += 1
        case .threshold(let members, let threshold):
            var weight: UInt64 = 0
            for member in members where weight < threshold {
                guard position < keys.count else { break }
                guard keys[position] == member.key else { continue }
                weight += UInt64(member.weight)
                position += 1
            }
            guard weight >= threshold, threshold > 0 else { throw .wrongSigners(account) }
        case .module:
            throw .moduleCannotSign(account)
        case .rights:
            preconditionFailure("the keys of \(account) are checked as a set")
        }
    }
}
