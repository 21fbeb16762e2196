import Chain
import Codec
import Cryptography
import Ledger
import StateTree

// The `ledger` fuzz target's histories: full blocks on top of a chain that uses every feature.
extension RandomHistory {
    /// A chain on which nearly every action has succeeded, and every decision was proposed.
    static func prepared(_ revision: Revision, kind: ChainKind) throws(AuditFailure)
        -> RandomHistory
    {
        var history = RandomHistory(revision, kind: kind)
        try history.prepare()
        return history
    }

    mutating func prepare() throws(AuditFailure) {
        let dice = Dice(seed: 1)
        // These would leave later steps less to do.
        let actions = ActionKind.allCases.filter {
            ![.leave, .closeStream, .cancelProposal].contains($0)
        }
        let decisions = DecisionKind.allCases.filter {
            ![.pause, .setParameter, .upgrade].contains($0)
        }
        for _ in 0..<32 { try append(ticks: 4) }
        for kind in actions { try perform(.act(kind), dice) }
        try append(evidence: chain.doubleSigning(by: 0))
        for kind in decisions + [.stream, .budget, .grant, .vesting] {
            try perform(.propose(kind), dice)
            try append()
            try append(ballots(dice))
            try append(ticks: 15)
        }
        for kind in actions + [.createInvitation, .createInvitation] {
            try perform(.act(kind), dice)
        }
    }

    /// Like `run`, with dozens of transactions in each step.
    ///
    /// - Parameter focus: selects the accounts and features that most transactions involve.
    mutating func runCrowded(_ program: [UInt8], focus: UInt64) throws(AuditFailure) {
        let setup = Generator(chain: chain, dice: Dice(seed: focus))
        let favorites = setup.relatedKinds() + setup.relatedKinds()
        let regulars = (0..<4).map { _ in setup.account() }
        for start in stride(from: 0, to: program.count, by: Self.stepBytes) {
            let dice = Dice(
                seed: program[start...].prefix(Self.stepBytes).reduce(0) { $0 << 8 | UInt64($1) })
            try perform(Self.steps[Int(program[start]) % Self.steps.count], dice)
            let transactions = try crowd(dice, favorites, regulars)
            try append(transactions, ticks: dice.pick([1, 1, 1, 2, 10]))
            try chain.auditVotes()
        }
    }

    private mutating func crowd(_ dice: Dice, _ favorites: [ActionKind], _ regulars: [Address])
        throws(AuditFailure) -> [SignedTransaction]
    {
        let book = AddressBook(chain)
        let everyone = Community.accounts + Community.newcomers + book.multisigs.prefix(4)
        let generator = Generator(
            chain: chain, dice: dice, actors: dice.oneIn(2) ? regulars : everyone, addressBook: book
        )
        var all = dice.oneIn(4) ? ballots(dice) : []
        for _ in 0..<4 {
            let grown = try simulateSome(generator)
            if dice.oneIn(2) { all.append(chain.signed(grown)) }
        }
        if dice.oneIn(8) {
            all.append(
                chain.signed(
                    chain.transaction(generator.randomContract(), from: generator.account())))
        }
        for _ in 0..<40 {
            let move = generator.action(dice.pick(dice.oneIn(2) ? favorites : ActionKind.allCases))
            if let signed = generator.transaction(move.action, from: move.sender) {
                all.append(signed)
            }
        }
        return sequenced(all)
    }

    private mutating func simulateSome(_ generator: Generator) throws(AuditFailure) -> Transaction {
        do {
            return try generator.grownTransaction { transaction in
                do {
                    let failure = try chain.simulate(transaction).failure
                    simulatedCount += 1
                    return failure == nil
                } catch is Rejection {
                    return nil
                }
            }
        } catch {
            throw AuditFailure(description: "a simulation broke an invariant: \(error)")
        }
    }

    /// Renumbers each lane, because all were drawn for the same state. Fixture signatures stay valid.
    private func sequenced(_ all: [SignedTransaction]) -> [SignedTransaction] {
        let rules = Rules(over: chain.state)
        var counts: [Address: [UInt16: UInt64]] = [:]
        return all.compactMap { signed in
            var transaction = signed.transaction
            let next = try? Ledger.admit(
                signed, at: chain.head.height.advanced(by: 1), time: chain.head.timestamp,
                over: chain.state, rules: rules)
            transaction.sequence &+= counts[transaction.sender]?[transaction.lane] ?? 0
            if next == signed.transaction.sequence {
                counts[transaction.sender, default: [:]][transaction.lane, default: 0] += 1
            }
            return try? SignedTransaction(
                decoding: SignedTransaction(transaction: transaction, signatures: signed.signatures)
                    .encoded())
        }
    }
}
