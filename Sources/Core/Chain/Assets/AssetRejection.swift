/// Why the ledger refuses something that concerns an asset.
public enum AssetRejection: Hashable, Sendable {
    case assetName
    case assetSymbol(String)
    case assetDecimals(UInt8)
    case assetExists(String)
    case assetEmpty
    case supplyOverflow(symbol: String)
    case mintNative
    case mintForbidden(AssetID)

    var reason: Reason {
        switch self {
        case .assetName: Reason("gov.asset_name")
        case .assetSymbol(let symbol): Reason("gov.asset_symbol", ["symbol": .text(symbol)])
        case .assetDecimals(let decimals):
            Reason("gov.asset_decimals", ["decimals": .number(UInt64(decimals))])
        case .assetExists(let symbol): Reason("gov.asset_exists", ["symbol": .text(symbol)])
        case .assetEmpty: Reason("gov.asset_empty")
        case .supplyOverflow(let symbol): Reason("gov.supply_overflow", ["symbol": .text(symbol)])
        case .mintNative: Reason("gov.mint_native")
        case .mintForbidden(let id): Reason("gov.mint_forbidden", ["asset": .asset(id)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .supplyOverflow: true
        case .assetName, .assetSymbol, .assetDecimals, .assetExists, .assetEmpty, .mintNative,
            .mintForbidden:
            false
        }
    }
}
