import Chain
import Host
import Metering
import StateTree
import TestScale
import Testing

@testable import Storage

@Suite struct PastStateTests {
    @Test(arguments: 1...scaled(1, full: 10) as ClosedRange<UInt64>)
    func `every retained height of three eras has its values, scans and proofs`(seed: UInt64) throws
    {
        var random = XorShift(seed: seed)
        let model = try ModelStore(retention: 75)
        try model.grow(by: 62, &random)
        try model.commit(together: (0..<8).map { _ in SampleKeys.block(&random) })
        try model.store().database.emptyLog()
        try model.grow(by: 65, &random)
        #expect(try model.snapshot().status.oldest == 59)
        try model.checkHistory(&random)
        for version in [59, 63, 64, 127, 128] {
            try model.states[version].checkPages(of: model.snapshot().past(Height(UInt64(version))))
        }
    }

    @Test(arguments: [[5, 0, 4], [4, 0, 38] + SampleKeys.address(255)] as [[UInt8]])
    func `a past scan is right after many keys were created and removed`(prefix: [UInt8]) throws {
        let model = try ModelStore()
        let blocks = [
            SampleKeys.run(prefix, [3, 200, 399], [0]), SampleKeys.run(prefix, 0..<400, [1]),
            SampleKeys.run(prefix, 0..<300, nil), SampleKeys.run(prefix, 100..<350, []),
            SampleKeys.run(prefix, stride(from: 0, to: 400, by: 2), nil),
        ]
        for block in blocks { try model.commit(block) }
        for value in [[2], nil] as [[UInt8]?] {
            try model.commit(SampleKeys.run(prefix, 0..<400, value))
            for (version, state) in model.states.enumerated() {
                let past = try model.snapshot().past(Height(UInt64(version)))
                try state.checkRange(from: prefix + [0, 201], to: prefix + [1], limit: 5, of: past)
                try state.checkRange(
                    from: prefix, to: SampleKeys.end(of: prefix), limit: .max, of: past)
                try state.checkProof(of: prefix + [0, 200], in: past)
            }
        }
    }

    /// Their proofs end above the shards, possibly at a leaf of another shard.
    @Test func `past states with at most two keys have proofs`() throws {
        let model = try ModelStore()
        for block in [[:], [[1]: [1]], [[2]: []], [[1]: nil], [[2]: nil]] as [ModelStore.Block] {
            try model.commit(block)
        }
        try model.commit(SampleKeys.run([3], 0..<500, [1]))
        for (version, state) in model.states.enumerated() {
            let past = try model.snapshot().past(Height(UInt64(version)))
            for byte in UInt8(0)..<8 { try state.checkProof(of: [byte], in: past) }
        }
    }

    @Test(arguments: [2, 10] as [UInt64])
    func `the last four retained states stay in memory`(retention: UInt64) throws {
        var random = XorShift(seed: 22)
        let model = try ModelStore(retention: retention)
        // A long run means that the node is catching up, and drops the recent states.
        for (length, kept) in [(1, 0), (1, 1), (2, 3), (1, 4), (4, 4), (5, 0), (1, 1)] {
            try model.commit(together: (0..<length).map { _ in SampleKeys.block(&random) })
            let status = try model.snapshot().status
            let expected = (status.oldest..<status.version).suffix(kept)
            for version in 0...status.version + 1 {
                let recent = try model.store().recentState(at: Height(version))
                #expect((recent != nil) == expected.contains(version), "\(version) of \(status)")
                if let recent { try model.states[Int(version)].check(recent, &random) }
            }
        }
    }

    @Test func `pruning frees an era once no retained height needs it`() throws {
        var random = XorShift(seed: 23)
        let model = try ModelStore(retention: 3)
        try model.grow(by: 4, &random)
        let early = try model.snapshot()
        for (newest, eras) in [(65, [0, 1]), (67, [1]), (129, [1, 2]), (131, [2])] {
            try model.grow(by: newest + 1 - model.states.count, &random)
            let stored = try model.rows(.changes).map { Int(bigEndian($0.key[..<8])) }
            #expect(Set(stored) == Set(eras))
            let roots = try model.rows(.meta).map(\.key).filter { $0.starts(with: "root".utf8) }
            #expect(roots == (newest - 3...newest).map { MetaKey.root(UInt64($0)) })
            try model.checkHistory(&random)
        }
        let rowCount = try model.rows(.values).count + model.rows(.accounts).count
        #expect(rowCount == model.newest.entries.count)
        try model.states[1].checkPages(of: early.past(Height(1)))
    }

    @Test func `a rollback across eras leaves nothing of the abandoned blocks`() throws {
        var random = XorShift(seed: 24)
        let model = try ModelStore(retention: 10)
        try model.grow(by: 62, &random)
        let columns = [Column.values, .accounts, .changes]
        let before = try columns.map(model.rows)
        for reopens in [false, true] {
            try model.grow(by: 6, &random)
            try model.checkHistory(&random)
            try model.rollBack(to: 61)
            #expect(try model.store().recentState(at: Height(66)) == nil)
            if reopens { model.close() }
            #expect(try columns.map(model.rows) == before)
            try model.checkHistory(&random)
        }
        try model.grow(by: 8, &random)
        try model.checkHistory(&random)
    }

    @Test func `a completed era is indexed once, and again after a rollback`() throws {
        let model = try ModelStore()
        try model.commit([[1]: [0], [2]: [0]])
        try model.commit(together: (UInt8(1)...62).map { [[1]: [$0]] })
        func read(_ key: [UInt8]) throws -> Int {
            let past = try model.snapshot().forOthers().past(Height(62))
            let (value, meter) = WorkMeter.measure { past.value(for: key) }
            #expect(value == model.states[62].values[key])
            return meter.nanoseconds
        }
        _ = try read([2])
        try model.commit([[2]: [1]])
        _ = try read([2])
        #expect(try read([1]) > 62 * Work.row.nanoseconds)
        #expect(try read([1]) < Work.seek.nanoseconds)
        try model.rollBack(to: 62)
        try model.commit([[1]: nil])
        #expect(try read([1]) > 62 * Work.row.nanoseconds)
    }

    @Test func `a past proof is charged for each changeset that it reads`() throws {
        let (model, key) = (try ModelStore(), [5, 0, 4] as [UInt8])
        for version in UInt8(0)...70 {
            try model.commit([key: [UInt8](repeating: version, count: 100)])
        }
        let meters = try [69, 0].map { (version: UInt64) in
            let past = try model.snapshot().forOthers().past(Height(version))
            return WorkMeter.measure { StateTree.prove(key, in: past) }.1
        }
        #expect(meters[0].nanoseconds >= TreeStore.shardCount * Work.scannedItem.nanoseconds)
        #expect(meters[1].nanoseconds >= meters[0].nanoseconds + 69 * Work.row.nanoseconds)
        #expect(meters[1].bytesRead >= meters[0].bytesRead + 69 * 100)
    }
}
