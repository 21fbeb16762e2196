import Chain
import Codec
import Cryptography
import StateTree

/// The folder of one snapshot: a file for each chunk, and `manifest` once all of them are there.
///
/// One that is being fetched has its manifest as `wanted`, and the proofs of the epochs before it,
/// until a database is made of it. Every file is written whole or not at all, behind a checksum.
public struct SnapshotFolder<Disk: Files> {
    public let path: String
    let disk: Disk

    public init(path: String, on disk: Disk) {
        self.path = path
        self.disk = disk
    }

    /// Nil until the snapshot is whole.
    public var manifest: SnapshotManifest? { read("manifest") }

    /// Of a snapshot that was found to be final, and has not become this node's state yet.
    public var wanted: SnapshotManifest? { read("wanted") }

    /// The same, unless the operator has named another checkpoint since it was found to be final.
    public func wanted(under checkpoint: Checkpoint?) -> SnapshotManifest? {
        read("checkpoint") == checkpoint ? wanted : nil
    }

    /// Whether it is fetched by a node that has no history to lose.
    var isOfNewNode: Bool { read("new") == Presence() }

    /// Whether the file of a chunk is gone or wrong, and not only unreadable for the moment.
    func isDamaged(_ index: Int) -> Bool {
        do {
            _ = try disk.read("\(path)/\(index)")
            return chunk(index) == nil
        } catch {
            return false
        }
    }

    /// Nil for one that is missing or damaged.
    public func chunk(_ index: Int) -> Chunk? { read("\(index)") }

    /// The proofs of epochs, in the portions in which they came.
    public func epochs(_ portion: Int) -> [EpochProof]? {
        let proofs: EpochProofs? = read("epochs-\(portion)")
        return proofs?.items
    }

    /// Proves a key in the snapshot's state, and reports the size of the chunk that this hashed.
    public func record(of key: [UInt8]) -> (record: StateRecord, bytes: Int)? {
        let keyHash = StateTree.keyHash(key)
        guard let manifest,
            let index = manifest.prefixes.firstIndex(where: { $0.contains(keyHash) }),
            let chunk = chunk(index), let part = manifest.open(chunk)
        else { return nil }
        return (part.record(of: key, proof: chunk.proof), chunk.bytes.count)
    }

    /// Replaces the content with a snapshot from elsewhere, whose chunks the caller has verified.
    public func store(_ manifest: SnapshotManifest, chunks: some Sequence<Chunk>)
        throws(StorageError)
    {
        try clear()
        for chunk in chunks { try write(chunk, as: "\(chunk.index)") }
        try write(manifest, as: "manifest")
    }

    /// The chunks that have a file.
    func held(of count: Int) throws(StorageError) -> ChunkBitmap {
        ChunkBitmap(try disk.names(in: path).compactMap { Int($0) }.filter((0..<count).contains))
    }

    private func read<Value: CanonicalCodable>(_ name: String) -> Value? {
        guard let file = try? disk.read("\(path)/\(name)"), file.count >= 32 else { return nil }
        let bytes = Array(file[32...])
        guard Digest(.snapshot, bytes).bytes.elementsEqual(file[..<32]) else { return nil }
        return try? Value(decoding: bytes)
    }

    func write(_ value: some CanonicalCodable, as name: String) throws(StorageError) {
        let bytes = value.encoded()
        try disk.store(Digest(.snapshot, bytes).bytes + bytes, at: "\(path)/\(name)")
    }

    /// The snapshot has become the node's state, or never will. It stays, to be served.
    public func settle() throws(StorageError) {
        let proofs = try disk.names(in: path).filter { $0.hasPrefix("epochs-") }
        for name in ["new", "wanted", "checkpoint"] + proofs + ["offered"] {
            try disk.remove("\(path)/\(name)")
        }
    }

    /// Removes it with all that is in it.
    public func remove() throws(StorageError) {
        // What a crash leaves of it must not pass for a snapshot.
        for name in ["manifest", "wanted"] + (try disk.names(in: path)) {
            try disk.remove("\(path)/\(name)")
        }
        try disk.removeFolder(path)
    }

    /// Makes it anew, empty.
    func clear() throws(StorageError) {
        try remove()
        try disk.makeFolder(path)
    }

    /// Whether it has a snapshot that was fetched before, and is only served now.
    private var isSettled: Bool { manifest != nil && wanted == nil }

    /// Whether something is being fetched into it.
    var isAtWork: Bool { !isSettled || read("offered") == Presence() }

    /// Makes it ready for the proofs of an offer. A snapshot that was fetched before stays
    /// meanwhile, since anybody can offer anything.
    func begin(under checkpoint: Checkpoint?, isOfNewNode: Bool) throws(StorageError) {
        try dropOffer()
        try disk.makeFolder(path)
        try write(Presence(), as: "offered")
        if let checkpoint { try write(checkpoint, as: "checkpoint") }
        if isOfNewNode { try write(Presence(), as: "new") }
    }

    /// Removes all but a snapshot that was fetched before.
    func dropOffer() throws(StorageError) {
        if isSettled { try settle() } else { try remove() }
    }

    /// The offer is final, and takes the place of what was fetched before.
    func want(_ manifest: SnapshotManifest) throws(StorageError) {
        for name in ["manifest"] + (try disk.names(in: path).filter { Int($0) != nil }) {
            try disk.remove("\(path)/\(name)")
        }
        try write(manifest, as: "wanted")
    }
}

extension SnapshotFolder: Sendable where Disk: Sendable {}

/// The snapshots of a node: those that it made, and the one that it fetched.
public struct SnapshotShelf<Disk: Files> {
    public typealias Entry = (manifest: SnapshotManifest, folder: SnapshotFolder<Disk>)

    private let root: String
    private let disk: Disk

    public init(root: String, on disk: Disk) {
        self.root = root
        self.disk = disk
    }

    /// Where the snapshot of a height is made.
    public func made(at height: Height) -> SnapshotFolder<Disk> { folder("made-\(height)") }

    /// Where a snapshot is fetched to.
    public var fetched: SnapshotFolder<Disk> { folder("fetched") }

    private func folder(_ name: String) -> SnapshotFolder<Disk> {
        SnapshotFolder(path: "\(root)/\(name)", on: disk)
    }

    private var folders: [SnapshotFolder<Disk>] { ((try? disk.names(in: root)) ?? []).map(folder) }

    /// The whole ones, the newest first.
    public func all() -> [Entry] {
        folders.compactMap { folder in folder.manifest.map { ($0, folder) } }
            .sorted { $0.manifest.height > $1.manifest.height }
    }

    /// Removes what was left half made, what is of another chain, and all but the newest ones.
    ///
    /// - Parameter window: if given, the snapshots from which it can be replayed stay too.
    public func tidy(for genesisHash: Digest, covering window: ReplayWindow? = nil)
        throws(StorageError)
    {
        let own = all().filter { $0.manifest.header.genesisHash == genesisHash }
        let bases = window?.bases(among: own.reversed().map(\.manifest.header.summary)) ?? []
        let kept =
            (own.prefix(SnapshotManifest.keptCount)
            + own.filter { bases.contains($0.manifest.height) })
            .map(\.folder.path)
        for folder in folders where !kept.contains(folder.path) {
            // Another thread may be fetching into it, and clears it itself.
            guard folder.path != fetched.path || !folder.isAtWork else { continue }
            try folder.remove()
        }
    }
}

extension SnapshotShelf: Sendable where Disk: Sendable {}
