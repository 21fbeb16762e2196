import Chain
import Cryptography
import StateTree
import Testing

@testable import Host
@testable import Simulator

/// A `TreeStore` with its files, and every version of the state that it follows.
struct StoredTree {
    struct State: CommittedState {
        var memory = MemoryState()
        var changedKeys: [[UInt8]] = []

        var height: Height { Height(memory.version ?? 0) }
        var root = Digest.zero

        func value(for key: [UInt8]) -> [UInt8]? { memory.value(for: key) }

        func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
            memory.firstEntry(from: lower, to: upper)
        }
    }

    var store: TreeStore
    let files = VirtualTreeFiles()
    /// In byte order. The first version has all of them.
    let keys: [[UInt8]]
    private(set) var versions: [State] = []
    private var random = SeededRandom(seed: 1)

    var state: State { versions.last ?? State() }
    var pendingCount: Int { store.shards.reduce(0) { $0 + $1.pendingCount } }
    var leafFiles: [String] { files.names().filter { $0.hasSuffix(".leaves") } }

    init(keys count: UInt64 = 200, pendingMin: Int = 16) {
        store = TreeStore(pendingMin: pendingMin)
        keys = (0..<count).map { bigEndian($0) }
        commit(keys.map { StateWrite(key: $0, value: [0]) })
        save()
    }

    mutating func commit(_ writes: [StateWrite], to other: (any TreeFiles)? = nil) {
        var next = state
        let version = UInt64(versions.count)
        let changes = StateTree.apply(writes, version: version, over: next.memory)
        #expect(store.tree.hashes(after: changes.leaves).hash.digest == changes.root)
        next.memory.apply(changes)
        (next.root, next.changedKeys) = (changes.root, changes.writes.map(\.key))
        versions.append(next)
        store.apply(changes)
        store.maintain(after: version...version, in: other ?? files)
    }

    /// Commits versions that each set or remove a few random keys.
    mutating func grow(by count: Int, to other: (any TreeFiles)? = nil) {
        for _ in 0..<count {
            let chosen = Set((0..<8).map { _ in random.below(keys.count) }).sorted()
            let writes = chosen.map {
                StateWrite(
                    key: keys[$0], value: random.chance(250) ? nil : bigEndian(random.next()))
            }
            commit(writes, to: other)
        }
    }

    mutating func save() { store.save(at: state.height.value, in: files) }

    /// Starts a node on a copy of the files. Verifies its tree, and that no stray file remains.
    ///
    /// - Parameters:
    ///   - lost: how many commits the database lost.
    ///   - retention: for how many versions it has the changed keys.
    /// - Returns: true if the tree was recovered, false if it was rebuilt.
    @discardableResult
    func recovers(
        from contents: [String: [UInt8]]? = nil, losing lost: Int = 0, retention: Int = .max
    ) -> Bool {
        let files = VirtualTreeFiles(contents ?? files.contents)
        let kept = versions.dropLast(lost)
        let state = kept[kept.count - 1]
        let changes = kept.suffix(retention).flatMap { version in
            version.changedKeys.map { (key: $0, version: version.height.value) }
        }
        let byShard = Dictionary(grouping: changes) {
            StateTree.keyHash($0.key).index(bits: TreeStore.shardBits)
        }
        var new = TreeStore(pendingMin: store.pendingMin)
        let isRecovered = new.recover(state, from: files) { shard, version in
            Array(Set(byShard[shard, default: []].filter { $0.version > version }.map(\.key)))
        }
        let isLoaded = isRecovered || new.rebuild(state, in: files)
        #expect(isLoaded)
        verify(new, against: state)
        #expect(files.contents.count == TreeStore.shardCount + new.shards.count { $0.file != nil })
        return isRecovered
    }

    func verify(_ store: TreeStore, against state: State) {
        let reader = DiskState(
            root: state.root, height: state.height, values: RowTable(), tree: store.tree)
        #expect(store.hashes.hash.digest == state.root)
        let unproven = keys.filter {
            !StateTree.prove($0, in: reader)
                .verify(root: state.root, key: $0, value: state.value(for: $0))
        }
        #expect(unproven == [])
    }
}

/// Records what a crash after each file operation would leave.
final class RecordedTreeFiles: TreeFiles {
    private let files: VirtualTreeFiles
    private(set) var steps: [[String: [UInt8]]] = []

    init(_ files: VirtualTreeFiles) { self.files = files }

    func names() -> [String] { files.names() }

    func open(_ name: String) -> (any TreeFile)? { files.open(name) }

    func write(_ bytes: [UInt8], as name: String) -> Bool {
        defer { steps.append(files.contents) }
        return files.write(bytes, as: name)
    }

    func remove(_ name: String) {
        files.remove(name)
        steps.append(files.contents)
    }
}
