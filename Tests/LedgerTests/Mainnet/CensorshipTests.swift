import Chain
import Codec
import Cryptography
import Host
import Replica
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Attempts to keep a ballot out of blocks, against the real mempool and block builder.
@Suite struct CensorshipTests {
    private static let transfer = Action.transfer(
        to: Mainnet.bob, asset: .native, amount: Amount(1))
    private static let bulk = Action.contract(.store(image: [UInt8](repeating: 0, count: 60_000)))

    private var net: Mainnet
    private var ballot: Action
    private let rules: Rules
    private var pool = Mempool()
    private var clearingPrices: [GasOffer] = []
    private var lastFees: UInt64 = 0

    init() throws {
        net = try Mainnet(age: 0)
        rules = Rules(over: net.chain.state)
        ballot = try net.ballot(on: net.propose([]))
    }

    /// - Parameter price: as a multiple of the minimum.
    @discardableResult
    private mutating func offer(
        _ action: Action, from sender: Address = Mainnet.alice, lane: UInt16,
        sequence: UInt64 = 0, gas: UInt64, price: UInt64, via peer: PublicKey? = nil
    ) throws(MempoolError) -> Digest {
        var transaction = net.chain.transaction([action], from: sender, lane: lane)
        let next = transaction.sequence
        transaction.sequence += sequence
        (transaction.gasLimit, transaction.maxFee) = (gas, Amount(gas / 1_000 * price))
        let signed = net.chain.signed(transaction)
        let facts = AdmissionFacts(
            signed, nextSequence: next, source: peer, rules, over: net.chain.state)
        try pool.admit(.restored(signed), facts: facts, height: net.chain.head.height, view: .zero)
        return signed.id
    }

    private mutating func nextBlock() throws -> [Digest] {
        let height = net.chain.head.height.advanced(by: 1)
        var candidates = pool.candidates(after: [], height: height)
        let isFirstOverdue = pool.promoteOverdue(in: &candidates)
        var draft = net.chain.draft(candidates.map(\.value))
        draft.isFirstOverdue = isFirstOverdue
        draft.reservedBallots = pool.reservedBallots
        let executed = try net.chain.append(draft)
        let (block, receipts) = (executed.block, executed.execution.receipts)
        if let price = FeeEstimate.clearingPrice(of: block, receipts: receipts) {
            clearingPrices.append(price)
        }
        lastFees = receipts.reduce(0) { $0 + $1.fee.value }
        pool.blockFinalized(block.body.transactions, height: height)
        pool.noteUsage(of: block.header)
        #expect(pool.isConsistent)
        return block.body.transactions.map(\.id)
    }

    /// More than a block of transfers at ten times the minimum price.
    private mutating func flood(count: UInt16 = 400, price: UInt64 = 10) throws {
        for sender in Community.operators {
            for index in 0..<count {
                try offer(
                    Self.transfer, from: sender, lane: 1 + index / 50, sequence: UInt64(index % 50),
                    gas: 50_000, price: price)
            }
        }
    }

    @Test(arguments: [true, false])
    mutating func `transactions that do not fit hide no others`(isBallot: Bool) throws {
        try offer(Self.transfer, lane: 1, gas: 60_000_000, price: 3)
        try offer(Self.transfer, lane: 2, gas: 59_980_000, price: 2)
        for sequence in 1..<60 as Range<UInt64> {
            try offer(Self.bulk, lane: 2, sequence: sequence, gas: 8_000_000, price: 2)
        }
        let honest = try offer(
            isBallot ? ballot : Self.transfer, from: Mainnet.bob, lane: 0, gas: 200_000, price: 1)
        #expect(try nextBlock().contains(honest))
    }

    @Test mutating func `only a first ballot that counts jumps the queue of a full block`() throws {
        try net.send(ballot)
        try flood()
        let invalid = Action.castBallot(
            BallotCast(proposal: ProposalID(1), contentHash: .zero, weights: .allYes))
        // Of Bob's two ballots, the earlier one holds his slot in the reserve.
        let first = try offer(ballot, from: Mainnet.bob, lane: 2, gas: 200_000, price: 1)
        let others = [
            try offer(ballot, lane: 0, gas: 200_000, price: 2),
            try offer(invalid, from: Community.members[2], lane: 1, gas: 200_000, price: 2),
            try offer(ballot, from: Mainnet.bob, lane: 0, gas: 200_000, price: 2),
        ]
        let block = try nextBlock()
        #expect(block.first == first)
        #expect(block.count > 1_000)
        #expect(Set(block).isDisjoint(with: others))
    }

