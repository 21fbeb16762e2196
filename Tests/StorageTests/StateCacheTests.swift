import StateTree
import Testing

@testable import Storage

@Suite struct StateCacheTests {
    private static func isKnown(_ cache: StateCache, _ key: [UInt8], _ version: UInt64) -> Bool {
        switch cache.value(for: key, at: version) {
        case .known: true
        case .unknown: false
        }
    }

    @Test func `a large value is kept only if it is a record of the whole chain`() {
        let cache = StateCache()
        cache.begin(at: 1)
        let value = [UInt8](repeating: 1, count: 513)
        for key in [[3, 0, 0], [3, 0, 0, 0]] as [[UInt8]] {
            cache.found(value, for: key, at: 1)
            #expect(Self.isKnown(cache, key, 1) == (key.count == 3))
        }
    }

    @Test func `a value answers only for the versions that it is known for`() throws {
        let cache = StateCache()
        cache.begin(at: 4)
        cache.found([1], for: [1], at: 4)
        cache.found(nil, for: [2], at: 4)
        cache.found([3], for: [3], at: 3)
        #expect(Self.isKnown(cache, [1], 4))
        #expect(Self.isKnown(cache, [2], 4))
        #expect(!Self.isKnown(cache, [3], 4))
        #expect(!Self.isKnown(cache, [1], 3))
        let changes = StateTree.apply(
            [
                StateWrite(key: [1], value: [9]),
                StateWrite(key: [4], value: [UInt8](repeating: 1, count: 60_000)),
            ], version: 5, over: MemoryState())
        cache.commit(ChangeRun([changes]))
        #expect(!Self.isKnown(cache, [1], 4))
        guard case .known([9]) = cache.value(for: [1], at: 5) else {
            Issue.record("the written value is known")
            return
        }
        #expect(Self.isKnown(cache, [2], 5))
        // The executor of a range reads an older state: what no commit has changed serves it too.
        #expect(Self.isKnown(cache, [2], 4))
        #expect(!Self.isKnown(cache, [2], 3))
        #expect(!Self.isKnown(cache, [2], 6))
        #expect(Self.isKnown(cache, [3], 3))
        #expect(!Self.isKnown(cache, [3], 5))
        #expect(!Self.isKnown(cache, [4], 5))
        // A reader that is late does not bring back an old value.
        cache.found([1], for: [1], at: 4)
        guard case .known([9]) = cache.value(for: [1], at: 5) else {
            Issue.record("the written value stays")
            return
        }
    }

    @Test func `after many versions at once the values of the last one are known`() throws {
        var state = MemoryState()
        let versions = (0..<4 as Range<UInt8>).map { version in
            let writes = (0..<60 as Range<UInt8>).filter { $0 % (version + 1) == 0 }
                .map { StateWrite(key: [$0], value: [version]) }
            let changes = StateTree.apply(writes, version: UInt64(version), over: state)
            state.apply(changes)
            return changes
        }
        let cache = StateCache()
        cache.commit(ChangeRun([versions[0]]))
        cache.commit(ChangeRun(Array(versions[1...])))
        for entry in state.entries {
            guard case .known(entry.value) = cache.value(for: entry.key, at: 3) else {
                Issue.record("the last value of \(entry.key) is known")
                return
            }
        }
    }
}
