import Chain
import Cryptography
import Texts

/// What an account asks for about the tokens of users.
public enum TokenActionJSON: Codable, Sendable {
    case createToken(
        name: String, symbol: String, decimals: UInt8, minter: Nullable<AddressJSON>,
        amount: Amount)
    case mintToken(asset: AssetID, amount: Amount, recipient: AddressJSON)
    case burnToken(asset: AssetID, amount: Amount)
    case setMinter(asset: AssetID, minter: Nullable<AddressJSON>)

    enum CodingKeys: String, CodingKey, CaseIterable {
        case createToken, mintToken, burnToken, setMinter
    }

    init(_ action: TokenAction, _ chain: ChainDescription) {
        let text = chain.text(_:)
        switch action {
        case .create(let name, let asset, let minter, let supply):
            self = .createToken(
                name: name, symbol: asset.symbol, decimals: asset.decimals,
                minter: Nullable(minter.map(text)), amount: supply)
        case .mint(let asset, let amount, let recipient):
            self = .mintToken(asset: asset, amount: amount, recipient: text(recipient))
        case .burn(let asset, let amount): self = .burnToken(asset: asset, amount: amount)
        case .setMinter(let asset, let minter):
            self = .setMinter(asset: asset, minter: Nullable(minter.map(text)))
        }
    }

    func value(_ chain: ChainDescription) throws(IntentProblem) -> TokenAction {
        switch self {
        case .createToken(let name, let symbol, let decimals, let minter, let amount):
            .create(
                name: name, Asset(symbol: symbol, decimals: decimals),
                minter: try chain.address(minter, "minter"), supply: amount)
        case .mintToken(let asset, let amount, let recipient):
            .mint(asset, amount, to: try chain.address(recipient, "recipient"))
        case .burnToken(let asset, let amount): .burn(asset, amount)
        case .setMinter(let asset, let minter):
            .setMinter(asset, try chain.address(minter, "minter"))
        }
    }
}

extension ActionSentences {
    func sentence(_ action: TokenActionJSON) -> String {
        switch action {
        case .createToken(let name, let symbol, let decimals, let minter, let supply):
            "Create the token \(line(symbol)), “\(line(name))”, and receive "
                + AmountText.number(supply, decimals: decimals) + " of it. " + minting(minter)
        case .mintToken(let asset, let sum, let recipient):
            "Mint \(amount(sum, asset)) for \(account(recipient))."
        case .burnToken(let asset, let sum): "Destroy \(amount(sum, asset))."
        case .setMinter(let asset, let minter):
            "Change the minter of \(symbol(asset) ?? asset.description). " + minting(minter)
        }
    }

    private func minting(_ minter: Nullable<AddressJSON>) -> String {
        minter.wrappedValue.map { "More can be minted by \(account($0))." }
            ?? "Its supply is fixed permanently."
    }
}
