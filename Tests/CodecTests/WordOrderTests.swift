import Codec
import Testing

@Suite struct WordOrderTests {
    /// The masks leave numbers that are spread, that share their first bits, and that repeat.
    @Test(arguments: [0, 1, 2, 3, 100, 70_000], [.max, 0xFFFF, 3 << 62 | 1, 0] as [UInt64])
    func `the order by a word is that of a stable sort`(count: Int, mask: UInt64) {
        func word(_ index: Int) -> UInt64 { (UInt64(index) &* 0x9E37_79B9_7F4A_7C15) & mask }
        let numbers = Array(0..<count)
        #expect(numbers.map(word).sortedIndices() == numbers.sorted { word($0) < word($1) })
    }
}
