import Chain
import Cryptography
import Foundation
import Testing

@testable import Ledger

/// Random lives of an account, in the ledger and in the rule book: nobody without a right signs,
/// nobody with one is refused, and no session key spends more than its sum.
@Suite struct LifeTests {
    private typealias World = AccountWorld

    /// One transaction with what the ledger made of it and of the account.
    fileprivate struct Step {
        let transaction: Transaction
        let keys: [AccountKey]
        let time: UInt64
        let verdict: RuleBook.Verdict
        let fee: UInt64
        let rights: Rights?
        let left: [AccountKey: UInt64]
    }

    /// `ALTHING_LIVES=100000` asks for more.
    private static let count =
        ProcessInfo.processInfo.environment["ALTHING_LIVES"].flatMap { UInt64($0) } ?? 300

    private static let lives = (0..<300).map { Life.steps(seed: $0) }

    @Test func `the ledger does what the rule book says`() {
        for seed in 0..<Self.count {
            let steps = seed < 300 ? Self.lives[Int(seed)] : Life.steps(seed: seed)
            if let difference = Self.difference(steps, RuleBook()) {
                Issue.record("seed \(seed): \(difference)")
                return
            }
        }
    }

    @Test(arguments: RuleBook.Flaw.allCases)
    func `the lives notice each rule that is broken`(flaw: RuleBook.Flaw) {
        let isNoticed = Self.lives.contains { Self.difference($0, RuleBook(flaw: flaw)) != nil }
        #expect(isNoticed)
    }

    private static func difference(_ steps: [Step], _ book: RuleBook) -> String? {
        var book = book
        for (index, step) in steps.enumerated() {
            let verdict = book.judge(step.transaction, by: step.keys, at: step.time, fee: step.fee)
            let standing = book.standing(at: step.time)
            let left = standing.grants.map { ($0.session.key, book.left($0, at: step.time)) }
            let rights = step.rights ?? Rights(Custody(SignerSet(World.first)))
            let (planned, agreed) = (standing.planned, standing.agreed)
            guard verdict == step.verdict, standing.custody == rights.custody,
                planned?.custody == rights.planned?.custody,
                planned?.at == rights.planned?.at.value,
                agreed?.custody.signers == rights.agreed?.signers,
                agreed?.at == rights.agreed?.at.value,
                agreed?.isStopped == rights.agreed?.isStopped,
                Dictionary(uniqueKeysWithValues: left) == step.left
            else { return "step \(index), \(step); the book: \(verdict), \(standing), \(left)" }
        }
        return nil
    }
}

/// Draws what owners, thieves, guardians and bots try.
private struct Life {
    typealias World = AccountWorld

    private static let keys = [World.first, World.laptop, World.phone, World.card, World.passkey]
    private static let alt: UInt64 = 1_000_000

    private var world = World()
    private var chance: SeededGenerator
    /// Few, so that guardians and signers often want the same.
    private var wishes: [SignerSet] = []

    static func steps(seed: UInt64) -> [LifeTests.Step] {
        var life = Life(chance: SeededGenerator(seed: seed))
        life.wishes = [life.signers(), life.signers()]
        // A life is mostly about guardians or about session keys, so that either gets deep.
        return (0..<30).map { _ in life.step(isOfSessions: seed % 3 == 0) }
    }

    private init(chance: SeededGenerator) {
        self.chance = chance
    }

    private mutating func pick<Value>(_ values: [Value]) -> Value {
        values[Int.random(in: values.indices, using: &chance)]
    }

    private mutating func one(in count: Int) -> Bool { pick(Array(0..<count)) == 0 }

    private mutating func step(isOfSessions: Bool) -> LifeTests.Step {
        let day = World.day
        let span = pick([0, 0, 0, 0, 0, 0, 1, day / 4, day / 2, isOfSessions ? 1 : day])
        var transaction: Transaction
        var session: Session?
        let theme = one(in: 6) ? !isOfSessions : isOfSessions
        if theme, !world.sessions.isEmpty, !one(in: 4) {
            session = pick(world.sessions).session
            transaction = spending(in: one(in: 10) ? pick([0, 3]) : session?.lane ?? 0)
        } else {
            transaction = theme ? granting() : changing()
        }
        if one(in: 6) {
            let isOwn = transaction.sender == World.account
            transaction.feePayer = isOwn ? World.payer.address : World.account
            if !isOwn, !world.sessions.isEmpty { session = pick(world.sessions).session }
        }
        let keys = keys(for: transaction, session?.key)
        let built = world.block([World.signed(transaction, by: keys)], after: span)
        let receipt = built.execution.receipts.first
        let left = world.sessions.map {
            ($0.session.key, $0.left(of: .native, at: world.time).value)
        }
        return LifeTests.Step(
            transaction: transaction, keys: keys, time: world.time.value,
            verdict: receipt.map { $0.status == .ok ? .ok : .failed } ?? .refused,
            fee: receipt?.fee.value ?? 0, rights: world.rights,
            left: Dictionary(uniqueKeysWithValues: left))
    }

