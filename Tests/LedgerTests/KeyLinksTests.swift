import Chain
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct KeyLinksTests {
    private func key(_ number: Int) -> [UInt8] {
        KeyLink.linkedRanges[number % 3].lower + [UInt8(number >> 8), UInt8(number & 255)]
    }

    private func isComplete(_ state: State) -> Bool {
        state.value(for: KeyLink.recordKey(of: KeyLink.end)) != nil
    }

    @Test func `the quick test for a linked key agrees with the ranges`() {
        for module in UInt8(0)...7 {
            for kind in UInt8.min...UInt8.max {
                let key = [module, 0, kind, 9]
                #expect(KeyLink.isLinked(key) == KeyLink.isLinked(from: key, to: key + [0]))
            }
        }
    }

    @Test func `links stay sound while keys change on both sides of the frontier`() {
        var state = State(over: MemoryState())
        for number in 0..<6_000 where number % 2 == 0 { state.write(key: key(number), bytes: [1]) }
        #expect(state.firstEntry(in: KeyLink.records) == nil)
        for block in 0..<6 {
            KeyLinks.extend(in: &state)
            #expect(isComplete(state) == (block >= 2))
            // The last linked key is the hardest one to remove.
            if let last = state.value(for: KeyLink.recordKey(of: KeyLink.frontier)) {
                state.remove(key: last)
            }
            for step in 0..<200 {
                let changed = key((block * 200 + step) * 7_919 % 6_000)
                if state.value(for: changed) == nil {
                    state.write(key: changed, bytes: [2])
                } else {
                    state.remove(key: changed)
                }
            }
            #expect(state.hasSoundKeyLinks)
        }
    }

    @Test func `only a new key pays for its link, and a revert restores the links`() {
        var state = State(over: MemoryState())
        state.write(key: key(0), bytes: [1])
        KeyLinks.extend(in: &state)
        state.checkpoint()
        state.write(key: key(3), bytes: [1])
        state.write(key: key(3), bytes: [2])
        state.remove(key: key(0))
        #expect(state.workGas == GasSchedule.keyLink)
        state.revert()
        #expect(state.hasSoundKeyLinks)
    }

    @Test func `the audit notices a missing link`() {
        var state = State(over: MemoryState())
        for number in 0..<3 { state.write(key: key(number), bytes: [1]) }
        KeyLinks.extend(in: &state)
        state.remove(key: KeyLink.recordKey(of: key(1)))
        #expect(!state.hasSoundKeyLinks)
    }
}
