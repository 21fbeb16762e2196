import Chain
import Codec
import Cryptography
import StateTree
import Synchronization
import Testing

@testable import Ledger

@Suite struct BlockExecutorTests {
    /// Transfers, proposals and evidence at random over epochs whose sets change.
    private struct Walk {
        var world: EpochWorld
        var random: SeededGenerator

        init(seed: UInt64, revision: Revision = .newest) throws {
            random = SeededGenerator(seed: seed)
            let election = Election { facts in
                let start = Int(facts.epoch.value)
                return (0..<4).map { index in
                    Validator(
                        key: facts.records[(start + index) % facts.records.count].consensusKey,
                        power: UInt64(10 + index))
                }
            }
            world = try EpochWorld(
                validators: 7, epochLength: 3, election: election, revision: revision
            ) {
                try $0.set("staking.unbonding", to: .integer(120_000))
            }
        }

        mutating func number(_ range: ClosedRange<UInt64>) -> UInt64 {
            UInt64.random(in: range, using: &random)
        }

        mutating func transactions() -> [SignedTransaction] {
            var result: [SignedTransaction] = []
            for person in EpochWorld.people where number(0...3) > 0 {
                let sequence = Queries.account(person.address, over: world.state).sequence
                // Some are out of order, some fail, some do not pay enough.
                let transaction = Transaction(
                    chainID: world.genesis.chainID, sender: person.address,
                    sequence: sequence + (number(0...9) == 0 ? 1 : 0), lane: 0,
                    validUntil: Height(100_000), maxFee: Amount(number(900...10_000)),
                    gasLimit: 1_000_000, actions: [action()])
                result.append(
                    SignedTransaction(transaction: transaction, signatures: [person.mark]))
            }
            return result
        }

        mutating func action() -> Action {
            switch number(0...3) {
            case 0:
                return .submitProposal(
                    ProposalDraft(
                        title: "t", body: "b", decisions: [], deposit: Amount(20_000_000)))
            case 1:
                return .addDeposit(
                    proposal: ProposalID(number(1...5)), amount: Amount(number(1...9_000_000)))
            default:
                let to = EpochWorld.people[Int(number(0...3))].address
                return .transfer(
                    to: to, asset: .native, amount: Amount(number(0...2_000_000_000_000)))
            }
        }

        mutating func evidence() throws -> [ReportedEvidence] {
            guard number(0...3) == 0 else { return [] }
            let epoch = Epoch(number(0...(world.epoch.value + 1)))
            return [try world.evidence(against: Int(number(0...6)), epoch: epoch)]
        }

        /// The next block is built by one executor and checked by another.
        mutating func step() throws -> ExecutedBlock {
            try world.append(
                transactions(), evidence: try evidence(), after: number(1...40_000))
        }
    }

    @Test(arguments: 0..<4)
    func `P14 SEC-19 what a leader builds every verifier accepts`(_ seed: Int) throws {
        var walk = try Walk(seed: UInt64(seed))
        var transactionCount = 0
        var evidenceCount = 0
        for _ in 0..<60 {
            let body = try walk.step().block.body
            transactionCount += body.transactions.count
            evidenceCount += body.evidence.count
        }
        #expect(transactionCount > 60)
        #expect(evidenceCount > 0)
        #expect(Invariants.violations(over: walk.world.state).isEmpty)
    }

    /// With the greatest header it is a block of the greatest length: one that can still be given
    /// to those who ask for it.
    @Test func `SEC-20 a body of the greatest length is valid, one byte more is not`() throws {
        // Since version 2 bytes use gas, and the gas limit is reached first.
        let world = try EpochWorld(revision: .one)
        let empty = try world.built(world.job()).block
        func block(last: Int) throws -> Block {
            let sizes = [Int](repeating: 48 * 1024, count: 10) + [last]
            let transactions = sizes.enumerated().map { sequence, size in
                let draft = ProposalDraft(
                    title: "t", body: String(repeating: "x", count: size), decisions: [],
                    deposit: Amount(20_000_000))
                return SignedTransaction(
                    transaction: Transaction(
                        chainID: world.genesis.chainID, sender: EpochWorld.people[0].address,
                        sequence: UInt64(sequence), lane: 0, validUntil: Height(100),
                        maxFee: Amount(100_000_000), gasLimit: 1_000_000,
                        actions: [.submitProposal(draft)]),
                    signatures: [EpochWorld.people[0].mark])
            }
            let body = BlockBody(transactions: transactions)
            var header = empty.header
            header.transactionsRoot = body.transactionsRoot
            let outcome = try Ledger.execute(
                transactions.map { .restored($0) },
                context: BlockContext(header: header, parentTimestamp: world.head.timestamp),
                over: world.state, sets: [world.instance.validators]
            ).outcome
            header.stateRoot = outcome.stateRoot
            header.receiptsRoot = outcome.receiptsRoot
            header.gasUsed = outcome.gasUsed
            return Block(header: header, body: body)
        }
        let last = try 20_000 + Limits.bodyBytesMax - block(last: 20_000).body.encodedByteCount
        let most = try block(last: last)
        #expect(most.body.encoded().count == 523_776)
        #expect(world.verdict(most) == .valid)
        #expect(try Block(decoding: most.encoded()) == most)
        let over = try block(last: last + 1)
        #expect(over.body.encodedByteCount == 523_777)
        #expect(world.verdict(over) == .invalid)
    }