    private mutating func signers() -> SignerSet {
        let keys = Self.keys.shuffled(using: &chance).prefix(pick([1, 1, 2, 3])).sorted()
        let members = keys.map { Signer(key: $0, weight: pick([1, 1, 2])) }
        let sum = members.map(\.weight).reduce(0, +)
        return SignerSet(keys: members, threshold: pick(Array(1...sum)))
    }

    private mutating func changing() -> Transaction {
        let all = World.friends.map(\.address)
        let others = [
            nil, Guardians(accounts: all, needed: pick([2, 3]), delay: World.day / 2),
            Guardians(accounts: [World.account, all[0]].sorted(), needed: 2, delay: World.day),
        ]
        let guardians = one(in: 4) ? pick(others) : World.guardians
        let change = AccountAction.setAuthority(Custody(pick(wishes), guardians: guardians))
        guard world.rights?.custody.guardians == nil || one(in: 3) else {
            let vote = AccountAction.recover(World.account, one(in: 4) ? wishes[1] : wishes[0])
            return world.transaction([.account(vote)], from: pick(World.friends).address)
        }
        let deeds: [[AccountAction]] = [[.stop], [.stop], [change], [change], [.stop, change]]
        let actions = one(in: 20) ? [change, change] : pick(deeds)
        return world.transaction(actions.map { .account($0) }, lane: pick([0, 0, 1]))
    }

    private mutating func granting() -> Transaction {
        let key = pick([World.first, World.phone, World.phone, World.passkey])
        guard !one(in: 6) else {
            return world.transaction([.account(one(in: 4) ? .revokeAll : .revoke(key))])
        }
        let sum = pick([0, 1_100, 3 * Self.alt, 3 * Self.alt + 1_100, 9 * Self.alt])
        let session = Session(
            key: key, may: pick([[.pay], [.pay, .stake], [.pay, .stake], [.vote]]),
            until: world.time.advanced(by: pick([1, World.day / 2, 9 * World.day])),
            lane: pick([1, 2]), daily: sum == 0 ? [] : [AssetBalance(amount: Amount(sum))])
        return world.transaction([.account(.grant(session))])
    }

    private mutating func spending(in lane: UInt16) -> Transaction {
        let validator = world.chain.genesis.validators[0].operatorAddress
        let actions = (0..<pick([1, 1, 2])).map { _ -> Action in
            let amount = Amount(pick([1, 1, 2, 3]) * Self.alt)
            let payment = Action.transfer(
                to: TestChain.bob.address, asset: .native,
                amount: one(in: 3) ? Amount(pick([0, 5])) : amount)
            let stake = Action.staking(.delegate(validator: validator, amount: amount))
            return one(in: 12) ? .account(.stop) : pick([payment, payment, stake])
        }
        return world.transaction(actions, lane: lane)
    }

    /// Mostly the keys that it takes, and else some more, some fewer or in another order.
    private mutating func keys(for transaction: Transaction, _ session: AccountKey?) -> [AccountKey]
    {
        let accounts = [transaction.sender] + (transaction.feePayer.map { [$0] } ?? [])
        let sets =
            accounts.map { account in
                guard account == World.account else {
                    return SignerSet(
                        (TestChain.people.first { $0.address == account } ?? World.payer).key)
                }
                return session.map { SignerSet($0) } ?? world.signers
            } + transaction.newSigners
        let all = sets.flatMap(\.keys).map(\.key)
        let willing = all.filter { _ in !one(in: 4) }
        var keys =
            SignerSet.choose(from: willing, for: sets) ?? SignerSet.choose(from: all, for: sets)
            ?? []
        switch pick(Array(0..<30)) {
        case 0, 1: keys.remove(at: pick(Array(keys.indices)))
        case 2: keys.append(pick(all))
        case 3: keys.shuffle(using: &chance)
        case 4: keys[0] = pick(Self.keys)
        case 5: keys.reverse()
        default: break
        }
        return keys
    }
}