    @Test mutating func `a slow leader reserves space even if all transactions would fit`() throws {
        try flood(count: 10)
        let honest = try offer(ballot, from: Mainnet.bob, lane: 0, gas: 200_000, price: 1)
        let candidates = pool.candidates(after: [], height: net.chain.head.height.advanced(by: 1))
        var (executor, attempts) = (net.chain.executor, 0)
        let built = executor.build(
            net.chain.draft(candidates.map(\.value)),
            shouldStop: {
                attempts += 1
                return attempts > 32
            })
        let block = try #require(built?.block).body.transactions.map(\.id)
        #expect(block.first == honest)
        #expect(block.count < candidates.count)
    }

    @Test mutating func `a first ranking gets into a full block`() throws {
        let ranking = try net.proposal(net.submit(.of([[], []]))).approval
        try flood()
        let first = try offer(ranking, from: Mainnet.bob, lane: 0, gas: 200_000, price: 2)
        #expect(try nextBlock().first == first)
    }

    @Test mutating func `a petition and the stop of a key change get into a full block`() throws {
        try net.wait(days: 15)
        let spend = try net.approve(.payBob(10))
        try net.wait(for: spend, toLeave: .voting)
        let guardians = Guardians(
            accounts: Community.operators.prefix(2).sorted(), needed: 2, delay: Milliseconds.day)
        for key in Community.keys[6...7] {
            try net.send(.account(.setAuthority(Custody(SignerSet(key), guardians: guardians))))
        }
        try flood()
        let petition = Action.signPetition(PetitionSignature(proposal: spend, kind: .cancel))
        let urgent = [
            try offer(.account(.stop), lane: 0, gas: 200_000, price: 1),
            try offer(petition, from: Mainnet.bob, lane: 0, gas: 200_000, price: 1),
        ]
        #expect(try nextBlock().starts(with: urgent))
    }

    @Test mutating func `the estimated fee gets a transfer into full blocks`() throws {
        let floor = net.chain.parameters.priceFloor
        _ = try nextBlock()
        #expect(clearingPrices.isEmpty)
        try flood(count: 1_000)
        let cheap = try offer(Self.transfer, lane: 0, gas: 50_000, price: 1)
        try offer(ballot, from: Mainnet.bob, lane: 0, gas: 200_000, price: 1)
        #expect(try !nextBlock().contains(cheap))
        #expect(FeeEstimate.offerToExceed(clearingPrices, floor: floor) == nil)
        #expect(try !nextBlock().contains(cheap))
        let rival = try #require(FeeEstimate.offerToExceed(clearingPrices, floor: floor))
        let price = try #require(rival.raised(forGas: 1_000)).value
        #expect(price == 12)
        let raised = try offer(Self.transfer, lane: 0, gas: 50_000, price: price)
        #expect(try nextBlock().first == raised)
    }

    /// Neither Alice's second ballot nor a committee's gets reserved space.
    /// Remedy for ALT-10, ALT-21.
    @Test(arguments: [false, true], [2, 11] as [UInt64])
    mutating func `a ballot without reserved space outbids spam`(isMotion: Bool, price: UInt64)
        throws
    {
        try net.send(ballot)
        let create = CommitteeAction.create(name: "crew", Roster([Mainnet.alice], threshold: 1))
        try net.send(.committee(create), from: Mainnet.bob)
        let crew = Address(creator: Mainnet.bob, lane: 0, sequence: 0, actionIndex: 0)
        let content = MotionContent(committee: crew, title: "t", actions: [ballot])
        let motion = Action.committee(.open(content, lifetime: Milliseconds.day))
        try flood()
        let offered = try offer(isMotion ? motion : ballot, lane: 0, gas: 400_000, price: price)
        #expect(try nextBlock().contains(offered) == (price > 10))
    }

    @Test func `no spam makes clients offer more than a hundred times the minimum`() {
        let spam = GasOffer(maxFee: Amount(.max), gasLimit: 1)
        let rival = FeeEstimate.offerToExceed([spam, spam, spam], floor: Ratio(1, 1_000))
        #expect(rival == GasOffer(maxFee: Amount(100), gasLimit: 1_000))
    }

    @Test mutating func `filling blocks costs what the manual says`() throws {
        let blocksPerDay = Milliseconds.day / net.chain.parameters.blockInterval
        let price = try AttackPrices.figures("Fill every block")[0] * Community.token / blocksPerDay
        // Earlier offers of the same price go first, so the minimum price is enough.
        try flood(count: 680, price: 1)
        let honest = try offer(Self.transfer, lane: 0, gas: 50_000, price: 1)
        #expect(try !nextBlock().contains(honest))
        #expect((price * 97 / 100...price * 103 / 100).contains(lastFees))
        #expect(try nextBlock().contains(honest))
        #expect((price * 85 / 100..<price).contains(lastFees))
    }

