import StateTree
import Testing

@testable import Storage

@Suite struct ScanCacheTests {
    private static func key(_ account: Int, _ record: Int? = nil) -> [UInt8] {
        [5, 0, 1] + [UInt8](repeating: UInt8(account), count: 32)
            + (record.map { [UInt8($0)] } ?? [])
    }

    @Test func `a scan holds until its account is written`() throws {
        let cache = ScanCache()
        let range = try #require(ScanCache.Subject(from: Self.key(1), to: Self.key(1, 255)))
        let scan = Scan(
            from: Self.key(1), [StateEntry(key: Self.key(1, 3), value: [])], isComplete: false)
        cache.begin(at: 4)
        cache.found(scan, of: range, at: 4)
        cache.commit([StateWrite(key: [1], value: [1])], at: 5)
        #expect(
            (3...6).map { cache.scan(of: range, at: $0) } == [nil, scan.bytes, scan.bytes, nil])
        cache.commit([StateWrite(key: Self.key(1, 2), value: [1])], at: 6)
        #expect(cache.scan(of: range, at: 6) == nil)
    }

    @Test(arguments: SampleKeys.grouped)
    func `a write of any grouped kind invalidates the account's scan`(kind: [UInt8]) {
        let (cache, address) = (ScanCache(), SampleKeys.address(1))
        let account = ScanCache.Subject(accountOf: [1, 0, 0] + address)
        cache.begin(at: 4)
        cache.found(Scan(from: [], [], isComplete: true), of: account, at: 4)
        #expect(cache.scan(of: account, at: 4) != nil)
        cache.commit([StateWrite(key: kind + address + [3], value: [])], at: 5)
        #expect(cache.scan(of: account, at: 5) == nil)
    }

    @Test func `subjects of different kinds do not share a scan`() throws {
        let cache = ScanCache()
        let range = try #require(ScanCache.Subject(from: Self.key(1), to: Self.key(1)))
        cache.begin(at: 4)
        cache.found(Scan(from: Self.key(1), [], isComplete: true), of: range, at: 4)
        #expect(cache.scan(of: range, at: 4) != nil)
        #expect(cache.scan(of: .init(prefixOf: Self.key(1)), at: 4) == nil)
    }

    /// A reader can take its snapshot between the database's commit and the cache's.
    @Test func `a scan from ahead of the cache does not serve older readers`() throws {
        let cache = ScanCache()
        let range = try #require(ScanCache.Subject(from: Self.key(1), to: Self.key(1, 255)))
        let scan = Scan(from: Self.key(1), [], isComplete: true)
        cache.begin(at: 4)
        cache.found(scan, of: range, at: 5)
        #expect(cache.scan(of: range, at: 4) == nil)
        cache.commit([StateWrite(key: Self.key(1, 2), value: nil)], at: 5)
        #expect((4...5).map { cache.scan(of: range, at: $0) } == [nil, scan.bytes])
    }

    @Test(arguments: [3, 30])
    func `current and lagging readers find what a state in memory has`(records: Int) throws {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let store = StateStore(database: try Database(path: directory.path("db")), retention: 10)
        var (random, memory) = (XorShift(seed: 46), MemoryState())
        var readers: [(Snapshot, MemoryState)] = []
        for version in UInt64(0)..<300 {
            let write = StateWrite(
                key: Self.key(random.next(below: 4), random.next(below: records)),
                value: random.next(below: 3) == 0 ? nil : random.bytes(random.next(below: 400)))
            let changes = StateTree.apply([write], version: version, over: memory)
            store.commit(changes, sync: false)
            memory.apply(changes)
            readers = readers.suffix(4) + [(try #require(store.snapshot()), memory)]
            for _ in 0..<40 {
                let (disk, expected) = readers[random.next(below: readers.count)]
                let (account, first) = (random.next(below: 4), random.next(below: 2 * records))
                let lower = Self.key(account, first < records ? first : nil)
                let upper = random.pick([
                    Self.key(account, records / 2), Self.key(account, 255),
                    SampleKeys.end(of: Self.key(account)),
                ])
                try #require(disk.value(for: lower) == expected.value(for: lower))
                try #require(
                    disk.firstEntry(from: lower, to: upper)
                        == expected.firstEntry(from: lower, to: upper))
            }
        }
    }
}

extension ScanCache {
    func scan(of subject: Subject, at version: UInt64) -> [UInt8]? {
        withScan(of: subject, at: version) { Array($0.bytes[$0.range]) }
    }
}
