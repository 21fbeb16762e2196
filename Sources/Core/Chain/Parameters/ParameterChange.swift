import Codec

extension ParameterValue: CustomStringConvertible {
    /// The plain number or fraction, without a unit.
    public var description: String {
        switch self {
        case .integer(let value): "\(value)"
        case .ratio(let numerator, let denominator): "\(numerator)/\(denominator)"
        }
    }
}
