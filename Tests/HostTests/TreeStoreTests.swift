import Chain
import Cryptography
import StateTree
import Testing

@testable import Host
@testable import Simulator

@Suite struct TreeStoreTests {
    // MARK: Recovery

    @Test func `a crash after any file operation of a commit needs no rebuild`() {
        var tree = StoredTree()
        var steps = 0
        for _ in 0..<6 {
            let recorded = RecordedTreeFiles(tree.files)
            tree.grow(by: 1, to: recorded)
            for contents in recorded.steps { #expect(tree.recovers(from: contents)) }
            steps += recorded.steps.count
        }
        #expect(steps > 50)
    }

    @Test func `a crash after any file operation of a rebuild leads to another rebuild`() {
        var tree = StoredTree(keys: 12, pendingMin: 1)
        let recorded = RecordedTreeFiles(VirtualTreeFiles())
        let isBuilt = tree.store.rebuild(tree.state, in: recorded)
        #expect(isBuilt)
        for contents in recorded.steps.dropLast() { #expect(!tree.recovers(from: contents)) }
        #expect(tree.recovers(from: recorded.steps.last))
    }

    @Test func `files that are ahead of the database cause a rebuild`() {
        var tree = StoredTree()
        tree.grow(by: 3)
        let earlier = tree.files.contents
        tree.grow(by: 2)
        #expect(tree.recovers(from: earlier, losing: 2))
        #expect(!tree.recovers(losing: 2))
    }

    @Test(arguments: [.missing, .truncated, .bitFlipped] as [VirtualTreeFiles.Damage])
    func `a damaged index or leaf file causes a rebuild`(damage: VirtualTreeFiles.Damage) {
        var (tree, random) = (StoredTree(), SeededRandom(seed: 1))
        tree.grow(by: 5)
        for name in tree.leafFiles.prefix(3) + [0, 100, 255].map(ShardIndex.name) {
            let files = VirtualTreeFiles(tree.files.contents)
            files.damage(name, damage, using: &random)
            #expect(!tree.recovers(from: files.contents), "\(name)")
        }
    }

    @Test func `stale files are recovered only while the database has all later changes`() {
        var tree = StoredTree()
        let stale = tree.files.contents
        tree.grow(by: 10)
        #expect(tree.recovers(from: stale, retention: 10))
        #expect(!tree.recovers(from: stale, retention: 9))
    }

    @Test func `stale indexes whose leaf files were compacted away cause a rebuild`() {
        var tree = StoredTree()
        let stale = tree.files.contents.filter { $0.key.hasSuffix(".index") }
        tree.grow(by: 10)
        #expect(!tree.recovers(from: tree.files.contents.merging(stale) { $1 }))
    }

    @Test func `intact files of another state cause a rebuild`() {
        #expect(!StoredTree(keys: 20).recovers(from: StoredTree(keys: 21).files.contents))
    }

    @Test func `recovery needs at most 768 versions of changes, and none after a save`() {
        var tree = StoredTree(pendingMin: 10_000)
        tree.commit(tree.keys.map { StateWrite(key: $0, value: [1]) })
        #expect(!tree.recovers(retention: 0))
        for _ in 0..<768 { tree.commit([]) }
        #expect(tree.recovers(retention: 768))
        tree.grow(by: 1)
        tree.save()
        #expect(tree.recovers(retention: 0))
    }

    // MARK: Compaction

    @Test func `old versions stay readable after compaction removes their files`() {
        var tree = StoredTree()
        let names = tree.leafFiles
        var stores = [tree.store]
        for _ in 0..<20 {
            tree.grow(by: 1)
            stores.append(tree.store)
        }
        #expect(Set(names).subtracting(tree.leafFiles).count > 20)
        for (store, state) in zip(stores, tree.versions) { tree.verify(store, against: state) }
    }

    @Test(arguments: [(200, 16), (4_000, 100)] as [(UInt64, Int)])
    func `pending changes stay within a budget that grows with the state`(
        keys: UInt64, budget: Int
    ) {
        var tree = StoredTree(keys: keys)
        var most = 0
        for _ in 0..<30 {
            tree.grow(by: 1)
            most = max(most, tree.pendingCount)
        }
        #expect((budget * 9 / 10...budget).contains(most))
        #expect(tree.leafFiles == tree.store.shards.compactMap(\.file?.name).sorted())
    }

    @Test func `removing every key leaves no leaf file`() {
        var tree = StoredTree(pendingMin: 0)
        tree.commit(tree.keys.map { StateWrite(key: $0, value: nil) })
        // The first compaction still has the budget of the full state.
        tree.commit([])
        #expect(tree.leafFiles == [])
        #expect(tree.recovers())
    }

    @Test func `changes wait in memory while the disk is full`() {
        var tree = StoredTree()
        let before = tree.files.contents
        tree.files.failWrites(1_000)
        tree.grow(by: 10)
        tree.save()
        #expect(tree.files.contents == before && tree.pendingCount > 16)
        tree.verify(tree.store, against: tree.state)
        #expect(tree.recovers())
        tree.files.failWrites(0)
        tree.grow(by: 1)
        tree.save()
        #expect(tree.pendingCount <= 16)
        #expect(tree.recovers(retention: 0))
    }

    @Test(arguments: 0..<6)
    func `a single failed write is repaired by the next save`(delay: Int) {
        var tree = StoredTree()
        tree.files.failWrites(1, after: delay)
        tree.grow(by: 2)
        #expect(tree.files.failedWrites == 1)
        // A lost index write may force a rebuild; the tree must be right either way.
        tree.recovers()
        tree.save()
        #expect(tree.recovers(retention: 0))
    }

    // MARK: Rebuilding

    @Test(arguments: [(0, 2), (1, 1), (10_000, 0)])
    func `a rebuild sorts in runs, on disk if it can write them`(failures: Int, runsOnDisk: Int) {
        let page = StateLimits.pageEntries
        var tree = StoredTree(keys: UInt64(2 * page + 100))
        let files = VirtualTreeFiles()
        files.failWrites(failures)
        let recorded = RecordedTreeFiles(files)
        var progress: [Int] = []
        let isBuilt = tree.store.rebuild(tree.state, in: recorded) { progress.append($0) }
        #expect(isBuilt && progress == [page, 2 * page, 2 * page + 100])
        let runs = recorded.steps.count { step in
            step.values.contains { $0.count == page * TreeLeaf.byteCount }
        }
        #expect(runs == runsOnDisk)
        tree.verify(tree.store, against: tree.state)
        #expect(tree.recovers(from: files.contents) == (runsOnDisk > 0))
    }

    @Test func `a rebuild fails if the values do not give the root`() {
        var (state, store) = (StoredTree(keys: 20).state, TreeStore())
        state.root = StoredTree(keys: 21).state.root
        let isBuilt = store.rebuild(state, in: VirtualTreeFiles())
        #expect(!isBuilt)
    }
}
