import Chain
import Host
import Logging
import Storage

/// Lists the older blocks of a home by account that a program without that index has made: beside
/// all that the node does, a short step and then a longer pause. A start goes on where the last run
/// has ended.
enum AccountLister {
    private static let blocksPerStep = 16

    /// Returns when all are listed, or the task is cancelled.
    static func run(_ index: AccountIndex<NodeTables>, _ logger: Logger) async {
        guard index.isShort, let from = index.completeFrom else { return }
        logger.notice(
            """
            Indexing older blocks by account; account histories are incomplete until this finishes.
            """,
            metadata: ["completeFrom": "\(from)"])
        guard await Chore.run(step: { index.extend(by: blocksPerStep) }) else { return }
        logger.notice("Finished indexing blocks by account.")
    }
}
