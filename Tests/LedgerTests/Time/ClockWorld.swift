import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// A chain in memory over several epochs, whose blocks come when a test says.
///
/// Nobody checks signatures here, and each block names the votes for the one before. What a block
/// is called follows from its height alone, so that two chains of different headers have the same
/// sets, leaders and instances.
struct ClockWorld {
    static let people: [Person] = (1...4).map { Person($0) }
    /// Of the validators of the genesis.
    static let operators: [Person] = (50...53).map { Person($0) }

    /// What a sender does in a block, as one transaction.
    struct Order {
        let sender: Person
        let actions: [Action]

        init(_ sender: Person, _ actions: [Action]) {
            self.sender = sender
            self.actions = actions
        }
    }

    let genesis: Genesis
    private(set) var state = MemoryState()
    private(set) var height = Height.genesis
    /// Of the last block's header.
    private(set) var time: Timestamp
    /// How long the chain stood still by `standStill`.
    private var lag: UInt64?
    private var last: Certificate?

    /// - Parameter edit: may choose values that a genesis must not have: they are written over its
    ///   own, so that periods of days are over within a few blocks.
    init(
        kind: ChainKind = .test, revision: Revision = .newest, epochLength: UInt64 = 16,
        edit: (inout Parameters) throws -> Void = { _ in }
    ) throws {
        var parameters = Parameters(kind: kind)
        try parameters.set("consensus.epochLength", to: .integer(epochLength))
        let chainID = try #require(ChainID("clock-world"))
        genesis = Genesis(
            chainID: chainID, revision: revision, time: Timestamp(1_700_000_000_000),
            prefix: "alth", nativeAsset: Asset(symbol: "alt", decimals: 6), parameters: parameters,
            accounts: (Self.people + Self.operators).map {
                GenesisAccount(
                    address: $0.address,
                    balances: [AssetBalance(amount: Amount(10_000_000_000_000))])
            },
            treasury: [AssetBalance(amount: Amount(1_000_000_000_000))],
            validators: Self.operators.map { person in
                GenesisEntry(
                    chainID: chainID, operatorKey: Self.secret(person.number),
                    consensusKey: Self.secret(person.number + 50),
                    networkKey: Person(person.number + 100).key, endpoint: "",
                    moniker: "v\(person.number)", commission: 500, selfBond: Amount(5_000_000_000))
            })
        time = genesis.time
        lag = kind == .development ? 0 : nil
        state.apply(Ledger.genesis(genesis).changes)
        try edit(&parameters)
        write { $0.write(.parameters, parameters) }
    }

    private static func secret(_ number: UInt8) -> SigningKey {
        SigningKey(seed: [UInt8](repeating: number, count: 32))
    }

    /// Changes the state as no transaction can.
    mutating func write(_ body: (inout State) -> Void) {
        var changed = State(over: state)
        body(&changed)
        // The tree of the genesis is made anew: blocks need the versions from 1 on.
        var entries = changed.takeWrites()
        let known = Set(entries.map(\.key))
        entries += state.entries.filter { !known.contains($0.key) }.map {
            StateWrite(key: $0.key, value: $0.value)
        }
        entries.removeAll { $0.value == nil }
        entries.sort { $0.key.lexicographicallyPrecedes($1.key) }
        let empty = MemoryState()
        state = empty
        state.apply(StateTree.apply(entries, version: height.value, over: empty))
    }

    // MARK: Time

    /// What the rules see.
    var reader: ClockedState { ClockedState(base: state, lag: lag) }
    var stood: UInt64 { ChainTime.stood(over: reader) }
    /// The last block's time on the chain's own clock.
    var now: Timestamp { time.lowered(by: stood) }
    var point: ChainPoint { ChainPoint(height: height, time: time) }

    /// The calendar goes on and the chain's clock does not. On a chain of development, whose clock
    /// knows no bound, this is the only standstill; one of another kind notices it by itself.
    mutating func standStill(for milliseconds: UInt64) {
        lag = (lag ?? 0) + milliseconds
        time = time.advanced(by: milliseconds)
    }

    // MARK: Blocks

    private static func hash(_ height: Height) -> Digest {
        Digest(.block, (0..<8).map { UInt8(truncatingIfNeeded: height.value >> (8 * $0)) })
    }

    private func signed(_ order: Order) -> SignedTransaction {
        let sequence = Queries.account(order.sender.address, over: state).sequence
        let transaction = Transaction(
            chainID: genesis.chainID, sender: order.sender.address, sequence: sequence,
            validUntil: height.advanced(by: 100), maxFee: Amount(9_000_000), gasLimit: 9_000_000,
            actions: order.actions, memo: [])
        return SignedTransaction(transaction: transaction, signatures: [order.sender.mark])
    }

