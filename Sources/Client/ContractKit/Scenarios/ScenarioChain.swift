import Chain
import Cryptography
import Ledger
import StateTree

/// The real ledger in memory, with a block for each transaction and a clock that a scenario sets.
struct ScenarioChain {
    static let native = Asset(symbol: "alt", decimals: 6)
    static let people = ["alice", "bob", "carol", "dave", "erin", "frank"]
    static let keys = people.indices.map { key(UInt8($0)).publicKey }
    /// Each person begins with a million tokens.
    private static let fortune = Amount(1_000_000_000_000)

    private static let genesis: Genesis = {
        var parameters = Parameters.development
        // The validator casts no votes here, so no epoch may end and judge it.
        guard let chainID = ChainID("scenario"),
            (try? parameters.set(.general(.epochLength), to: .integer(1 << 62))) != nil
        else { preconditionFailure("the name and the length are valid") }
        let validator = GenesisEntry(
            chainID: chainID, operatorKey: key(100), consensusKey: key(101),
            networkKey: key(102).publicKey, endpoint: "127.0.0.1:26656", moniker: "scenario",
            commission: 500, selfBond: fortune)
        let accounts = zip(people, keys).map {
            GenesisAccount(
                address: Address($1), balances: [AssetBalance(amount: fortune)], name: $0)
        }
        return Genesis(
            chainID: chainID, revision: .newest, time: Timestamp(1), prefix: Address.defaultPrefix,
            nativeAsset: native, parameters: parameters, accounts: accounts, treasury: [],
            validators: [validator], delegations: [])
    }()
    private static let genesisHash = genesis.hash

    /// In milliseconds. A chain of development has one time for dates and for periods.
    var time: UInt64 = 0
    private var state = MemoryState()
    private var height = Height.genesis

    init() {
        state.apply(Ledger.genesis(Self.genesis).changes)
    }

    mutating func perform(_ actions: [Action], by person: Int) -> Result<Receipt, Rejection> {
        let sender = Address(Self.keys[person])
        let (next, parameters) = (height.advanced(by: 1), Self.genesis.parameters)
        let context = BlockContext(
            height: next, view: View(next.value), parentView: View(height.value),
            headerTime: Timestamp(time), parentTimestamp: Timestamp(time), proposer: 0,
            gasLimit: parameters.blockGasLimit)
        let fee = Fees.minimumFee(gasLimit: context.gasLimit, floor: parameters.priceFloor)
        let transaction = Transaction(
            chainID: Self.genesis.chainID, sender: sender,
            sequence: Queries.nextSequence(of: sender, at: next, over: state), lane: 0,
            validUntil: next, maxFee: fee ?? .zero, gasLimit: context.gasLimit, actions: actions)
        let signed = Self.sign(transaction, by: person)
        if let block = try? Ledger.execute([signed], context: context, over: state),
            let receipt = block.receipts.first, receipt.status.isOK
        {
            state.apply(block.changes)
            height = next
            return .success(receipt)
        }
        // A receipt has only the facts of a failure; a simulation gives the rejection itself.
        do {
            guard
                let failure = try Ledger.simulate(signed.value, context: context, over: state)
                    .failure
            else { preconditionFailure("a simulation fails as its block does") }
            return .failure(failure)
        } catch let rejection as Rejection {
            return .failure(rejection)
        } catch {
            preconditionFailure("\(error)")
        }
    }

    private static func sign(_ transaction: Transaction, by person: Int) -> Verified<
        SignedTransaction
    > {
        let signature = key(UInt8(person)).sign(transaction.signBytes(genesisHash: genesisHash))
        let signed = SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: keys[person], signature: signature)])
        guard let verified = try? Verified(signed, genesisHash: genesisHash) else {
            preconditionFailure("a key accepts its own signature")
        }
        return verified
    }

    private static func key(_ number: UInt8) -> SigningKey {
        SigningKey(seed: [UInt8](repeating: number, count: 32))
    }
}
