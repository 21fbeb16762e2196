import Codec
import Testing

@Suite struct QuickHashTests {
    /// How many of 1,024 places the keys reach. Chance lets 4,096 keys reach about 1,005, and fewer
    /// than 950 not in the life of the project.
    private static func places(_ hash: (UInt64) -> QuickHash) -> Int {
        Set((0..<4_096).map { hash($0).value(seed: 7) & 1_023 }).count
    }

    @Test(arguments: 0..<6, [0, 26, 52] as [UInt64])
    func `keys that differ in a few bits of one word spread over a table`(word: Int, shift: UInt64)
    {
        let places = Self.places { number in
            var words = [UInt64](repeating: 0, count: 6)
            words[word] = number << shift
            return QuickHash((words[0], words[1], words[2], words[3]), words[4], words[5])
        }
        #expect(places > 950)
    }

    @Test(arguments: [2, 7, 8, 9, 35, 43, 63, 64, 65, 258])
    func `every byte of a key counts`(count: Int) {
        for place in 0..<count - 1 {
            let places = Self.places { number in
                var bytes = [UInt8](repeating: 0, count: count)
                (bytes[place], bytes[place + 1]) = (UInt8(number >> 4), UInt8(number & 15))
                return BytesKey(bytes).quickHash
            }
            #expect(places > 950, "bytes \(place) and \(place + 1)")
        }
    }

    @Test func `keys of zeros differ by their length`() {
        let hashes = (0...70).map { BytesKey([UInt8](repeating: 0, count: $0)).quickHash }
        #expect(Set(hashes.map { $0.value(seed: 0) }).count == hashes.count)
    }

    @Test func `tables with other seeds order the same keys otherwise`() {
        #expect(
            Set((0..<4_096).map { QuickHash((1, 2, 3, 4)).value(seed: $0) & 1_023 }).count > 950)
    }
}
