import Testing

@testable import StateTree

@Suite struct StackedSearchTests {
    /// Keys at the borders of their kinds, where a search must not pass over a layer.
    private static let keys: [[UInt8]] = [
        [1], [1, 0], [1, 0, 4], [1, 0, 4, 0], [1, 0, 4, 255], [1, 0, 5], [1, 0, 5, 0], [1, 0, 6],
        [1, 0, 255], [1, 0, 255, 7], [1, 1], [1, 1, 0], [1, 1, 5], [2, 0, 4], [2, 0, 5, 1],
    ]

    @Test(arguments: keys)
    func `a layer with one key is found in exactly the ranges that have it`(key: [UInt8]) {
        let changes = StateTree.apply(
            [StateWrite(key: key, value: [9])], version: 0, over: MemoryState())
        let reader = StackedReader(base: MemoryState(), changes: [changes])
        for lower in Self.keys {
            for upper in Self.keys where lower.lexicographicallyPrecedes(upper) {
                let isWithin =
                    !key.lexicographicallyPrecedes(lower) && key.lexicographicallyPrecedes(upper)
                #expect(reader.firstEntry(from: lower, to: upper)?.key == (isWithin ? key : nil))
            }
        }
    }
}
