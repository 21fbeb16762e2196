import Codec
import Testing

@Suite struct HashIndexTests {
    /// With few hashes many keys share one, and only the owner tells them apart.
    @Test(arguments: [nil, 0, 1, 1_000], [3, .max] as [UInt64])
    func `each key has its number, and no other key has one`(capacity: Int?, hashCount: UInt64) {
        var index = capacity.map { HashIndex(capacity: $0) } ?? HashIndex()
        func hash(_ key: Int) -> QuickHash { QuickHash((UInt64(key) % hashCount, 0, 0, 0)) }
        func number(_ key: Int) -> Int? { index.number(of: hash(key)) { 5 * $0 == key } }
        for count in 0..<300 {
            #expect(number(5 * count) == nil)
            index.append(hash(5 * count))
            #expect(number(5 * count) == count)
        }
        for key in 0..<1_500 { #expect(number(key) == (key % 5 == 0 ? key / 5 : nil)) }
    }
}
