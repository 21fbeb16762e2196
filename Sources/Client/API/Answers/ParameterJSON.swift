import Chain
import Cryptography
import Texts

/// What holders may change, with its bounds.
public struct ParameterJSON: Codable, Sendable {
    public let name: String
    public let value: ParameterValueJSON
    /// As people write it, and as the command line takes it.
    public let text: String
    /// `ms`, `baseUnits`, `gas`, `count`, `blocks` or `ratio`.
    public let unit: String
    public let min: ParameterValueJSON
    public let max: ParameterValueJSON
    /// The track of a proposal that changes it.
    public let track: Name<Track>
    /// What it does, in a sentence.
    public let description: String?

    /// With the bounds of protocol version 2.
    public init(_ id: ParameterID, _ value: ParameterValue, _ chain: ChainDescription) {
        let isDevelopment = chain.kind == ChainKind.development.name
        self.init(id, value, chain, id.definition.bounds.values(isDevelopment: isDevelopment))
    }

    public init(_ id: ParameterID, of parameters: Parameters, _ chain: ChainDescription) {
        self.init(id, of: parameters, supply: nil, chain)
    }

    /// With the native supply, `min` and `max` include the limits on votes.
    public init(
        _ id: ParameterID, of parameters: Parameters, supply: Amount?, _ chain: ChainDescription
    ) {
        let bounds =
            supply.map { parameters.voteBounds(of: id, supply: $0, decimals: chain.decimals) }
            ?? parameters.bounds(of: id, parameters.revision, decimals: chain.decimals)
        self.init(
            id, parameters[id], chain,
            bounds.values(isDevelopment: parameters.rulesKind == .development))
    }

    private init(
        _ id: ParameterID, _ value: ParameterValue, _ chain: ChainDescription,
        _ bounds: (ParameterValue, ParameterValue)
    ) {
        let definition = id.definition
        let (min, max) = bounds
        name = definition.name
        self.value = ParameterValueJSON(value, id)
        text = chain.text(of: value, id)
        unit = definition.unit.name
        self.min = ParameterValueJSON(min, id)
        self.max = ParameterValueJSON(max, id)
        track = Name(definition.track)
        description = id.purpose
    }
}

extension ParameterBounds {
    /// The least and the greatest value on a chain.
    public func values(isDevelopment: Bool) -> (least: ParameterValue, most: ParameterValue) {
        switch self {
        case .integer(let range, let developmentMinimum):
            (
                .integer(isDevelopment ? developmentMinimum : range.lowerBound),
                .integer(range.upperBound)
            )
        case .ratio(let least, let most): (ParameterValue(least), ParameterValue(most))
        }
    }
}

/// A parameter's value: a number for times and counts, a text of digits for amounts and gas, both
/// parts of a ratio.
public enum ParameterValueJSON: Codable, Hashable, Sendable {
    case number(Number)
    case digits(Digits<UInt64>)
    case ratio(RatioJSON)

    init(_ value: ParameterValue, ofParameter name: String) {
        self.init(value, ParameterID(name: name))
    }

    init(_ value: ParameterValue, _ id: ParameterID?) {
        switch value {
        case .integer(let number):
            switch id?.definition.unit {
            case .milliseconds, .count, .blocks: self = .number(Number(number))
            case .baseUnits, .gas, .ratio, nil: self = .digits(Digits(number))
            }
        case .ratio(let numerator, let denominator):
            self = .ratio(RatioJSON(numerator: numerator, denominator: denominator))
        }
    }

    package var value: ParameterValue {
        switch self {
        case .number(let number): .integer(number.value)
        case .digits(let number): .integer(number.value)
        case .ratio(let ratio): .ratio(numerator: ratio.numerator, denominator: ratio.denominator)
        }
    }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let number = try? container.decode(Digits<UInt64>.self) {
            self = .digits(number)
        } else if let number = try? container.decode(Number.self) {
            self = .number(number)
        } else {
            self = .ratio(try container.decode(RatioJSON.self))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .number(let number): try container.encode(number)
        case .digits(let number): try container.encode(number)
        case .ratio(let ratio): try container.encode(ratio)
        }
    }
}

public struct RatioJSON: Codable, Hashable, Sendable {
    public let numerator: UInt32
    public let denominator: UInt32

    init(numerator: UInt32, denominator: UInt32) {
        self.numerator = numerator
        self.denominator = denominator
    }

    init(_ ratio: Ratio) {
        self.init(numerator: ratio.numerator, denominator: ratio.denominator)
    }
}

/// What a client needs to know of a chain before it signs anything.
public struct ChainJSON: Codable, Sendable {
    public struct Asset: Codable, Sendable {
        public let symbol: String
        public let decimals: UInt8
    }

    public let chainID: String
    public let genesisHash: Digest
    public let kind: String
    /// `mainnet` on a `dev` chain that follows mainnet rules; absent otherwise.
    public let rules: String?
    /// The number of the protocol version in force.
    public let protocolVersion: UInt8?
    public let prefix: String
    public let asset: Asset
    public let genesisTime: TimeJSON
    public let genesisTimeMs: Timestamp
    public let parameters: [ParameterJSON]
    /// The most stake that a validator can carry, in multiples of its self-bond; 20 if absent.
    public var selfBondMultiple: UInt8?

    public init(_ chain: ChainDescription, _ parameters: Parameters) {
        self.init(chain, parameters, supply: nil)
    }

    public init(_ chain: ChainDescription, _ parameters: Parameters, supply: Amount?) {
        chainID = chain.chainID.text
        genesisHash = chain.genesisHash
        kind = chain.kind
        rules = parameters.isRehearsal ? "mainnet" : nil
        protocolVersion = parameters.revision.rawValue
        prefix = chain.addressPrefix
        asset = Asset(symbol: chain.symbol, decimals: chain.decimals)
        (genesisTime, genesisTimeMs) = chain.genesisTime.told
        self.parameters = parameters.all.map {
            ParameterJSON($0.id, of: parameters, supply: supply, chain)
        }
    }
}
