import Host
import StateTree
import Testing

@testable import Storage

@Suite struct KnownGapsTests {
    /// Whatever is written and deleted, a search begins at the first entry or before it.
    @Test func `gaps never hide an entry`() {
        var random = XorShift(seed: 3)
        var gaps = KnownGaps()
        var keys: Set<[UInt8]> = []
        var used = 0
        for _ in 0..<20_000 {
            let key = [UInt8(random.next(below: 40))] + (random.next(below: 4) == 0 ? [0] : [])
            switch random.next(below: 5) {
            case 0:
                keys.insert(key)
                gaps.fill(key)
            case 1, 2:
                keys.remove(key)
                gaps.clear(key)
            default:
                let first = Self.first(keys, from: key)
                let start = gaps.start(from: key)
                #expect(!start.lexicographicallyPrecedes(key))
                #expect(!first.lexicographicallyPrecedes(start))
                if start != key { used += 1 }
                gaps.add(from: key, to: first)
                #expect(gaps.start(from: key) == first)
            }
            for (gap, next) in zip(gaps.gaps, gaps.gaps.dropFirst()) {
                #expect(gap.lower.lexicographicallyPrecedes(gap.end))
                #expect(gap.end.lexicographicallyPrecedes(next.lower))
            }
        }
        #expect(used > 1_000)
    }

    private static func first(_ keys: Set<[UInt8]>, from lower: [UInt8]) -> [UInt8] {
        keys.filter { !$0.lexicographicallyPrecedes(lower) }
            .min { $0.lexicographicallyPrecedes($1) } ?? [255]
    }

    /// The ledger's lines are emptied from the front, some entries in each block.
    @Test func `the first of a line is found without a walk over those that left it`() throws {
        let directory = try TemporaryDirectory()
        let store = StateStore(
            database: try Database(path: directory.path("db")), retention: 10)
        var version: UInt64 = 0
        func commit(_ writes: [StateWrite]) throws {
            if let snapshot = store.snapshot() {
                store.commit(
                    StateTree.apply(writes, version: version, over: snapshot), sync: false)
            } else {
                store.commit(
                    StateTree.apply(writes, version: version, over: MemoryState()), sync: false)
            }
            version += 1
        }
        func key(_ number: UInt64) -> [UInt8] { [7] + bigEndian(number) }
        try commit((0..<600).map { StateWrite(key: key($0), value: [1]) })
        for first in stride(from: 0, to: 500, by: 100) as StrideTo<UInt64> {
            try commit((first..<first + 100).map { StateWrite(key: key($0), value: nil) })
            let snapshot = try #require(store.snapshot())
            let skipped = SkippedRows.count {
                #expect(snapshot.firstEntry(from: [7], to: [8])?.key == key(first + 100))
            }
            #expect(skipped <= 100)
            #expect(
                SkippedRows.count { _ = snapshot.firstEntry(from: [7], to: [8]) } == 0)
        }
        // One that comes to the front again is the first one.
        try commit([StateWrite(key: key(20), value: [2])])
        let snapshot = try #require(store.snapshot())
        #expect(snapshot.firstEntry(from: [7], to: [8])?.key == key(20))
        #expect(snapshot.firstEntry(from: key(21), to: [8])?.key == key(500))
        #expect(snapshot.firstEntry(from: key(21), to: key(500)) == nil)
    }

    /// Each block asks for what is due by its own time, so that no two ask the same.
    @Test func `a line with nothing due is searched once, and shows what becomes due`() throws {
        let directory = try TemporaryDirectory()
        let store = StateStore(database: try Database(path: directory.path("db")), retention: 10)
        let line: [UInt8] = [4, 0, 7]
        func key(_ time: UInt64) -> [UInt8] { line + bigEndian(time) }
        func commit(_ time: UInt64, _ value: [UInt8]?) throws {
            let snapshot = try #require(store.snapshot())
            let write = StateWrite(key: key(time), value: value)
            let version = snapshot.status.version + 1
            store.commit(StateTree.apply([write], version: version, over: snapshot), sync: false)
        }
        func due(by time: UInt64) -> [UInt8]? {
            store.snapshot()?.firstEntry(from: line, to: key(time + 1))?.key
        }
        let first = [key(1), key(90), [4, 0, 8]].map { StateWrite(key: $0, value: [1]) }
        store.commit(StateTree.apply(first, version: 0, over: MemoryState()), sync: false)
        try commit(1, nil)
        let skipped = [10, 89].map { time in SkippedRows.count { #expect(due(by: time) == nil) } }
        #expect(skipped[0] > 0 && skipped[1] == 0)
        #expect(due(by: 90) == key(90))
        try commit(50, [2])
        #expect(due(by: 49) == nil)
        #expect(due(by: 95) == key(50))
        try commit(50, nil)
        try commit(90, nil)
        // What follows belongs to another line, unless the question reaches into that.
        #expect(due(by: 1_000) == nil)
        #expect(store.snapshot()?.firstEntry(from: line, to: [4, 0, 9])?.key == [4, 0, 8])
    }
}
