import ArgumentParser
import Chain
import Cryptography
import GenesisTool
import Host
import Node
import Storage
import Terminal

extension SnapshotCommand {
    struct Restore: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "restore",
            abstract: "Verify a snapshot and install it on a stopped node.",
            discussion: """
                Keys, settings and the double-sign record are kept.

                Example:
                  althing snapshot restore state.snapshot --home other
                """)

        @Argument(help: "A file from `snapshot create`.")
        var file: String

        @Option(help: "A genesis from `genesis continue`; the node switches to that chain.")
        var genesis: String?

        @Flag(name: .shortAndLong, help: "Skip the confirmation for deleting the node's blocks.")
        var yes = false

        @Flag(help: "Replace an earlier restart on which no validator has a block.")
        var replaceGenesis = false

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            let snapshot = try SnapshotFile(file)
            let chain = try genesis.map(GenesisFile.readChecked) ?? home.genesis
            let change =
                chain.hash == home.genesis.hash
                ? nil : try ChainSwitch(home, to: chain, in: genesis ?? "")
            if replaceGenesis, change?.isCorrection != true {
                Console.note("warning: --replace-genesis has no effect: no restart is replaced")
            }
            try home.files.makeFolders()
            try home.files.whileStopped {
                try home.mapped {
                    func review(_ state: Snapshot) throws {
                        try checkSeat(of: home.files, on: chain, state)
                    }
                    if let change {
                        let kept = try change.run(
                            from: snapshot, isConfirmed: yes, replaces: replaceGenesis,
                            review: review)
                        options.output.note("The old chain's data is kept in \(kept).")
                    } else {
                        try restore(snapshot, in: home, review: review)
                    }
                }
            }
            let new = chain.continuation.map { _ in [Line.field("chain", "\(chain.hash)")] } ?? []
            snapshot.manifest.show(
                of: file, options.output, then: new + [Line.field("start", home.start).hint])
            guard change != nil else { return }
            options.output.note("Create a new backup: the earlier ones belong to the old chain.")
        }

        private func checkSeat(of home: NodeHome, on chain: Genesis, _ state: Snapshot) throws {
            let problems = try SeatCheck(home, on: chain, state: state).problems
            for problem in problems { Console.note("warning: " + problem) }
            // A script continues, because the command can be repeated or corrected.
            if !problems.isEmpty, Console.isInputTerminal {
                try confirmLoss("Continue anyway?", isConfirmed: yes)
            }
        }

        /// Installs a snapshot of the home's chain, or the one that its genesis continues.
        private func restore(
            _ snapshot: SnapshotFile, in home: StoredHome, review: (Snapshot) throws -> Void
        ) throws {
            let chain = home.genesis
            try checkGain(of: snapshot.manifest, for: home)
            let isFirst = chain.continuation?.follows(snapshot.manifest.header) == true
            // Repeating a switch must not replace the records that it has copied.
            if isFirst, try home.storedGenesis() == chain.hash {
                options.output.note("The node has already switched to this chain.")
                return try home.open(home.folder.database) { try review($1) }
            }
            if isFirst { try Rehearse.run(snapshot, in: home.files, genesis: home.files.genesis) }
            try home.folder.replaceDatabase { blocks in
                try snapshot.install(of: chain, checkpoint: home.settings.checkpoint, into: blocks)
                guard isFirst, let state = blocks.tables.state() else { return true }
                try review(state)
                try snapshot.copy(
                    to: home.folder.restartState(of: snapshot.manifest.header.genesisHash))
                return true
            }
        }

        private func checkGain(of manifest: SnapshotManifest, for home: StoredHome) throws {
            guard let height = try home.lastHeight(), height > home.genesis.height else { return }
            // A validator would have signed blocks that it does not have any more.
            guard height < manifest.height else {
                throw CommandError(
                    "snapshot.behind",
                    "the node already has block \(height), and the snapshot is at "
                        + "\(manifest.height)",
                    hint: "if the database is corrupt, move it aside first: "
                        + Shell.move(home.folder.database, to: home.folder.database + "-damaged"),
                    exit: .refused)
            }
            try confirmLoss("Delete the node's blocks up to \(height)?", isConfirmed: yes)
        }
    }
}
