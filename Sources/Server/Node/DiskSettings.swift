import Chain
import Host
import Texts

/// What a node keeps on its disk, and the snapshots that it makes and takes; a part of
/// `NodeConfiguration`.
public struct DiskSettings: Equatable, Sendable {
    public static let keepKey = "disk.keep"
    static let intervalKey = "snapshots.interval"
    public static let checkpointKey = "snapshots.checkpoint"
    static let trustKey = "snapshots.trustingPeriod"
    static let budgetKey = "archive.budget"
    static let replayKey = "archive.replay"
    static let keys = [keepKey, intervalKey, checkpointKey, trustKey, budgetKey, replayKey]

    /// A home that does not say it keeps all: no new release deletes what an older one has stored.
    public var retention = Retention.archive
    public var schedule = SnapshotSchedule.standard
    public var checkpoint: Checkpoint?
    /// Not a setting: the checkpoint that the node saved in an earlier run (`SavedCheckpoint`).
    public var savedCheckpoint: Checkpoint?
    public var trustingMillisecondsMax = Genesis.trustingMillisecondsMax
    var archiveBudget = DiskSize(bytes: 4 << 30)
    var replaysRecords = true

    var trustedCheckpoint: Checkpoint? { savedCheckpoint ?? checkpoint }

    /// As `NodeConfiguration.value(of:)`.
    func value(of key: String) -> String? {
        switch key {
        case Self.keepKey: retention.rawValue
        case Self.intervalKey: String(schedule.interval)
        case Self.checkpointKey: checkpoint?.description ?? ""
        case Self.trustKey: DurationText.print(trustingMillisecondsMax)
        case Self.budgetKey: archiveBudget.text
        case Self.replayKey: replaysRecords ? "on" : "off"
        default: nil
        }
    }

    /// As `NodeConfiguration.set(_:to:)`.
    mutating func set(_ key: String, to text: String) -> String? {
        switch key {
        case Self.keepKey:
            guard let named = Retention(rawValue: text) else {
                return "\(key): expected archive, default or small, not \(text)"
            }
            retention = named
        case Self.intervalKey:
            guard let blocks = UInt64(text) else {
                return "\(key): expected a number of blocks, or 0 to disable snapshots, not "
                    + "\(text)"
            }
            schedule = SnapshotSchedule(interval: blocks)
        case Self.checkpointKey:
            guard text.isEmpty || Checkpoint(text) != nil else {
                return "\(key): expected EPOCH:HASH from `node status`, or an empty string, not "
                    + "\(text)"
            }
            checkpoint = Checkpoint(text)
        case Self.trustKey:
            guard let period = try? DurationText.parse(text), period > 0 else {
                return "\(key): expected a duration, such as 14d, not \(text)"
            }
            trustingMillisecondsMax = period
        case Self.budgetKey:
            guard let size = DiskSize(text) else { return DiskSize.problem(with: text, for: key) }
            archiveBudget = size
        case Self.replayKey:
            guard text == "on" || text == "off" else {
                return "\(key): expected on or off, not \(text)"
            }
            replaysRecords = text == "on"
        default: return "\(key): unknown key"
        }
        return nil
    }

    var toml: String {
        """
        [disk]
        # Pruning. archive: keep all blocks, and sync from genesis. default: keep the unbonding
        # period, at least 100,000 blocks. small: keep two snapshot intervals and an epoch.
        keep = "\(retention.rawValue)"

        [snapshots]
        # Blocks between state sync snapshots; 0 disables them. Nodes with the same interval
        # create identical snapshots and can serve a new node in parallel.
        interval = "\(schedule.interval)"
        # A trusted EPOCH:HASH. The node rejects any history that does not include it.
        checkpoint = "\(checkpoint?.description ?? "")"
        # The longest time to trust a checkpoint; never over two thirds of the unbonding period.
        trustingPeriod = "\(DurationText.print(trustingMillisecondsMax))"

        [archive]
        # Disk space for past proposals. Above it, the node deletes the documents and comments
        # of failed proposals first, and never a proposal's text.
        budget = "\(archiveBudget.text)"
        # Whether to replay the blocks that an older release stored, to complete the records.
        replay = "\(replaysRecords ? "on" : "off")"
        """
    }
}
