/// Every column family of the database.
///
/// Numbers in keys are big-endian, so that byte order is their order.
public enum Column: Int, CaseIterable, Sendable {
    /// The latest value of each state key, except account records.
    case values
    /// Account records, by address first (`AccountRecordKey`).
    case accounts
    /// What recent blocks replaced (`Changeset`).
    case changes
    /// Headers and bodies by block hash.
    case blocks
    /// Finalizations by height; other certificates by instance, view and kind.
    case certificates
    /// A block's receipts and movements by height.
    case receipts
    /// Block hash by height, transaction place by id, undecided blocks by height, and what only an
    /// API reads: places by account, participation by validator and epoch, the governance archive
    /// and past balances.
    case index
    /// What the database says about itself (`MetaKey`).
    case meta
    /// The state's tree, pruning lists, values and history before data format 5.
    case nodes, stale, flat, history
}

/// What the database says about itself.
public enum MetaKey: String, CaseIterable, Sendable {
    /// The format of the whole database, u32.
    case format
    /// The state's height, root and retention floor.
    case state
    /// In format 2: no row of `history` above this version has several changes.
    case sharedThrough
    /// The hash of the genesis that the database belongs to.
    case genesis
    /// The lowest and the highest height of the index by account (`AccountIndex`).
    case accountsFrom
    case accountsThrough
    /// The first and the last epoch of which the uptime of validators is kept.
    case uptimes
    /// The height of the first block that is kept; absent where that is 1.
    case lowest
    /// The blocks that the `Journal` has recorded.
    case journalGaps
    case journalThrough
    /// `lowest` as of the last pruning that kept the books of streams, and the blocks before that
    /// which an older release pruned.
    case streamsLowest
    case streamsGap
    /// The members' books that a restart copied from the old chain.
    case journalInherited
    /// The last block that `MotionBackfill` has scanned.
    case motionsThrough

    public var bytes: [UInt8] { Array(rawValue.utf8) }

    /// The tree root of a height within the retention.
    public static func root(_ version: UInt64) -> [UInt8] {
        Array("root".utf8) + bigEndian(version)
    }
}

public func bigEndian(_ value: UInt64) -> [UInt8] {
    (0..<8).map { UInt8(truncatingIfNeeded: value >> UInt64(56 - 8 * $0)) }
}

public func bigEndian(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    precondition(bytes.count == 8, "a big-endian number in a key has 8 bytes")
    return bytes.reduce(0) { $0 << 8 | UInt64($1) }
}
