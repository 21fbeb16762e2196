import Chain
import Cryptography
import StateTree

/// Whose signatures a transaction carries. That each one is valid for its key was checked before;
/// here the keys are compared with the authorities.
enum Signers {
    private typealias Party = (account: Address, authority: Authority?)

    /// Of one transaction: the door compares their keys before anybody has paid for that.
    static let newSetsMax = 4

    /// The keys must be the sender's or one session key of it, then those of another fee payer,
    /// then new ones, and nothing else.
    ///
    /// - Returns: the session key, if one signs; what it may do is not asked here.
    static func check(
        _ signed: SignedTransaction, sender: Account?, in state: State
    ) throws(Rejection) -> SessionRecord? {
        let transaction = signed.transaction
        let keys = signed.signatures.map(\.key)
        let parties = parties(of: transaction, sender: sender, in: state)
        do {
            try checkSigners(keys, of: parties, transaction, in: state)
        } catch {
            // Beside enough of the sender's own keys, a session key could be left out.
            guard let first = keys.first,
                let session = Sessions.record(first, of: transaction.sender, in: state),
                try reached(parties[0], by: keys, in: state) == nil
            else { throw error }
            try checkSets(keys, [SignerSet(first)], and: parties[1...], transaction, in: state)
            return session
        }
        // Where the payer signs with a session key that may do this, the signers could be left out.
        for key in keys where transaction.lane != 0 && parties.count > 1 {
            let record = Sessions.record(key, of: transaction.sender, in: state)
            guard let record, record.session.objection(to: transaction) == nil else { continue }
            throw .wrongSigners(transaction.sender)
        }
        return nil
    }

    /// Refuses an unsigned transaction that no keys could authorize. Execution assumes that only
    /// the ledger spends from module, stream, invitation and contract accounts.
    static func checkCanSign(
        _ transaction: Transaction, sender: Account?, in state: State
    ) throws(Rejection) {
        for (account, authority) in parties(of: transaction, sender: sender, in: state) {
            switch authority {
            case .key, .threshold, .rights: continue
            // The deposit account has no record.
            case nil where account != ModuleAccounts.deposits: continue
            case nil, .module: throw .moduleCannotSign(account)
            }
        }
    }

    /// The dearest signatures that a transaction can need, for the gas of a simulation.
    static func expected(
        for transaction: Transaction, _ session: SessionRecord?, in state: State
    ) -> [AccountKey.Kind] {
        var sets = [transaction.sender, transaction.otherPayer].compactMap(\.self).map {
            state.read(.rights($0), as: Rights.self)?.custody.signers
        }
        if let session { sets[0] = SignerSet(session.session.key) }
        let kinds = (sets + transaction.newSigners).flatMap { $0.map(dearest) ?? [.ed25519] }
        return Array(kinds.prefix(Limits.transactionSignaturesMax))
    }

    /// As many as the lightest keys take to reach the threshold, of the dearest kinds.
    private static func dearest(of set: SignerSet) -> [AccountKey.Kind] {
        var (count, sum) = (0, UInt64(0))
        for weight in set.keys.map(\.weight).sorted() where sum < set.threshold {
            (count, sum) = (count + 1, sum + UInt64(weight))
        }
        return set.keys.suffix(count).map(\.key.kind)
    }

    /// What such signatures add to a transaction; a passkey's differs from one to the next.
    static func byteCount(of kinds: [AccountKey.Kind]) -> Int {
        let tag = kinds.allSatisfy { $0 == .ed25519 } ? 0 : 1
        return kinds.reduce(0) { sum, kind in
            switch kind {
            case .ed25519: sum + tag + TransactionSignature.encodedByteCount
            case .p256: sum + tag + 33 + 64
            case .passkey: sum + 400
            }
        }
    }

