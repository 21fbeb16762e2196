import Chain
import Consensus
import Cryptography
import Host
import Logging
import ServiceLifecycle
import Storage

/// The thread for the work on a node's disk that nothing waits for: it makes snapshots, prunes
/// blocks, completes what older programs have stored, and makes copies for the operator's commands.
actor Housekeeper {
    private let thread = DedicatedThread(name: "althing.house")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    private let parts: AccessParts
    private let settings: DiskSettings
    private let home: HomeFolder
    private let desk: Mailbox<ChunkDesk.Input>
    private var logger: Logger { parts.machinery.logger }

    init(
        _ parts: AccessParts, _ settings: DiskSettings, home: HomeFolder,
        desk: Mailbox<ChunkDesk.Input>
    ) {
        self.parts = parts
        self.settings = settings
        self.home = home
        self.desk = desk
    }

    /// Returns when the node stops.
    nonisolated func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.makeSnapshots() }
                group.addTask { await self.makeCopies() }
                group.addTask { await self.prune() }
            }
        }
    }

    private func makeCopies() async {
        while (try? await Task.sleep(for: .milliseconds(250))) != nil {
            DatabaseCopy.serve(in: home, from: parts.blocks.tables.database)
        }
    }

    private func prune() async {
        // These read the oldest blocks.
        await parts.keepEpochProofs()
        await AccountLister.run(AccountIndex(parts.blocks), logger)
        if settings.replaysRecords { await replayRecords() }
        await backfillMotions()
        desk.send(.replayEnded)
        guard settings.retention != .archive else { return }
        let pruner = BlockPruner(parts.blocks, keeping: settings.retention, settings.schedule)
        while (try? await Task.sleep(for: .seconds(2))) != nil {
            let oldest = home.snapshots.all().last?.manifest.height
            _ = await Chore.run { pruner.step(oldestSnapshot: oldest) }
        }
    }

    private func replayRecords() async {
        guard
            var replay = RecordReplay(parts.genesis, parts.blocks, software: parts.epochs.software)
        else { return }
        logger.notice(
            "Replaying older blocks to complete statements and the governance archive.",
            metadata: ["through": "\(replay.last)"])
        guard await Chore.run(step: { replay.step() }) else { return }
        if replay.height == replay.last { return logger.notice("Finished replaying older blocks.") }
        logger.warning(
            "Cannot replay all blocks, so older statements stay missing. Run `althing db check`.",
            metadata: ["height": "\(replay.height)"])
    }

    private func backfillMotions() async {
        guard var backfill = MotionBackfill(parts.blocks, over: parts.view.current.snapshot) else {
            return
        }
        logger.notice("Adding the motions of retained blocks to the governance archive.")
        _ = await Chore.run { backfill.step() }
    }

    // MARK: Snapshots

    private func makeSnapshots() async {
        tidy()
        var boundaries = parts.view.boundaries.makeAsyncIterator()
        // Only the maker outlives the call, so the state's tree does not stay in memory.
        while let due = await boundaries.next(isolation: self).map(maker(for:)) {
            guard let due else { continue }
            await run(due)
            tidy()
        }
    }

    /// Nil unless a snapshot of the state is due and can be started.
    private func maker(for state: Snapshot) -> SnapshotMaker<SystemFiles>? {
        let newest = home.snapshots.all().first?.manifest.height
        guard settings.schedule.isDue(at: state.height, newest: newest, on: parts.genesis),
            let head = parts.blocks.finalizedHead(at: state.height)
        else { return nil }
        return attempt {
            try SnapshotMaker(
                state, after: head.header, head.certificate.value,
                into: home.snapshots.made(at: state.height))
        }
    }

    private func run(_ maker: consuming SnapshotMaker<SystemFiles>) async {
        _ = await Chore.run {
            attempt {
                guard let manifest = try maker.step() else { return true }
                logger.info(
                    "Snapshot created.",
                    metadata: [
                        "height": "\(manifest.height)", "chunks": "\(manifest.prefixes.count)",
                    ])
                return false
            } ?? false
        }
    }

    private func attempt<Result>(_ step: () throws -> Result) -> Result? {
        do {
            try DataFolder.checkRoom(at: home.data)
            return try step()
        } catch {
            logger.warning("Cannot create a snapshot.", metadata: ["cause": "\(error)"])
            return nil
        }
    }

    private func tidy() {
        do {
            let window = settings.retention == .standard ? ReplayWindow(parts.blocks) : nil
            try home.snapshots.tidy(for: parts.genesis.hash, covering: window)
        } catch {
            logger.warning("Cannot remove old snapshots.", metadata: ["cause": "\(error)"])
        }
        desk.send(.shelfChanged)
    }
}
