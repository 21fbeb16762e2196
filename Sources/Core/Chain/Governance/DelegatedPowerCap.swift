import Codec

extension DelegatedPowerCap {
    /// The delegated power that the ballot carries.
    ///
    /// - Parameter retracted: the power delegated at the snapshot by accounts that have voted.
    public func power(retracted: UInt64) -> UInt64 {
        min(atSnapshot - min(atSnapshot, retracted), atOpening - min(atOpening, overridden))
    }
}
