import Chain
import Host

/// What a node keeps on its disk, and the snapshots that it makes and takes; a part of
/// `NodeConfiguration`.
public struct DiskSettings: Equatable, Sendable {
    public static let keepKey = "disk.keep"
    static let intervalKey = "snapshots.interval"
    public static let checkpointKey = "snapshots.checkpoint"
    static let keys = [keepKey, intervalKey, checkpointKey]

    /// A home that does not say it keeps all: no new release deletes what an older one has stored.
    public var retention = Retention.archive
    public var schedule = SnapshotSchedule.standard
    public var checkpoint: Checkpoint?

    /// As `NodeConfiguration.value(of:)`.
    func value(of key: String) -> String? {
        switch key {
        case Self.keepKey: retention.rawValue
        case Self.intervalKey: String(schedule.interval)
        case Self.checkpointKey: checkpoint?.description ?? ""
        default: nil
        }
    }

    /// As `NodeConfiguration.set(_:to:)`.
    mutating func set(_ key: String, to text: String) -> String? {
        switch key {
        case Self.keepKey:
            guard let named = Retention(rawValue: text) else {
                return "\(key): archive, default or small, not \(text)"
            }
            retention = named
        case Self.intervalKey:
            guard let blocks = UInt64(text) else {
                return "\(key): a number of blocks, or 0 for no snapshots, not \(text)"
            }
            schedule = SnapshotSchedule(interval: blocks)
        case Self.checkpointKey:
            guard text.isEmpty || Checkpoint(text) != nil else {
                return "\(key): EPOCH:HASH as `node status` prints it, or nothing, not \(text)"
            }
            checkpoint = Checkpoint(text)
        default: return "\(key): unknown key"
        }
        return nil
    }

    var toml: String {
        """
        [disk]
        # Which blocks stay. archive: all, and a new node executes them all. default: those of the
        # unbonding time, at least 100,000. small: those of two snapshots' intervals and an epoch.
        keep = "\(retention.rawValue)"

        [snapshots]
        # Blocks between two snapshots, which new nodes fetch; 0 makes none. Nodes with the same
        # number make the same ones, and serve a new node together.
        interval = "\(schedule.interval)"
        # EPOCH:HASH of a node that you trust: this node follows no other history.
        checkpoint = "\(checkpoint?.description ?? "")"
        """
    }
}
