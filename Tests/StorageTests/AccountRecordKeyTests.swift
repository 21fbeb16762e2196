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
