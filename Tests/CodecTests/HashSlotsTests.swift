import Codec
import Testing

@Suite struct HashSlotsTests {
    /// Few hashes make long runs of slots, which pass the end of a small table.
    @Test(arguments: [7, 16, 60], [2, 5, .max] as [UInt64])
    func `a removal leaves every other number to be found`(keyCount: Int, hashCount: UInt64) {
        for seed in 1...20 as ClosedRange<UInt64> {
            func hash(_ key: Int) -> QuickHash { QuickHash((UInt64(key) % hashCount, seed, 0, 0)) }
            var (slots, model, state) = (HashSlots(), Set<Int>(), seed)
            for _ in 0..<200 {
                state = state * 48_271 % 2_147_483_647
                let key = Int(state) % keyCount
                slots.remove(key, for: hash(key))
                if model.remove(key) == nil {
                    model.insert(key)
                    slots.insert(key, for: hash(key))
                }
                let found = (0..<keyCount).compactMap { key in
                    slots.number(of: hash(key)) { $0 == key }
                }
                #expect(found == model.sorted())
                #expect(slots.count == model.count)
            }
        }
    }
}
