import Chain
import Cryptography
import Ledger
import StateTree
import Texts

/// What genesis fixed, as far as clients ask for it.
public struct ChainDescription: Sendable {
    public let chainID: ChainID
    public let genesisHash: Digest
    /// `main`, `test` or `dev`.
    public let kind: String
    /// The human-readable part of addresses.
    public let addressPrefix: String
    public let symbol: String
    public let decimals: UInt8
    public let genesisTime: Timestamp
    /// How many validators genesis has: with one, a node without peers is well.
    public let validatorCount: Int

    public init(_ genesis: Genesis) {
        self.init(
            chainID: genesis.chainID, genesisHash: genesis.hash, kind: genesis.kind.name,
            addressPrefix: genesis.prefix, symbol: genesis.nativeAsset.symbol,
            decimals: genesis.nativeAsset.decimals, genesisTime: genesis.time,
            validatorCount: genesis.endpoints.count)
    }

    /// As the state says it, which does not know how many validators the genesis had.
    public init(over state: some StateReader) {
        let facts = Queries.chainFacts(over: state)
        let asset = Queries.asset(.native, over: state)
        self.init(
            chainID: facts.chainID, genesisHash: facts.genesisHash, kind: facts.kind.name,
            addressPrefix: facts.prefix, symbol: asset?.symbol ?? "",
            decimals: asset?.decimals ?? 0, genesisTime: facts.time, validatorCount: 0)
    }

    public init(
        chainID: ChainID, genesisHash: Digest, kind: String, addressPrefix: String, symbol: String,
        decimals: UInt8, genesisTime: Timestamp, validatorCount: Int
    ) {
        self.chainID = chainID
        self.genesisHash = genesisHash
        self.kind = kind
        self.addressPrefix = addressPrefix
        self.symbol = symbol
        self.decimals = decimals
        self.genesisTime = genesisTime
        self.validatorCount = validatorCount
    }
}

extension ChainDescription {
    package func text(_ address: Address) -> AddressJSON {
        AddressJSON(address.text(prefix: addressPrefix))
    }

    /// An amount of the native asset with its unit.
    public func amountText(_ amount: Amount) -> String {
        AmountText.print(amount, symbol: symbol.uppercased(), decimals: decimals)
    }

    func text(_ amount: Amount, of asset: AssetID) -> String {
        asset == .native ? amountText(amount) : "\(amount) of asset \(asset)"
    }

    /// A parameter's value as people write it: `2h`, `50 ALT`, `1/3`.
    func text(of value: ParameterValue, _ id: ParameterID?) -> String {
        if let id {
            return ParameterText.print(value, for: id, symbol: symbol, decimals: decimals)
        }
        return switch value {
        case .integer(let number): String(number)
        case .ratio(let numerator, let denominator): "\(numerator)/\(denominator)"
        }
    }
}
