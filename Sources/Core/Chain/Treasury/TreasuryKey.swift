/// The part of the schema that the limits of what leaves the treasury are kept under; see
/// `StateKey`.
public enum TreasuryKey: Hashable, Sendable {
    /// `Amount`: what decided spends took out of the treasury on a day.
    case outflow(AssetID, day: UInt64)
    /// `TreasuryIntegral`: as the last epoch start left it.
    case treasuryIntegral(AssetID)
    /// `TreasuryIntegral`: as the first epoch start of a day left it.
    case treasurySample(AssetID, day: UInt64)
    /// `Amount`: what spends on the row of the constitution took out of the treasury on a day.
    case constitutionOutflow(AssetID, day: UInt64)
    /// `Amount`: a day's large spends. Before version 3 they are part of `outflow`.
    case largeOutflow(AssetID, day: UInt64)
    /// `Amount`: what proposals minted on a day.
    case minted(AssetID, day: UInt64)
    /// `UInt64`: the value that an outflow floor had until it was raised at this time.
    case floorBeforeRaise(GeneralParameter, Timestamp)

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .outflow(let asset, let day): writer.kind(40, asset, day)
        case .treasuryIntegral(let asset): writer.kind(41, asset)
        case .treasurySample(let asset, let day): writer.kind(42, asset, day)
        case .constitutionOutflow(let asset, let day): writer.kind(44, asset, day)
        case .largeOutflow(let asset, let day): writer.kind(45, asset, day)
        case .minted(let asset, let day): writer.kind(46, asset, day)
        case .floorBeforeRaise(let floor, let time): writer.kind(47, UInt64(floor.rawValue), time)
        }
    }
}
