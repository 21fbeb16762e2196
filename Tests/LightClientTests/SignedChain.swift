import Chain
import Codec
import Cryptography
import Ledger
import StateTree
import Testing

/// A chain of short epochs whose blocks real signatures make final: what an honest node has.
struct SignedChain {
    static let epochLength: UInt64 = 4
    static var alice: SigningKey { SigningKey(seed: [UInt8](repeating: 1, count: 32)) }

    let genesis: Genesis
    private(set) var state: MemoryState
    private(set) var instance: Instance
    private(set) var head: BlockSummary
    /// By height, from 1 on, each with its own finalization.
    private(set) var blocks: [BlockProof] = []
    /// By height, from 0 on.
    private(set) var states: [MemoryState]
    /// What a node keeps of each epoch that is over.
    private(set) var ended: [EpochProof] = []
    private var executor: BlockExecutor<MemoryState>

    /// - Parameter number: of the chain; two differ in all keys but the validators'.
    init(number: UInt8 = 0, validators count: Int = 4) throws {
        var parameters = Parameters(kind: .development)
        try parameters.set("consensus.epochLength", to: .integer(SignedChain.epochLength))
        let chainID = try #require(ChainID("signed-chain"))
        genesis = Genesis(
            chainID: chainID, revision: .two, time: Timestamp(1_700_000_000_000),
            prefix: "alth", nativeAsset: Asset(symbol: "alt", decimals: 6), parameters: parameters,
            accounts: [
                GenesisAccount(
                    address: Address(SignedChain.alice.publicKey),
                    balances: [AssetBalance(amount: Amount(1_000_000_000_000 + UInt64(number)))])
            ],
            validators: (0..<count).map { index in
                func key(_ kind: UInt8) -> SigningKey {
                    SigningKey(seed: [UInt8](repeating: kind, count: 31) + [UInt8(index)])
                }
                return GenesisEntry(
                    chainID: chainID, operatorKey: key(50),
                    consensusKey: SigningKey(seed: SignedChain.seed(index)),
                    networkKey: key(90).publicKey, endpoint: "", moniker: "v\(index)",
                    commission: 0, selfBond: Amount(UInt64(1_000_000_000 + 1_000_000 * index)))
            })
        state = MemoryState()
        state.apply(Ledger.genesis(genesis).changes)
        states = [state]
        head = genesis.summary
        instance = try #require(Queries.instance(of: .zero, after: head, over: state))
        executor = BlockExecutor(
            genesisHash: genesis.hash, instance: instance, committed: head, base: state,
            election: .byStake)
    }

    /// In its third epoch, whose set knows of a delegation in the first one.
    static func ofThreeEpochs(number: UInt8 = 0) throws -> SignedChain {
        var chain = try SignedChain(number: number)
        let validator = chain.genesis.validators[0].operatorAddress
        try chain.append([.staking(.delegate(validator: validator, amount: Amount(77_000_000)))])
        for _ in 0..<10 { try chain.append() }
        return chain
    }

    private static func seed(_ index: Int) -> [UInt8] {
        [UInt8](repeating: 77, count: 31) + [UInt8(index)]
    }

    private static let keys = Dictionary(
        uniqueKeysWithValues: (0..<256).map { index in
            let key = SigningKey(seed: seed(index))
            return (key.publicKey, index)
        })

    // MARK: Blocks

    /// Builds the next block; every validator but the last signs it.
    mutating func append(_ actions: [Action] = [], sequence: UInt64 = 0) throws {
        let parentView = head.height == instance.base.height ? .zero : head.view
        let draft = BlockDraft(
            instance: instance.id, epoch: instance.epoch, view: parentView.advanced(by: 1),
            parentView: parentView, parent: head,
            timestamp: head.timestamp.advanced(by: 1_000), proposer: 0,
            candidates: actions.isEmpty ? [] : [.restored(signed(actions, sequence))])
        let result = executor.build(draft, shouldStop: { false })
        let built = try #require(result)
        let executed = try #require(executor.execution(of: built.block.hash))
        #expect(executed.execution.receipts.compactMap(\.status.failure).isEmpty)
        state.apply(executed.execution.changes)
        states.append(state)
        let header = built.block.header
        head = header.summary
        executor.committed(head, base: state)
        let finalization = finalization(of: header)
        blocks.append(BlockProof(header: header, finalization: finalization))
        guard head.height == instance.boundary else { return }
        ended.append(
            EpochProof(
                validators: instance.validators,
                end: EpochProof.End(header: header, finalization: finalization)))
        let next = instance.epoch.advanced(by: 1)
        instance = try #require(Queries.instance(of: next, after: head, over: state))
        executor.begin(instance)
    }

    private func signed(_ actions: [Action], _ sequence: UInt64) -> SignedTransaction {
        let key = SignedChain.alice
        let transaction = Transaction(
            chainID: genesis.chainID, sender: Address(key.publicKey), sequence: sequence,
            validUntil: Height(1_000), maxFee: Amount(10_000), gasLimit: 1_000_000,
            actions: actions)
        let signature = key.sign(transaction.signBytes(genesisHash: genesis.hash))
        return SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: key.publicKey, signature: signature)])
    }

    /// - Parameter silent: seats that do not sign; the last one if not given.
    func finalization(of header: Header, silent: Set<Int>? = nil) -> Certificate {
        finalization(of: header, in: instance, silent: silent)
    }

    func finalization(
        of header: Header, in instance: Instance, silent: Set<Int>? = nil
    ) -> Certificate {
        let seats = instance.validators.validators
        let silent = silent ?? (seats.count > 3 ? [seats.count - 1] : [])
        let statement = Statement.finalize(header.candidate)
        let message = statement.signBytes(instance: instance.id, view: header.view)
        var bitmap = SignerBitmap(count: seats.count)
        var signatures: [Signature] = []
        for (index, seat) in seats.enumerated() where !silent.contains(index) {
            guard let number = SignedChain.keys[seat.key] else { continue }
            bitmap.insert(UInt16(index))
            signatures.append(SigningKey(seed: SignedChain.seed(number)).sign(message))
        }
        return Certificate(
            epoch: header.epoch, view: header.view, statement: statement, isPartial: false,
            bitmap: bitmap, signatures: signatures)
    }

    /// The proofs of all epochs, the present one's last.
    var epochs: [EpochProof] { ended + [EpochProof(validators: instance.validators, end: nil)] }

    /// What the state has at keys after a block.
    func records(_ keys: [StateKey], at height: Int) -> [StateRecord] {
        keys.map { key in
            StateRecord(
                key: key.bytes, value: states[height].value(for: key.bytes),
                proof: StateTree.prove(key.bytes, in: states[height]))
        }
    }
}