    /// Executes the next block and makes it the head.
    ///
    /// - Parameters:
    ///   - orders: at most one of each sender.
    ///   - absent: whose votes for the block before it does not name.
    @discardableResult
    mutating func append(
        _ orders: [Order] = [], evidence: [ReportedEvidence] = [], absent: [Int] = [],
        after milliseconds: UInt64 = 1_000
    ) throws -> BlockExecution {
        let epoch = Queries.epoch(over: state)
        let record = try #require(Queries.epochRecord(epoch, over: state))
        let next = height.advanced(by: 1)
        let view = View(next.value - record.first.value + 1)
        let context = BlockContext(
            height: next, epoch: epoch, view: view, parentView: view.lowered(by: 1),
            headerTime: time.advanced(by: milliseconds), parentTimestamp: time,
            parentHash: height == .genesis ? genesis.hash : Self.hash(height), proposer: 0,
            gasLimit: Queries.parameters(over: state).blockGasLimit)
        let votes = last.flatMap { named(like: $0, without: absent) }
        let execution = try Ledger.execute(
            orders.map { Verified.restored(signed($0)) }, evidence: evidence,
            participation: votes.map { [Participation(notarizations: $0)] } ?? [],
            context: context, over: reader, signatures: SignatureCheck { _, _, _ in true },
            election: .byStake)
        state.apply(execution.changes)
        height = next
        time = context.headerTime
        let candidate = Candidate(parentView: context.parentView, blockHash: Self.hash(next))
        last = Certificate(
            epoch: epoch, view: view, statement: .notarize(candidate), isPartial: true,
            bitmap: SignerBitmap(count: 0), signatures: [])
        return execution
    }

    /// Goes on with empty blocks.
    mutating func appendEmpty(_ count: Int, after milliseconds: UInt64 = 1_000) throws {
        for _ in 0..<count { try append(after: milliseconds) }
    }

    private static let mark = Signature([UInt8](repeating: 7, count: 64))

    private func named(like last: Certificate, without absent: [Int]) -> Certificate? {
        guard let set = Queries.validatorSet(of: last.epoch, over: state) else { return nil }
        let keys = absent.map { Self.consensusKey($0) }
        var bitmap = SignerBitmap(count: set.count)
        for (seat, validator) in set.validators.enumerated() where !keys.contains(validator.key) {
            bitmap.insert(UInt16(seat))
        }
        guard bitmap.signerCount > 0 else { return nil }
        return Certificate(
            epoch: last.epoch, view: last.view, statement: last.statement, isPartial: true,
            bitmap: bitmap,
            signatures: [Signature](repeating: Self.mark, count: bitmap.signerCount))
    }

    private static func consensusKey(_ validator: Int) -> PublicKey {
        TestKeys.key(operators[validator].number + 50)
    }

    /// Whether a validator of the genesis has a seat in the present epoch.
    func sits(_ validator: Int) -> Bool {
        let set = Queries.validatorSet(of: Queries.epoch(over: state), over: state)
        return set?.index(of: Self.consensusKey(validator)) != nil
    }

    /// Two votes that exclude each other.
    ///
    /// - Parameter epoch: the present one unless it is named.
    func evidence(against validator: Int, epoch: Epoch? = nil) throws -> ReportedEvidence {
        let epoch = epoch ?? Queries.epoch(over: state)
        let set = try #require(Queries.validatorSet(of: epoch, over: state))
        let signer = try #require(set.index(of: Self.consensusKey(validator)))
        func vote(_ statement: Statement) -> Vote {
            Vote(
                epoch: epoch, view: View(1), signer: signer, statement: statement,
                signature: Self.mark)
        }
        let finalize = Statement.finalize(Candidate(parentView: .zero, blockHash: .zero))
        return ReportedEvidence(
            evidence: try #require(Evidence(vote(.nullify), vote(finalize))),
            reporter: Self.people[0].address)
    }
}

/// A state whose chain has stood still for longer than it says, and whose proposals stay whole
/// after their end: how long they do so goes by the calendar.
struct ClockedState: StateReader {
    let base: MemoryState
    /// nil for a chain that notices standstills by itself, and forgets.
    let lag: UInt64?

    private static let ended = StateKeyRange.ended(before: Timestamp(0)).lower

    var root: Digest { base.root }

    var tree: StateTree { base.tree }

    func value(for key: [UInt8]) -> [UInt8]? {
        let value = base.value(for: key)
        guard let lag, lag > 0, key == StateKey.chainClock.bytes else { return value }
        precondition(value == nil, "a chain that notices standstills has a clock of its own")
        return ChainClock(stood: lag).encoded()
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        guard lag == nil || lower != ClockedState.ended else { return nil }
        return base.firstEntry(from: lower, to: upper)
    }
}
