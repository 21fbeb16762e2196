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
        case .prices: "tells the median of the prices that its feeders post"
        case .pool: "swaps two assets at the price of its reserves"
        case .market: "sells tokens for another asset, or for outside money with an arbiter"
        case .lending: "lends one asset against collateral, for interest"
        case .coin: "mints a coin against collateral"
        case .collectibles: "mints assets of which one unit exists"
        case .margin: "lets two people stake on a price, long against short"
        case .vesting: "pays out grants over time"
        case .fundraiser: "pays out gifts that reach a goal, and else gives them back"
        }
    }
}