    private static func parties(
        of transaction: Transaction, sender: Account?, in state: State
    ) -> [Party] {
        let first = (transaction.sender, sender?.authority)
        guard let payer = transaction.otherPayer else { return [first] }
        if let id = transaction.acceptedInvitation,
            let invitation = try? Invitations.record(id, in: state)
        {
            return [first, (payer, .key(invitation.key))]
        }
        return [first, (payer, state.read(.account(payer), as: Account.self)?.authority)]
    }

    private static func checkSigners(
        _ keys: [AccountKey], of parties: [Party], _ transaction: Transaction,
        in state: State
    ) throws(Rejection) {
        guard transaction.newSigners.isEmpty, !parties.contains(where: { $1 == .rights }) else {
            return try checkSets(keys, [], and: parties[...], transaction, in: state)
        }
        var position = 0
        for (account, authority) in parties {
            try consume(keys, from: &position, account: account, authority: authority)
        }
        guard position == keys.count else { throw .wrongSigners(transaction.sender) }
    }

    /// Where keys can change, one key may count for several of the parties.
    private static func checkSets(
        _ keys: [AccountKey], _ first: [SignerSet], and parties: ArraySlice<Party>,
        _ transaction: Transaction, in state: State
    ) throws(Rejection) {
        var sets = first
        for party in parties {
            guard let set = try reached(party, by: keys, in: state) else {
                throw .wrongSigners(party.account)
            }
            sets.append(set)
        }
        guard SignerSet.choose(from: keys, for: sets + transaction.newSigners) == keys else {
            throw .wrongSigners(transaction.sender)
        }
    }

    /// The signers of a party, if the keys reach their threshold.
    private static func reached(
        _ party: Party, by keys: [AccountKey], in state: State
    ) throws(Rejection) -> SignerSet? {
        let set = try signers(of: party.account, party.authority, among: keys, in: state)
        return set?.isReached(by: keys) == true ? set : nil
    }

    /// - Parameter keys: for an account without a record, which belongs to its first key.
    static func signers(
        of account: Address, _ authority: Authority?, among keys: [AccountKey], in state: State
    ) throws(Rejection) -> SignerSet? {
        switch authority {
        case nil: keys.first { $0.isFirst(of: account) }.map { SignerSet($0) }
        case .key(let key): SignerSet(key)
        case .threshold(let keys, let threshold): SignerSet(keys, threshold: threshold)
        case .rights: state.read(.rights(account), as: Rights.self)?.custody.signers
        case .module: throw .moduleCannotSign(account)
        }
    }

    /// Takes the keys of one authority. Without a record, the account belongs to the key that it is
    /// the hash of. A threshold takes keys in its own order and stops when it is reached, so that a
    /// list of signatures has one reading.
    private static func consume(
        _ keys: [AccountKey], from position: inout Int, account: Address, authority: Authority?
    ) throws(Rejection) {
        switch authority {
        case nil:
            guard position < keys.count, keys[position].isFirst(of: account) else {
                throw .wrongSigners(account)
            }
            position += 1
        case .key(let key):
            guard position < keys.count, keys[position] == .ed25519(key) else {
                throw .wrongSigners(account)
            }
            position += 1
        case .threshold(let members, let threshold):
            var weight: UInt64 = 0
            for member in members where weight < threshold {
                guard position < keys.count else { break }
                guard keys[position] == .ed25519(member.key) else { continue }
                weight += UInt64(member.weight)
                position += 1
            }
            guard weight >= threshold, threshold > 0 else { throw .wrongSigners(account) }
        case .module:
            throw .moduleCannotSign(account)
        case .rights:
            // `checkSets` handles these.
            throw .wrongSigners(account)
        }
    }
}

extension Queries {
    /// Who signs for an account. Nil if it has no record, and its first key is not among `keys`.
    public static func signers(
        of account: Address, among keys: [AccountKey], over reader: some StateReader
    ) -> SignerSet? {
        let state = State(over: reader)
        let record: Account? = state.read(.account(account))
        return try? Signers.signers(of: account, record?.authority, among: keys, in: state)
    }
}
