import Codec
import Cryptography

extension ValidatorEvent {
    /// The accounts that an index lists the event under.
    public var accounts: [Address] {
        switch self {
        case .elected: []
        case .offended(let operatorAddress, _, _, _, let reporter):
            operatorAddress == reporter ? [reporter] : [operatorAddress, reporter]
        }
    }
}
