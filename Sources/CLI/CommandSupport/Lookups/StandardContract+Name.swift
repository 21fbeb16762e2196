import Chain
import ContractKit
import Cryptography

extension StandardContract {
    /// The standard contract that has a digest.
    package static func name(of digest: Digest) -> String? {
        StandardContract.allCases.first {
            Digest(.code, $0.image) == digest || $0.earlierCodes.contains(digest.hex)
        }?.rawValue
    }
}
