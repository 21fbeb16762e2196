/// The part of the schema that assets besides the native one are kept under; see `StateKey`.
public enum AssetKey: Hashable, Sendable {
    /// `AssetID`: the last one given.
    case lastAsset
    /// `AssetRecord`.
    case asset(AssetID)
    /// `AssetID`: whose symbol it is.
    case assetOfSymbol(String)

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .lastAsset: writer.kind(67)
        case .asset(let id): writer.kind(68, id)
        case .assetOfSymbol(let symbol): writer.kind(69, Array(symbol.utf8))
        }
    }
}

extension StateKeyRange {
    public static let assetRecords = StateKeyRange(.governance, kind: 68)
}
