import Chain
import Cryptography

/// Which blocks a node keeps (<doc:NodeReference#Pruning>).
public enum Retention: String, CaseIterable, Sendable {
    /// All of them.
    case archive
    /// Those of the unbonding time, in which evidence and disputes may still come.
    case standard = "default"
    /// Those that a peer needs after it has fetched a snapshot here.
    case small

    /// What a chain with a short unbonding time keeps all the same.
    static let standardBlocksMin: UInt64 = 100_000
}

/// When a node makes snapshots: at the first end of an epoch at or behind each multiple of an
/// interval, so that all nodes have the same ones. A node that has missed one makes up for it.
public struct SnapshotSchedule: Hashable, Sendable {
    public static let standard = SnapshotSchedule(interval: 10_000)

    /// In blocks; 0 for a node that makes none.
    public let interval: UInt64

    public init(interval: UInt64) {
        self.interval = interval
    }

    /// - Parameter newest: the height of the node's newest snapshot.
    public func isDue(at boundary: Height, newest: Height?, on genesis: Genesis) -> Bool {
        guard interval > 0 else { return false }
        // Nobody can join a chain that was founded anew by its blocks alone.
        guard newest != nil || genesis.continuation == nil else { return true }
        return boundary.value / interval > (newest ?? .genesis).value / interval
    }
}
