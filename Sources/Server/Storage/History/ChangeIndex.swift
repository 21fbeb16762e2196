import Codec
import Synchronization

/// Which versions of a completed era changed a key. Without it, every past read of an unchanged
/// key would scan up to a thousand rows. Queries fill it, with four bytes per change.
final class ChangeIndex: Sendable {
    private static let versionMask = UInt32(Changeset.eraVersions - 1)

    /// By era and shard: each changed key's fingerprint plus its version within the era.
    private let eras = Mutex<[UInt64: [Int: [UInt32]]]>([:])

    /// The versions that may have changed a key, in ascending order.
    ///
    /// - Parameter scan: visits all of the shard's changes in the era, oldest first.
    func versions(
        changing key: [UInt8], era: UInt64, shard: Int,
        scan: (_ visit: (_ key: [UInt8], _ version: UInt64) -> Void) -> Void
    ) -> [UInt64] {
        var entries: [UInt32] = []
        if let known = eras.withLock({ $0[era]?[shard] }) {
            entries = known
        } else {
            scan { entries.append(Self.fingerprint($0) | UInt32($1 % Changeset.eraVersions)) }
            eras.withLock { [entries] in $0[era, default: [:]][shard] = entries }
        }
        let wanted = Self.fingerprint(key)
        return entries.filter { $0 & ~Self.versionMask == wanted }
            .map { era * Changeset.eraVersions + UInt64($0 & Self.versionMask) }
    }

    func forget(before era: UInt64) { eras.withLock { $0 = $0.filter { $0.key >= era } } }

    private static func fingerprint(_ key: [UInt8]) -> UInt32 {
        UInt32(truncatingIfNeeded: BytesKey(key).quickHash.value(seed: 0)) & ~versionMask
    }
}
