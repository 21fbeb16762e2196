import Chain
import Codec
import Cryptography
import Host
import Metering
import StateTree
import Testing

@testable import Storage

@Suite struct AccountRecordKeyTests {
    private static func keys(of address: [UInt8]) -> [[UInt8]] {
        let account = Address(address)
        let keys: [StateKey] = [
            .account(account), .balance(account, .native), .staking(.account(account)),
            .staking(.positionTrace(account, .pool(Address(module: 1)), Height(3))),
            .representation(.representativesTrace(account, .general, Height(3))),
            .representation(.receivedSlots(account, .general)),
        ]
        return keys.map(\.bytes)
    }

    @Test func `the grouped kinds match the schema and are stored by address`() throws {
        let address = Array(UInt8(1)...32)
        let keys = Self.keys(of: address)
        #expect(AccountRecordKey.kinds == SampleKeys.grouped)
        #expect(AccountRecordKey.kinds.map { $0 + address } == keys.map { Array($0[..<35]) })
        #expect(AccountRecordKey.balance == StateKeyRange.balances.lower)
        let others = [Array(keys[0].dropLast()), StateKey.lanes(Address(address)).bytes]
        let model = try ModelStore()
        try model.commit(Dictionary(uniqueKeysWithValues: (keys + others).map { ($0, [1]) }))
        let rowKeys = keys.map { key -> [UInt8] in address + key[..<3] + key[35...] }
        #expect(try model.rows(.accounts).map(\.key) == rowKeys)
        #expect(try model.rows(.values).map(\.key) == others)
    }

    @Test(arguments: [
        SampleKeys.address(7), SampleKeys.address(7, endingIn: [255]), SampleKeys.address(255),
    ])
    func `a sender's records take one seek`(sender: [UInt8]) throws {
        let model = try ModelStore()
        let (keys, other) = (Self.keys(of: sender), Self.keys(of: SampleKeys.address(8)))
        try model.commit(Dictionary(uniqueKeysWithValues: (keys[..<4] + other).map { ($0, []) }))
        try model.store().flush()
        func cost() throws -> Int {
            let snapshot = try model.snapshot()
            return WorkMeter.measure {
                for (index, key) in keys.enumerated() {
                    let prefix = Array(key[..<35])
                    #expect(snapshot.value(for: key) == (index < 4 ? [] : nil))
                    let first = snapshot.firstEntry(from: prefix, to: SampleKeys.end(of: prefix))
                    #expect(first?.key == (index < 4 ? key : nil))
                }
            }.1.nanoseconds
        }
        #expect(try cost() == Work.seek.nanoseconds + 4 * Work.row.nanoseconds)
        // Execution reuses what admission loaded, also after another block.
        try model.commit([[3, 0, 0]: [1]])
        #expect(try cost() == 0)
    }

    @Test(arguments: [false, true])
    func `deleted records neither hide nor slow down an account's others`(flushes: Bool) throws {
        let (model, keys) = (try ModelStore(), Self.keys(of: SampleKeys.address(7)))
        let balances = Array(keys[1][..<35]) + [1]
        try model.commit(Dictionary(uniqueKeysWithValues: keys.map { ($0, [1]) }))
        for value in [[1], nil] as [[UInt8]?] {
            try model.commit(SampleKeys.run(balances, 0..<500, value))
            if flushes { try model.store().database.emptyLog() }
        }
        let snapshot = try model.snapshot()
        let skipped = SkippedRows.count {
            for key in keys {
                #expect(snapshot.value(for: key) == [1])
                #expect(snapshot.firstEntry(from: key, to: key + [0])?.key == key)
            }
        }
        #expect((1...40).contains(skipped))
    }

    @Test(arguments: [0, 1, 2, 35])
    func `a bound is ordered against a prefix's end as against that key`(fullBytes: Int) {
        let key =
            [UInt8](repeating: 7, count: 35 - fullBytes) + repeatElement(255, count: fullBytes)
        let end = AccountRecordKey.end(ofPrefix: key)
        for length in 0...36 {
            for last in [[], [0], [7], [8], [9], [255], [8, 0]] as [[UInt8]] {
                for bound in [Array(key.prefix(length)) + last, Array(end.prefix(length)) + last] {
                    #expect(
                        AccountRecordKey.order(bound, toEndOfPrefix: key + [3]).signum()
                            == BytesKey.order(bound, end).signum())
                }
            }
        }
    }

    @Test(arguments: [false, true])
    func `a reused cursor follows its new bounds, also after it gave up`(flushes: Bool) throws {
        let model = try ModelStore()
        let (busy, quiet) = (SampleKeys.address(7), SampleKeys.address(6))
        try model.commit([[1, 0, 0] + quiet: [1], [2, 0, 0] + quiet: [2]])
        try model.commit(SampleKeys.run([9, 0, 0], 0..<3_000, [5]))
        for value in [[1], nil] as [[UInt8]?] {
            try model.commit(SampleKeys.run([2, 0, 0] + busy, 0..<500, value))
            if flushes { try model.store().database.emptyLog() }
        }
        let values = try model.snapshot().values
        for _ in 0..<2 {
            #expect(values.records(of: busy).value(for: [5, 0, 17] + busy) == nil)
            #expect(values.records(of: quiet).value(for: [2, 0, 0] + quiet) == [2])
        }
        let keys = values.entries(from: [9], to: [10], limit: .max).map(\.key)
        var random = XorShift(seed: 101)
        for _ in 0..<500 {
            let first = random.next(below: 2_900)
            let end = first + random.next(below: 100)
            // A long bound replaces the cursor's memory.
            let padding = [UInt8](repeating: 0, count: 1 + random.next(below: 200))
            let found = values.entries(from: keys[first], to: keys[end] + padding, limit: .max)
            try #require(found.map(\.key) == Array(keys[first...end]))
        }
    }

    @Test func `a range of one kind does not read the account's later kinds`() throws {
        let (model, address) = (try ModelStore(), SampleKeys.address(7))
        try model.commit(SampleKeys.run([4, 0, 38] + address, 0..<100, []))
        let (snapshot, range) = (try model.snapshot(), StateKeyRange.balances(of: Address(address)))
        let (entries, meter) = WorkMeter.measure {
            snapshot.entries(from: range.lower, to: range.upper, limit: 9)
        }
        #expect(entries.isEmpty)
        #expect(meter.nanoseconds == Work.seek.nanoseconds)
    }
}
