import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// A chain with contracts that makes a block of each transaction. After each it checks the
/// invariants, that transaction and receipt can be read back, and that a failure left only its fee.
struct ContractWorld {
    typealias Methods = [String: [Assembler.Step]]
    /// Pays all fees, so that the balances of the others show payments and deposits alone.
    static let payer = TestChain.people[7]
    /// What a balance deposits on a development chain.
    static let balanceDeposit: UInt64 = 4_000

    var chain: TestChain
    var state: State { State(over: chain.state) }

    init(revision: Revision = .newest) throws {
        var genesis = TestChain.genesis(revision: revision)
        try genesis.parameters.set("consensus.epochLength", to: .integer(1_000))
        chain = TestChain(genesis)
    }

    func transaction(
        _ actions: [Action], by sender: Person = TestChain.alice, gas: UInt64 = 10_000_000
    ) -> Transaction {
        var transaction = chain.transfer(from: sender, sequence: sequence(of: sender))
        transaction.actions = actions
        transaction.gasLimit = gas
        transaction.maxFee = Amount(100_000)
        transaction.feePayer = Self.payer.address
        return transaction
    }

    @discardableResult
    mutating func send(
        _ actions: Action..., by sender: Person = TestChain.alice, gas: UInt64 = 10_000_000
    ) throws -> Receipt {
        try send(transaction(actions, by: sender, gas: gas), by: sender)
    }

    mutating func send(_ transaction: Transaction, by sender: Person) throws -> Receipt {
        let before = (records, balance(sender.address))
        let signed = chain.signed(transaction, by: [sender, Self.payer])
        let receipt = try chain.append([SignedTransaction(decoding: signed.encoded())]).receipts[0]
        #expect(try Receipt(decoding: receipt.encoded()) == receipt)
        #expect(Invariants.violations(over: chain.state) == [])
        if receipt.status != .ok {
            #expect(receipt.events == [])
            #expect((records, balance(sender.address)) == before)
        }
        return receipt
    }

    /// The address that Alice's next `deploy`, or a later one, gives.
    func nextAddress(ahead: UInt64 = 0) -> Address {
        Address(
            creator: TestChain.alice.address, lane: 0,
            sequence: sequence(of: TestChain.alice) + ahead, actionIndex: 1)
    }

    mutating func deploy(
        _ methods: Methods, keeper: Address? = nil, paying: [AssetBalance] = []
    ) throws -> Address {
        let (image, address) = (Assembler.image(methods), nextAddress())
        let receipt = try send(.store(image), .create(image, keeper: keeper, paying: paying))
        try #require(receipt.status == .ok)
        return address
    }

    /// Deploys a contract that has these steps and a million base units, and calls it.
    mutating func run(_ steps: Assembler.Step...) throws -> Receipt {
        try send(.call(deploy(["go": steps], paying: [.native(1_000_000)])))
    }

    func balance(_ account: Address, _ asset: UInt64 = 0) -> UInt64 {
        state.balance(of: account, asset: AssetID(asset)).value
    }

    func query(
        _ contract: Address, _ method: String = "go"
    ) -> (result: Result<[UInt8], Rejection>, gas: UInt64) {
        Queries.call(
            method, of: contract, CallTerms(depositMax: .zero), as: TestChain.nobody.address,
            after: chain.height, at: chain.context.parentTimestamp, over: chain.state)
    }

    mutating func setByteDeposit(_ price: UInt64) throws {
        var parameters = chain.rules.parameters
        try parameters.set("contracts.byteDeposit", to: .integer(price))
        chain.edit { $0.write(.parameters, parameters) }
    }

    mutating func pause(_ module: PausableModule) {
        var table = PauseTable()
        table.set(PauseTable.Entry(module: module, until: Timestamp(.max), proposal: ProposalID(1)))
        chain.edit { $0.write(.pauses, table) }
    }

    private func sequence(of person: Person) -> UInt64 {
        state.read(.account(person.address), as: Account.self)?.sequence ?? 0
    }

    private var records: [StateEntry] {
        let range = StateKeyRange(
            from: .contracts(.code(.zero)), to: .contracts(.token(AssetID(.max))))
        return state.entries(in: range, limit: .max)
    }
}

extension Action {
    static func store(_ image: [UInt8]) -> Action { .contract(.store(image: image)) }

    static func create(
        _ image: [UInt8], keeper: Address? = nil, paying: [AssetBalance] = []
    ) -> Action {
        let terms = CallTerms(payments: paying, depositMax: Amount(.max))
        return .contract(.create(code: Digest(.code, image), keeper: keeper, terms))
    }

    static func call(
        _ contract: Address, _ method: String = "go", code: Digest? = nil, arguments: [UInt8] = [],
        paying: [AssetBalance] = [], depositMax: UInt64 = .max
    ) -> Action {
        let terms = CallTerms(
            arguments: arguments, payments: paying, depositMax: Amount(depositMax))
        return .contract(.call(contract, code: code, method: method, terms))
    }

    static func migrate(_ contract: Address, to image: [UInt8]) -> Action {
        .contract(
            .migrate(contract, code: Digest(.code, image), arguments: [7], depositMax: Amount(.max))
        )
    }

    static func createToken(
        _ symbol: String = "gold", supply: UInt64 = 1_000, minter: Address? = nil
    ) -> Action {
        let asset = Asset(symbol: symbol, decimals: 0)
        return .token(.create(name: "Gold", asset, minter: minter, supply: Amount(supply)))
    }
}

extension AssetBalance {
    static func native(_ amount: UInt64) -> AssetBalance { AssetBalance(amount: Amount(amount)) }

    static func token(_ asset: UInt64, _ amount: UInt64) -> AssetBalance {
        AssetBalance(asset: AssetID(asset), amount: Amount(amount))
    }
}

extension Receipt {
    /// The code of the status, and after it the cause of a stop.
    var verdict: String {
        guard case .failed(.reason(let reason)) = status, case .word(let cause) = reason["cause"]
        else { return status.code }
        return "\(reason.code) \(cause)"
    }

    /// What the last call finished with.
    var callResult: [UInt8]? {
        guard case .contract(.called(_, _, _, let result)) = events.last else { return nil }
        return result
    }
}

extension ReceiptStatus {
    static func failed(contract rejection: ContractRejection) -> ReceiptStatus {
        .failed(StoredReason(Rejection.contract(rejection), .two))
    }
}
