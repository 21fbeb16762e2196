/// The contracts that anybody can deploy by name, without a compiler.
public enum StandardContract: String, CaseIterable, Sendable {
    case prices, pool, market, lending, coin, collectibles, margin, vesting, fundraiser

    public var image: [UInt8] {
        guard let image = EmbeddedFiles.inFolder("Standard/\(rawValue)")["\(rawValue).image"] else {
            preconditionFailure("the program carries the image of \(rawValue)")
        }
        return image
    }

    /// The hexadecimal code digests that earlier releases deployed under this name.
    public var earlierCodes: [String] {
        [
            .lending: ["12f12dfda71910cbc404f80853d9149da7f8d441795debb4d2ed334fddc8960f"],
            .pool: ["7b4268ee3f76c0254191fc00cad92134061eecf04b6b044d0190caffd374b547"],
        ][self] ?? []
    }

    public var summary: String {
        switch self {
        case .prices: "price oracle: reports the median of its feeders' prices"
        case .pool: "automated market maker (AMM) for two assets"
        case .market: "token sales, with escrow and an arbiter for off-chain payments"
        case .lending: "lending market with collateral and interest"
        case .coin: "collateralized stablecoin"
        case .collectibles: "non-fungible tokens (NFTs)"
        case .margin: "margin trading between a long and a short party"
        case .vesting: "vesting grants"
        case .fundraiser: "crowdfunding, with refunds if the goal is missed"
        }
    }
}
