import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import Host
import Node
import Storage
import Terminal

/// Switches a stopped node to a restart of its chain, or to a correction of its own restart
/// (<doc:RecoverAChain#Restart-the-chain-from-a-snapshot>).
struct ChainSwitch {
    private let home: StoredHome
    private let chain: Genesis
    private let file: String
    /// The chain that `chain` continues.
    private let ancestor: Digest

    /// Whether the home has already switched to another restart of that chain.
    var isCorrection: Bool { ancestor != home.genesis.hash }

    init(_ home: StoredHome, to chain: Genesis, in file: String) throws {
        let accepted: [Digest?] = [home.genesis.hash, home.genesis.continuation?.genesisHash]
        guard let ancestor = chain.continuation?.genesisHash, accepted.contains(ancestor) else {
            throw CommandError(
                "genesis.other_chain", "\(file) does not continue this node's chain",
                hint: "if this node has missed restarts, first switch to each intermediate genesis "
                    + "with its own snapshot; heed the warnings only of the last switch",
                exit: .refused)
        }
        (self.home, self.chain, self.file, self.ancestor) = (home, chain, file, ancestor)
    }

    /// The genesis comes last: until then the same command can be repeated.
    ///
    /// - Parameters:
    ///   - isConfirmed: whether the operator accepts the loss of finalized blocks.
    ///   - replaces: whether the operator confirms that the home's restart has no block anywhere.
    ///   - review: sees the new chain's first state before anything changes, and may refuse it.
    /// - Returns: the directory with the old chain's data.
    func run(
        from snapshot: SnapshotFile, isConfirmed: Bool, replaces: Bool,
        review: (Snapshot) throws -> Void
    ) throws -> String {
        let stored = try home.storedGenesis()
        var hasRecords = false
        if stored == chain.hash {
            try StoredHome(home, genesis: chain).open(home.folder.database) { try review($1) }
        } else {
            if isCorrection {
                try home.confirmReplacingGenesis(isConfirmed: replaces)
                if let first = home.genesis.continuation?.height {
                    try confirmDiscarding(through: first, isConfirmed: isConfirmed)
                }
            } else if stored != nil {
                try checkLoss(isConfirmed: isConfirmed)
            }
            hasRecords = try install(snapshot, review)
        }
        try home.files.keep(home.genesis)
        try resetSettings()
        try GenesisFile.write(chain, to: home.files.genesis)
        let kept = home.folder.keptData(of: home.genesis.hash)
        guard isCorrection else { return kept }
        // Under this name, it would pass for the data of a later, interrupted switch.
        guard hasRecords else {
            let aside = "\(kept)-replaced-\(time(nil))"
            try? FileSystem.replace(aside, by: kept)
            return aside
        }
        try? home.folder.removeKeptData(of: home.genesis.hash)
        return home.folder.keptData(of: ancestor)
    }

    private var lastKept: Height { chain.height.lowered(by: 1) }

    private func checkLoss(isConfirmed: Bool) throws {
        guard let height = try home.lastHeight() else { return }
        if height < lastKept {
            Console.note(
                "warning: the node lacks the blocks after \(height), so its members' statements "
                    + "start at the restart")
        }
        try confirmDiscarding(through: height, isConfirmed: isConfirmed)
    }

    private func confirmDiscarding(through height: Height, isConfirmed: Bool) throws {
        guard height > lastKept else { return }
        try confirmLoss(
            "The node has finalized blocks up to \(height), and the new chain discards those after "
                + "\(lastKept). Switch anyway?", isConfirmed: isConfirmed)
    }

    /// - Returns: whether the old chain's statements and archive were copied.
    private func install(_ snapshot: SnapshotFile, _ review: (Snapshot) throws -> Void) throws
        -> Bool
    {
        let source = isCorrection ? home.folder.keptData(of: ancestor) + "/db" : nil
        let isMissing = source.map { !home.files.exists($0) } ?? false
        let old = isCorrection ? home.files.keptGenesis(ancestor) : home.genesis
        // Without the old genesis, only the new one vouches for the state.
        if old == nil { try SnapshotCommand.Rehearse.run(snapshot, in: home.files, genesis: file) }
        let hasRecords = try home.folder.restartDatabase(
            as: chain, keeping: home.folder.keptData(of: home.genesis.hash),
            recordsIn: source
        ) { blocks in
            let entry = try snapshot.install(
                of: chain, after: old, checkpoint: isCorrection ? nil : home.settings.checkpoint,
                into: blocks)
            guard let entry, let state = blocks.tables.state() else {
                throw CommandError(
                    "snapshot.unproven", "\(snapshot.path) is a later snapshot of the new chain",
                    hint: "switch with the snapshot from which the genesis was created",
                    exit: .refused)
            }
            try review(state)
            try snapshot.copy(to: home.folder.restartState(of: ancestor))
            return entry
        }
        if isMissing || !hasRecords {
            Console.note(
                "warning: the old chain's database is \(isMissing ? "missing" : "damaged"), so its "
                    + "statements and archive were not copied")
        }
        return hasRecords && !isMissing
    }

    /// These settings name blocks of the old chain.
    private func resetSettings() throws {
        var resets = home.settings.checkpoint == nil ? [] : [(DiskSettings.checkpointKey, "")]
        if try home.files.settings().operations.haltHeight != nil {
            resets.append((OperationsSettings.haltKey, "0"))
        }
        for (key, value) in resets {
            let toml = try NodeConfiguration.changing(
                toml: GivenText.read(file: home.files.configuration), key, to: value)
            try toml.save(as: home.files.configuration)
        }
    }
}