    @Test func `SEC-19 a block that says anything else is refused`() throws {
        var walk = try Walk(seed: 19)
        for _ in 0..<20 {
            _ = try walk.step()
        }
        let world = walk.world
        let innocent = try #require(
            (0..<4).first {
                Queries.offence(of: EpochWorld.key($0), over: world.state) == nil
                    && world.instance.validators.index(of: EpochWorld.key($0)) != nil
            })
        let entry = try world.evidence(against: innocent)
        let job = world.job(
            walk.transactions(), evidence: [entry])
        let good = try world.built(job).block
        #expect(world.verdict(good) == .valid)
        #expect(!good.body.transactions.isEmpty && good.body.evidence == [entry])
        let changes: [(inout Header) -> Void] = [
            { $0.version += 1 }, { $0.genesisHash = .zero }, { $0.epoch = Epoch(99) },
            { $0.height = $0.height.advanced(by: 1) }, { $0.timestamp = world.head.timestamp },
            { $0.transactionsRoot = .zero }, { $0.stateRoot = .zero },
            { $0.receiptsRoot = .zero }, { $0.setHash = .zero }, { $0.nextSetHash = .zero },
            { $0.evidenceRoot = .zero }, { $0.participationRoot = entry.evidence.id },
            { $0.gasUsed += 1 }, { $0.gasLimit += 1 }, { $0.extra = [1] },
        ]
        for (index, change) in changes.enumerated() {
            var header = good.header
            change(&header)
            #expect(header != good.header, "\(index)")
            #expect(world.verdict(Block(header: header, body: good.body)) == .invalid, "\(index)")
        }
        var orphan = good.header
        orphan.parentHash = .zero
        #expect(world.verdict(Block(header: orphan, body: good.body)) == .unavailable)
        for body in [
            BlockBody(transactions: [], evidence: good.body.evidence),
            BlockBody(transactions: good.body.transactions, evidence: []),
        ] {
            var header = good.header
            header.transactionsRoot = body.transactionsRoot
            header.evidenceRoot = body.evidenceRoot
            #expect(world.verdict(Block(header: header, body: body)) == .invalid)
        }
    }

    @Test func `SEC-19 a leader that disagrees with itself proposes an empty block`() throws {
        // An election that is no function: it answers differently the second time.
        let calls = Mutex(0)
        let election = Election { facts in
            let call = calls.withLock {
                $0 += 1
                return $0
            }
            return facts.previous.validators.map {
                Validator(key: $0.key, power: call == 2 ? 2 : 1)
            }
        }
        let world = try EpochWorld(epochLength: 1)
        var executor = BlockExecutor(
            genesisHash: world.genesis.hash, instance: world.instance, committed: world.head,
            base: world.state, election: election)
        let person = EpochWorld.people[0]
        let transaction = Transaction(
            chainID: world.genesis.chainID, sender: person.address, sequence: 0, lane: 0,
            validUntil: Height(10), maxFee: Amount(1_000), gasLimit: 100_000,
            actions: [
                .transfer(to: EpochWorld.people[1].address, asset: .native, amount: Amount(1))
            ])
        let job = world.job([
            SignedTransaction(transaction: transaction, signatures: [person.mark])
        ])
        let result = executor.build(job, shouldStop: { false })
        let built = try #require(result)
        #expect(built.isSubstitute)
        #expect(built.block.body.transactions.isEmpty)
        #expect(executor.execution(of: built.block.hash) != nil)
    }

    @Test func `siblings and their children live side by side until one is final`() throws {
        let world = try EpochWorld(epochLength: 9)
        var executor = BlockExecutor(
            genesisHash: world.genesis.hash, instance: world.instance, committed: world.head,
            base: world.state)
        func job(on parent: BlockSummary, view: UInt64) -> BlockDraft {
            BlockDraft(
                instance: world.instance.id, epoch: .zero, view: View(view), parentView: .zero,
                parent: parent, timestamp: parent.timestamp.advanced(by: 1_000), proposer: 0,
                candidates: [])
        }
        func build(on parent: BlockSummary, view: UInt64) throws -> BlockSummary {
            let result = executor.build(job(on: parent, view: view), shouldStop: { false })
            return try #require(result).block.header.summary
        }
        let a = try build(on: world.head, view: 1)
        let b = try build(on: world.head, view: 2)
        let a2 = try build(on: a, view: 3)
        let b2 = try build(on: b, view: 4)
        for block in [a, b, a2, b2] {
            #expect(executor.execution(of: block.hash) != nil)
        }
        var state = world.state
        let final = try #require(executor.execution(of: a.hash))
        state.apply(final.execution.changes)
        executor.committed(a, base: state)
        #expect(executor.execution(of: a.hash) == nil)
        #expect(executor.execution(of: b.hash) == nil)
        #expect(executor.execution(of: a2.hash) != nil)
        _ = try build(on: a2, view: 5)
        #expect(executor.build(job(on: b2, view: 6), shouldStop: { false }) == nil)
    }

    @Test(arguments: [Revision.one, .two])
    func `SEC-17 S43 the same history gives the same root in every process`(revision: Revision)
        throws
    {
        // Dictionaries and sets are seeded anew in every process: a root that was recorded shows
        // that no order of theirs got into the state.
        var roots: [Digest] = []
        for _ in 0..<2 {
            var walk = try Walk(seed: 43, revision: revision)
            for _ in 0..<40 {
                _ = try walk.step()
            }
            roots.append(walk.world.state.root)
            #expect(walk.world.head.height == Height(40))
        }
        #expect(roots[0] == roots[1])
        #expect(roots[0].hex == BlockExecutorTests.recordedRoot[revision])
    }

    private static let recordedRoot: [Revision: String] = [
        .one: "2d37108e0b8a792fda81bb15bc05eff9f4b4d1489529dc6ff925259a0b6be362",
        .two: "da7f135eea7cd2ca9c8f3b5ecd5e7eef0f01c0c71d32022b5e98c9b0d84b308a",
    ]
}
