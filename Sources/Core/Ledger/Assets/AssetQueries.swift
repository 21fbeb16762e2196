import Chain
import Cryptography
import StateTree

/// An asset as a query shows it.
public struct AssetView: Hashable, Sendable {
    public let id: AssetID
    /// The symbol of a token has its number.
    public let asset: Asset
    public let supply: Amount
    /// Of an asset that holders made.
    public let record: AssetRecord?
    /// Of one that an account or a contract made.
    public let token: TokenRecord?
}

extension Queries {
    /// Assets of one answer.
    public static let assetsMax = 100

    public static func assetView(
        _ id: AssetID, over reader: some StateReader
    ) -> AssetView? {
        let state = State(over: reader)
        guard let asset = asset(id, over: reader) else { return nil }
        return AssetView(
            id: id, asset: asset, supply: state.supply(of: id),
            record: state.read(.assets(.asset(id))), token: state.read(.contracts(.token(id))))
    }

    /// The asset of a symbol; a token is found only with its number, as in `gold-17`.
    public static func asset(
        symbol: String, over reader: some StateReader
    ) -> AssetView? {
        if let native = assetView(.native, over: reader), native.asset.symbol == symbol {
            return native
        }
        if let number = symbol.split(separator: "-").last.flatMap({ UInt64($0) }) {
            let view = assetView(AssetID(number), over: reader)
            return view?.asset.symbol == symbol ? view : nil
        }
        guard symbol.utf8.count <= Asset.symbolBytesMax,
            let id: AssetID = State(over: reader).read(.assets(.assetOfSymbol(symbol)))
        else { return nil }
        return assetView(id, over: reader)
    }

    /// All assets by their numbers, the native one first.
    ///
    /// - Parameter after: the cursor: only numbers above this one; nil from the beginning.
    public static func assets(
        after: AssetID? = nil, limit: Int, over reader: some StateReader
    ) -> [AssetView] {
        let state = State(over: reader)
        let range = StateKeyRange(
            from: .asset(after.map { $0.advanced(by: 1) } ?? .native),
            to: .asset(AssetID(.max)))
        return state.entries(in: range, limit: min(max(limit, 0), assetsMax)).compactMap {
            assetView(
                AssetID(endOf: $0.key), over: reader)
        }
    }
}