    /// Fills a mempool of 4 MiB with offers that wait after gas limits of a whole block.
    private mutating func holdPoolFull(price: UInt64, via peer: PublicKey? = nil) throws {
        var limits = Mempool.Limits()
        limits.bytes = 4 << 20
        pool = Mempool(limits: limits)
        for (action, sender) in [(Self.bulk, Mainnet.alice), (Self.transfer, Community.members[3])]
        {
            for sequence in 0..<32 as Range<UInt64> {
                for lane in 1...16 as ClosedRange<UInt16> {
                    _ = try? offer(
                        action, from: sender, lane: lane, sequence: sequence, gas: 60_000_000,
                        price: price, via: peer)
                }
            }
        }
        #expect(pool.byteCount > limits.bytes / (peer == nil ? 1 : 4) - 300)
    }

    @Test(arguments: [nil, Community.keys[0]])
    mutating func `unpaid offers neither raise the fee nor keep a transfer out`(peer: PublicKey?)
        throws
    {
        try holdPoolFull(price: 3_000, via: peer)
        #expect(pool.offerToExceed == nil)
        let honest = try offer(
            Self.transfer, from: Mainnet.bob, lane: 0, gas: 50_000, price: 1, via: peer)
        for lane in 1...16 as ClosedRange<UInt16> {
            _ = try? offer(
                Self.bulk, from: Community.members[4], lane: lane, gas: 60_000_000, price: 9_000,
                via: peer)
        }
        #expect(try nextBlock().contains(honest))
    }

    @Test mutating func `a mempool full of unpaid offers costs what the manual says`() throws {
        let figures = try AttackPrices.figures("Keep the mempool full")
        try holdPoolFull(price: 100)
        for index in 0..<5 {
            // One small, better offer per block leaves no room for the others.
            try offer(Self.transfer, lane: 0, gas: 50_000, price: 101)
            #expect(try nextBlock().count == (index < 2 ? 1 : 2))
            guard index >= 2 else { continue }
            let perDay =
                lastFees * (Milliseconds.day / net.chain.parameters.blockInterval) / Community.token
            #expect((figures[0] * 97 / 100...figures[0] * 103 / 100).contains(perDay))
        }
    }

    @Test mutating func `a transaction that two half-empty blocks skipped goes first`() throws {
        let skipped = try offer(Self.transfer, lane: 1, gas: 60_000_000, price: 1)
        for (index, voter) in Community.operators.prefix(3).enumerated() {
            let urgent = try offer(ballot, from: voter, lane: 0, gas: 200_000, price: 5)
            #expect(try nextBlock() == (index < 2 ? [urgent] : [skipped, urgent]))
        }
    }

    @Test mutating func `a backlog of cheap overdue offers holds up no better one`() throws {
        for lane in 1...16 as ClosedRange<UInt16> {
            try offer(Self.transfer, lane: lane, gas: 60_000_000, price: 1)
        }
        for _ in 0..<2 { _ = try nextBlock() }
        let better = try offer(Self.transfer, from: Mainnet.bob, lane: 0, gas: 60_000_000, price: 2)
        #expect(try (0..<4).flatMap { _ in try nextBlock() }.contains(better))
    }

