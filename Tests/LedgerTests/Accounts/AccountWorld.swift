import Chain
import Cryptography
import StateTree

@testable import Ledger

/// A chain of version 2 whose clock the test moves, with the account of Alice in the middle.
struct AccountWorld {
    static let day = Milliseconds.day
    static let account = TestChain.alice.address
    /// Alice's first key, and others that no account is made of.
    static let first = AccountKey.ed25519(TestChain.alice.key)
    static let laptop = AccountKey.ed25519(Person(51).key)
    static let phone = AccountKey.ed25519(Person(52).key)
    static let stolen = AccountKey.ed25519(Person(53).key)
    static let card = key("p256:03cc75768485d387ece3eea0094ba33d98adb0998fc021db52eff06491440c1643")
    /// The base point of the curve.
    static let passkey = key(
        "passkey:036b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296")
    /// In the order of their addresses.
    static let friends = TestChain.people[2...5].sorted { $0.address < $1.address }
    static let payer = TestChain.people[6]
    static let guardians = Guardians(
        accounts: friends.prefix(3).map(\.address), needed: 2, delay: day)

    private static let fresh = TestChain(TestChain.genesis(revision: .newest))

    var chain = fresh
    private(set) var time = fresh.genesis.time

    /// What became of a transaction.
    enum Outcome: Equatable {
        case ok
        /// It is in the block, and paid its fee.
        case failed(String)
        case refused(String)
    }

    static func key(_ text: String) -> AccountKey {
        guard let key = AccountKey(text: text) else { preconditionFailure("a key: \(text)") }
        return key
    }

    static func signers(_ keys: AccountKey..., threshold: UInt32 = 1) -> SignerSet {
        SignerSet(keys: keys.sorted().map { Signer(key: $0) }, threshold: threshold)
    }

    var rights: Rights? { Queries.rights(of: Self.account, over: chain.state) }
    var signers: SignerSet { rights?.custody.signers ?? SignerSet(Self.first) }
    var sessions: [SessionRecord] { Queries.account(Self.account, over: chain.state).sessions }

    func transaction(
        _ actions: [Action], from sender: Address = account, lane: UInt16 = 0
    ) -> Transaction {
        let next = chain.height.advanced(by: 1)
        return Transaction(
            chainID: chain.genesis.chainID, sender: sender,
            sequence: Queries.nextSequence(of: sender, lane: lane, at: next, over: chain.state),
            lane: lane, validUntil: next.advanced(by: 1_000), maxFee: Amount(1_000),
            gasLimit: 1_000_000, actions: actions)
    }

    /// Signatures are checked before the ledger, so that these are not real.
    static func signed(_ transaction: Transaction, by keys: [AccountKey]) -> SignedTransaction {
        let signature = Signature([UInt8](repeating: 7, count: 64))
        let assertion = PasskeyAssertion(
            authenticatorData: [UInt8](repeating: 5, count: 37), rest: [])
        return SignedTransaction(
            transaction: transaction,
            signatures: keys.map { key in
                switch key {
                case .ed25519(let key): TransactionSignature(key: key, signature: signature)
                case .p256(let key): TransactionSignature(key: key, signature: signature)
                case .passkey(let key):
                    TransactionSignature(key: key, signature: signature, assertion: assertion)
                }
            })
    }

    /// The next block, which comes a span after the last one.
    func context(after span: UInt64) -> BlockContext {
        var context = chain.context
        (context.parentTimestamp, context.headerTime) = (time, time.advanced(by: span))
        return context
    }

    /// Makes a block of what a leader takes of these.
    @discardableResult
    mutating func block(_ candidates: [SignedTransaction] = [], after span: UInt64) -> BuiltBody {
        guard
            let built = try? Ledger.build(
                candidates.map { .restored($0) }, context: context(after: span), over: chain.state,
                bytesMax: Limits.transactionsBytesMax, shouldStop: { false })
        else { preconditionFailure("no block step breaks an invariant") }
        chain.state.apply(built.execution.changes)
        (chain.height, time) = (chain.height.advanced(by: 1), time.advanced(by: span))
        return built
    }

    @discardableResult
    mutating func send(
        _ transaction: Transaction, by keys: [AccountKey], after span: UInt64 = 1
    ) -> Outcome {
        Outcome(block([Self.signed(transaction, by: keys)], after: span))
    }

    /// Actions of Alice's account, signed by as many of these keys as it takes.
    @discardableResult
    mutating func act(
        _ actions: AccountAction..., with keys: [AccountKey]? = nil, after span: UInt64 = 1
    ) -> Outcome {
        let transaction = transaction(actions.map { .account($0) })
        let sets = [signers] + transaction.newSigners
        let all = keys ?? sets.flatMap(\.keys).map(\.key)
        return send(transaction, by: SignerSet.choose(from: all, for: sets) ?? all, after: span)
    }

    func vote(of friend: Person, for signers: SignerSet) -> SignedTransaction {
        let action = Action.account(.recover(Self.account, signers))
        return Self.signed(transaction([action], from: friend.address), by: [.ed25519(friend.key)])
    }

    /// Two of the three guardians vote in one block.
    @discardableResult
    mutating func agree(on key: AccountKey, after span: UInt64 = 1) -> BuiltBody {
        block(Self.friends.prefix(2).map { vote(of: $0, for: SignerSet(key)) }, after: span)
    }

    /// Alice with her first key and three guardians.
    static var guarded: AccountWorld {
        var world = AccountWorld()
        world.act(.setAuthority(Custody(SignerSet(first), guardians: guardians)))
        return world
    }
}

extension AccountWorld.Outcome {
    /// Of the one candidate of a block.
    init(_ built: BuiltBody) {
        if let dropped = built.dropped.first {
            self = .refused(dropped.rejection.code)
        } else {
            let status = built.execution.receipts[0].status
            self = status == .ok ? .ok : .failed(status.code)
        }
    }
}
