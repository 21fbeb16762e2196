import Codec
import Cryptography

extension ContractAction {
    /// Nil where no code runs.
    public var terms: CallTerms? {
        switch self {
        case .create(_, _, let terms), .call(_, _, _, let terms): terms
        case .migrate(_, _, let arguments, let depositMax):
            CallTerms(arguments: arguments, depositMax: depositMax)
        default: nil
        }
    }
}
