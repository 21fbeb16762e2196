import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// Makes an empty database that of a snapshot. Nothing says that it has a state before the last
/// write, so one that was cut short is thrown away and begun again.
public struct SnapshotInstaller<Rows: Tables> {
    private let manifest: SnapshotManifest
    private let blocks: BlockStore<Rows>
    private var hashes = HashTrie.empty
    /// The chunk that comes next.
    public private(set) var next = 0

    /// - Precondition: the manifest's block is known to be final.
    public init(_ manifest: SnapshotManifest, into blocks: BlockStore<Rows>) {
        precondition(blocks.tables.state() == nil, "the database is empty")
        self.manifest = manifest
        self.blocks = blocks
    }

    /// Keeps the proofs of epochs before the snapshot's, for those who join after this node.
    public func add(_ proofs: [EpochProof]) {
        var writes: [RowWrite] = []
        for proof in proofs { blocks.put(proof, in: &writes) }
        blocks.tables.write(writes)
    }

    /// - Returns: false unless it is the next chunk of the snapshot.
    public mutating func add(_ chunk: Chunk) -> Bool {
        guard chunk.index == next, let part = manifest.open(chunk) else { return false }
        hashes = blocks.tables.stage(part)
        next += 1
        return true
    }

    /// Commits the state as that of the snapshot's own chain.
    ///
    /// - Returns: false for a state that lacks what every block needs, which only validators that
    ///   lie can have signed. The database is to be thrown away then.
    /// - Precondition: all chunks were added.
    public mutating func finish() -> Bool {
        var writes: [RowWrite] = []
        blocks.putGenesisHash(manifest.header.genesisHash, in: &writes)
        blocks.putBase(manifest.header, manifest.finalization, in: &writes)
        let state = commit(with: writes)
        guard Ledger.hasFrame(state, after: manifest.header) else { return false }
        // After an epoch's last block that epoch is over too.
        if Queries.epoch(over: state) > manifest.header.epoch {
            blocks.keepProof(of: manifest.header.epoch, over: state)
        }
        blocks.tables.sync()
        return true
    }

    /// Commits the state, and what a genesis does that continues it.
    ///
    /// - Precondition: all chunks were added.
    @discardableResult
    public mutating func finish(founding genesis: Genesis) throws(ContinuationProblem)
        -> RestartEntry
    {
        let before = commit(with: [])
        let execution = try Ledger.found(genesis, after: manifest.header, over: before)
        var entry = RestartEntry(head: genesis.summary)
        Journal(blocks).add(
            BlockJournal(execution, height: genesis.height, time: genesis.time), before: before,
            in: &entry.writes)
        var writes: [RowWrite] = []
        GovernanceArchive(blocks).add(execution, before: before, in: &writes)
        blocks.putGenesisHash(genesis.hash, in: &writes)
        blocks.putLowest(genesis.height.advanced(by: 1), in: &writes)
        blocks.tables.commit(execution.changes, with: writes)
        blocks.tables.sync()
        return entry
    }

    private mutating func commit(with writes: [RowWrite]) -> Rows.State {
        precondition(next == manifest.prefixes.count, "all chunks were added")
        blocks.tables.commit(
            StateChanges(version: manifest.height.value, staged: hashes), with: writes)
        guard let state = blocks.tables.state() else {
            preconditionFailure("a state was committed")
        }
        return state
    }
}

extension SnapshotFolder {
    /// Makes an empty database that of the snapshot that was fetched.
    ///
    /// - Returns: false if a file is damaged. It is removed then, and fetched again.
    /// - Throws: also for a state that no node can run on, which is removed.
    public func install(
        _ manifest: SnapshotManifest, of genesis: Genesis, into blocks: BlockStore<some Tables>
    ) throws(StorageError) -> Bool {
        var installer = SnapshotInstaller(manifest, into: blocks)
        var (portion, epoch) = (0, genesis.firstEpoch)
        while epoch < manifest.header.epoch {
            guard let proofs = epochs(portion) else {
                try remove()
                return false
            }
            installer.add(proofs)
            (portion, epoch) = (portion + 1, epoch.advanced(by: UInt64(proofs.count)))
        }
        for index in manifest.prefixes.indices {
            guard let chunk = chunk(index), installer.add(chunk) else {
                for name in ["manifest", "\(index)"] { try disk.remove("\(path)/\(name)") }
                return false
            }
        }
        guard installer.finish() else {
            try remove()
            throw .io(
                path: path,
                detail: "the signed state of block \(manifest.height) is forged or uses an "
                    + "unsupported protocol version")
        }
        return true
    }
}
