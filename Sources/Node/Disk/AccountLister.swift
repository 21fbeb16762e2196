import Chain
import Host
import Logging
import ServiceLifecycle
import Storage

/// Lists the older blocks of a home by account that a program without that index has made: beside
/// all that the node does, a short step and then a longer pause. A start goes on where the last run
/// has ended.
enum AccountLister {
    private static let blocksPerStep = 16

    /// Returns when the node stops.
    static func run(_ index: AccountIndex<NodeTables>, _ logger: Logger) async {
        if let from = index.completeFrom, from > Height(1) {
            logger.notice(
                "Older blocks are being listed by account; until then histories are shorter.",
                metadata: ["completeFrom": "\(from)"])
            await cancelWhenGracefulShutdown { await list(index, logger) }
        }
        try? await gracefulShutdown()
    }

    private static func list(_ index: AccountIndex<NodeTables>, _ logger: Logger) async {
        guard await Chore.run(step: { index.extend(by: blocksPerStep) }) else { return }
        logger.notice("All blocks are listed by account.")
    }
}
