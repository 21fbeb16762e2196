import Codec
import Cryptography

extension TokenEvent {
    var accounts: [Address] {
        switch self {
        case .created(_, _, let account), .minted(_, _, let account), .burned(_, _, let account):
            [account]
        case .minterChanged(_, let minter): minter.map { [$0] } ?? []
        case .closed: []
        }
    }
}

extension Asset {
    /// A token as people see and type it, `gold-17`: anybody may choose any symbol, so only the
    /// number tells one from its imitations.
    public func numbered(_ id: AssetID) -> Asset {
        Asset(symbol: "\(symbol)-\(id)", decimals: decimals)
    }
}
