import Chain
import Cryptography
import Ledger

extension Generator {
    /// Methods that move tokens and deposits in every way, and methods that fail halfway.
    private static let methods: [String: [Assembler.Step]] = {
        let payee = Assembler.Operand.address(Community.members[0])
        let pay = Assembler.Step.host(.pay, [payee, 0, 4_001])
        let token = Assembler.Step.host(.createAsset, [.text("gold"), .text("Gold"), 6])
        return [
            "pay": [pay], "write": [.store(100)], "grow": [.store(900)],
            "delete": [.host(.remove, [0, .text("k")])],
            "token": [token, .host(.mint, [payee, .answer, 1_000])],
            "seal": [token, .host(.seal, [.answer])],
            "burn": [.host(.burn, [1, 4_001])],
            "emit": [.host(.emit, [.text("event"), .buffer, 8])],
            "refuse": [.store(10), pay, .refuse], "fault": [.store(10), .trap],
        ]
    }()
    private static let images = [methods, methods.filter { $0.key != "pay" }].map(Assembler.image)

    func contract(
        where fits: (ContractRecord) -> Bool = { _ in true }
    ) -> (address: Address, admin: Address) {
        let all = Queries.contracts(of: nil, after: nil, limit: 20, over: state)
        let view = dice.usually(all.filter { fits($0.record) })
        return (view?.address ?? account(), view?.record.keeper ?? account())
    }

    /// Stores and instantiates a contract whose methods make random host calls.
    func randomContract() -> [Action] {
        let steps = Self.methods.keys.sorted().map { ($0, dice.list(upTo: 4, hostCall)) }
        let image = Assembler.image(Dictionary(uniqueKeysWithValues: steps))
        return [
            .contract(.store(image: image)),
            .contract(.create(code: Digest(.code, image), keeper: admin(), terms())),
        ]
    }

    private func hostCall() -> Assembler.Step {
        let funds = AssetBalance(asset: asset(), amount: amount())
        let (owner, amount) = (
            Assembler.Operand.address(recipient()), Assembler.Operand.number(funds.amount.value)
        )
        let asset = dice.pick([Assembler.Operand.number(funds.asset.value), .answer])
        return dice.pick([
            .host(.pay, [owner, asset, amount]), .host(.mint, [owner, asset, amount]),
            .host(.burn, [asset, amount]), .host(.seal, [asset]),
            .host(.createAsset, [.text("gold"), .text("Gold"), 6]),
            .store(dice.number(1, 100, 900)), .host(.remove, [0, .text("k")]),
            .call(
                contract().address, dice.pick(Self.methods.keys.sorted()),
                paying: dice.oneIn(2) ? [] : [funds]),
        ])
    }

    func admin() -> Address? { dice.usually([recipient(), ModuleAccounts.treasury]) }

    func storeCode() -> ContractAction { .store(image: dice.usually(Self.images) ?? []) }

    func createContract() -> ContractAction { .create(code: code(), keeper: admin(), terms()) }

    func callContract() -> ContractAction {
        .call(
            contract().address, code: dice.oneIn(8) ? code() : nil,
            method: dice.varying(Self.methods.keys.sorted()) ?? text(), terms())
    }

    func migrate(_ contract: Address) -> ContractAction {
        .migrate(contract, code: code(), arguments: [], depositMax: amount())
    }

    private func code() -> Digest { Digest(.code, dice.usually(Self.images) ?? []) }

    private func terms() -> CallTerms {
        CallTerms(
            payments: dice.oneIn(2) ? [] : [AssetBalance(asset: asset(), amount: amount())],
            depositMax: amount())
    }
}
