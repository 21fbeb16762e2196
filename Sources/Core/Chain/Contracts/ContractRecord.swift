import Codec
import Cryptography

extension ContractRecord {
    /// The account of each contract has this module as its authority, so that no key signs for it.
    public static let moduleID: UInt16 = 7

    /// Nil unless the contract is paused at that time.
    public func pauseEnd(at now: Timestamp) -> Timestamp? {
        pausedUntil.flatMap { now < $0 ? $0 : nil }
    }
}
