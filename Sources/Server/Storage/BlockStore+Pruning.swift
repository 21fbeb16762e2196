import Chain
import Host

extension BlockStore where Disk == NodeTables {
    /// Runs a pruner to its end in a stopped node. Deleting first writes tombstones, so on a nearly
    /// full disk it frees space between its steps.
    ///
    /// - Precondition: no state is open, because it would keep the deleted rows.
    /// - Parameter freeBytes: the disk's free space.
    /// - Returns: false if it stopped early because it could not free enough.
    public func prune(
        with pruner: BlockPruner<NodeTables>, oldestSnapshot: Height?, freeBytes: () -> UInt64
    ) -> Bool {
        let database = tables.database
        // A background compaction could take the remaining space.
        database.pauseCompactions()
        while pruner.step(oldestSnapshot: oldestSnapshot) {
            guard freeBytes() < Database.openingBytesMin else { continue }
            database.emptyLog()
            // These rows are ordered by height, so only dead rows and one table are read.
            for (column, lower, upper) in prunedRanges {
                database.compact(column, from: lower, to: upper)
            }
            for column in [Column.blocks, .index]
            where database.tableBytes(of: column) < freeBytes() {
                database.compact(column)
            }
            guard freeBytes() >= Database.openingBytesMin / 4 else { return false }
        }
        database.compact()
        return true
    }
}