    @Test mutating func `offers after a gap do not use up the share of the peer that relays them`()
        throws
    {
        var limits = Mempool.Limits()
        limits.bytes = 16_000
        pool = Mempool(limits: limits)
        let peer = Community.keys[0]
        #expect(throws: MempoolError.sourceFull) {
            for sequence in 1..<60 as Range<UInt64> {
                try offer(
                    Self.transfer, lane: 1, sequence: sequence, gas: 50_000, price: 9, via: peer)
            }
        }
        let honest = try offer(
            Self.transfer, from: Mainnet.bob, lane: 0, gas: 50_000, price: 1, via: peer)
        #expect(try nextBlock() == [honest])
    }

    @Test mutating func `full blocks let no cheap bulky transaction jump the queue`() throws {
        let cheap = try offer(Self.transfer, lane: 1, gas: 60_000_000, price: 1)
        for sequence in 0..<32 as Range<UInt64> {
            try offer(Self.bulk, lane: 2, sequence: sequence, gas: 8_000_000, price: 2)
        }
        for _ in 0..<4 { #expect(try !nextBlock().contains(cheap)) }
    }

    @Test mutating func `a full mempool keeps a bounded reserve for first ballots`() throws {
        var limits = Mempool.Limits()
        (limits.transactions, limits.reservedBallots) = (4, 2)
        pool = Mempool(limits: limits)
        try net.send(ballot)
        func vote(_ voter: Int, lane: UInt16 = 0) -> Digest? {
            try? offer(ballot, from: Community.members[voter], lane: lane, gas: 200_000, price: 1)
        }
        for lane in 1...4 as ClosedRange<UInt16> {
            try offer(Self.transfer, lane: lane, gas: 50_000, price: 500)
        }
        // Alice has voted, Bob gets one slot, and the fourth voter finds none.
        let ballots = [vote(0), vote(1), vote(1, lane: 1), vote(2), vote(3)]
        #expect(ballots.map { $0 != nil } == [false, true, false, true, false])
        try offer(Self.transfer, lane: 5, gas: 50_000, price: 900)
        #expect(pool.count == 6)
        #expect(pool.offerToExceed == GasOffer(maxFee: Amount(25_000), gasLimit: 50_000))
        #expect(Set(try nextBlock()).isSuperset(of: ballots.compactMap(\.self)))
    }

    @Test(arguments: [false, true])
    mutating func `failing ballots of small accounts keep no larger holder out`(isFull: Bool) throws
    {
        let keys = (1_000..<2_030).map { Community.signingKey($0).publicKey }
        net = try Mainnet(age: 0) { genesis in
            genesis.accounts += keys.map {
                GenesisAccount(address: Address($0), balances: [AssetBalance(amount: .whole(1))])
            }
            genesis.delegations += keys.map {
                GenesisDelegation(
                    delegator: Address($0), validator: Community.operators[0], amount: .whole(1))
            }
        }
        ballot = try net.ballot(on: net.propose([]))
        var limits = Mempool.Limits()
        if isFull { limits.transactions = 2_400 }
        pool = Mempool(limits: limits)
        try flood()
        let invalid = Action.castBallot(
            BallotCast(proposal: ProposalID(1), contentHash: .zero, weights: .allYes))
        for key in keys {
            var transaction = net.chain.transaction([invalid], from: Address(key))
            (transaction.gasLimit, transaction.maxFee) = (200_000, Amount(400))
            let signed = SignedTransaction(
                transaction: transaction,
                signatures: [TransactionSignature(key: key, signature: Community.signature)])
            let facts = AdmissionFacts(
                signed, nextSequence: 0, source: nil, rules, over: net.chain.state)
            _ = try? pool.admit(
                .restored(signed), facts: facts, height: net.chain.head.height, view: .zero)
        }
        #expect(pool.reservedBallots.count == limits.reservedBallots)
        let displaced = try #require(pool.reservedBallots.last)
        let honest = try offer(ballot, from: Mainnet.bob, lane: 0, gas: 200_000, price: 1)
        #expect(pool.reservedBallots.count == limits.reservedBallots)
        #expect(pool.contains(displaced) != isFull)
        #expect(try nextBlock().first == honest)
    }

    @Test mutating func `a ballot that is capped to no power gets no reserved slot`() throws {
        try net.wait(days: 15)
        try net.send(.staking(.undelegate(from: .pool(Community.operators[0]), amount: .all)))
        try net.wait(days: 4)
        ballot = try net.ballot(on: net.propose([.setting(.secondCall, to: 0)]))
        try offer(ballot, lane: 0, gas: 200_000, price: 1)
        let backed = try offer(ballot, from: Mainnet.bob, lane: 0, gas: 200_000, price: 1)
        #expect(pool.reservedBallots == [backed])
    }

    @Test mutating func `one balance cannot back many offers`() throws {
        // 600,000 of Alice's 1,000,000 tokens.
        let price: UInt64 = 60_000_000
        try offer(Self.transfer, lane: 1, gas: 10_000_000, price: price)
        #expect(throws: MempoolError.feesExceedBalance) {
            try offer(Self.transfer, lane: 2, gas: 10_000_000, price: price)
        }
        // A replacement frees the fee that it replaces, and the owner can always use lane 0.
        try offer(Self.transfer, lane: 1, gas: 10_000_000, price: price / 2 * 3)
        try offer(Self.transfer, lane: 0, gas: 10_000_000, price: price)
        #expect(try nextBlock().count == 2)
        try offer(Self.transfer, lane: 2, gas: 10_000_000, price: price)
    }
}
