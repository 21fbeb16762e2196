import Chain
import Cryptography
import Texts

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
