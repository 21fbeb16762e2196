import Chain
import Codec
import ContractKit
import Cryptography
import Ledger

// Clients found a pool of the standard contract and trade with it.
extension World {
    private static let poolImage = StandardContract.pool.image
    /// The first founder's assets. Later founders have none of this token, and fail.
    private static let gold = AssetID(1)
    private static let shares = AssetID(2)

    /// Gives a transaction other actions, and the gas for them.
    func usePool(by transaction: inout Transaction, at node: SimulatedNode) {
        if let pool = Queries.contracts(of: nil, after: nil, limit: 1, over: node.published).first {
            transaction.actions = [drawCall(of: pool.address)]
            // Some run out of gas on their way.
            transaction.gasLimit = chances.clients.within(130_000...500_000)
        } else {
            transaction.actions = founding(by: transaction)
            transaction.gasLimit = 2_000_000
        }
        transaction.maxFee = Amount(transaction.gasLimit / 200)
    }

    private func founding(by transaction: Transaction) -> [Action] {
        let pool = Address(
            creator: transaction.sender, lane: 0, sequence: transaction.sequence, actionIndex: 2)
        let token = Asset(symbol: "gold", decimals: 6)
        let terms = CallTerms(
            arguments: AssetID.native.encoded() + Self.gold.encoded(), depositMax: Amount(.max))
        return [
            .token(.create(name: "Gold", token, minter: nil, supply: Amount(2_000_000_000))),
            .contract(.store(image: Self.poolImage)),
            .contract(.create(code: Digest(.code, Self.poolImage), keeper: nil, terms)),
            call("add", of: pool, paying: 1_000_000_000, in: [.native, Self.gold]),
        ]
    }

    private func drawCall(of pool: Address) -> Action {
        let (method, assets): (String, [AssetID]) = chances.clients.pick([
            ("swap", [.native]), ("swap", [.native]), ("swap", [Self.gold]),
            ("add", [.native, Self.gold]), ("remove", [Self.shares]),
        ])
        return call(method, of: pool, paying: chances.clients.within(1...100_000), in: assets)
    }

    private func call(
        _ method: String, of pool: Address, paying amount: UInt64, in assets: [AssetID]
    ) -> Action {
        let terms = CallTerms(
            arguments: method == "remove" ? [] : Amount(1).encoded(),
            payments: assets.map { AssetBalance(asset: $0, amount: Amount(amount)) },
            depositMax: Amount(.max))
        return .contract(.call(pool, code: nil, method: method, terms))
    }
}
