import Codec

/// Limits a representative's ballot to the power that was still delegated to it when the vote
/// opened (<doc:Governance#Locked-stake>).
public struct DelegatedPowerCap: CanonicalCodable, Hashable, Sendable {
    /// The power delegated at the snapshot and at the opening; both 0 until the representative
    /// casts a capped ballot.
    public var atSnapshot: UInt64 = 0
    public var atOpening: UInt64 = 0
    /// The power delegated at the opening by accounts that have voted themselves.
    public var overridden: UInt64 = 0

    public init() {}

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (atSnapshot, atOpening, overridden) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(atSnapshot, atOpening, overridden)
    }

    /// The delegated power that the ballot carries.
    ///
    /// - Parameter retracted: the power delegated at the snapshot by accounts that have voted.
    public func power(retracted: UInt64) -> UInt64 {
        min(atSnapshot - min(atSnapshot, retracted), atOpening - min(atOpening, overridden))
    }
}
