import Testing

@testable import Storage

@Suite struct RowCacheTests {
    private static func key(_ number: Int) -> CacheKey { CacheKey(Array("\(number)".utf8)) }

    @Test func `the last used rows stay and their bytes are bounded`() {
        var rows = RowCache<Int>(bytesMax: 200)
        for number in 0..<1_000 {
            rows.put(Self.key(number), number, [9, 1, 9], 1..<2)
            #expect(rows.row(for: Self.key(0))?.value == [1])
            #expect(rows.byteCount <= 400)
        }
        #expect(rows.row(for: Self.key(999))?.note == 999)
        #expect(rows.row(for: Self.key(500))?.note == nil)
        rows.remove(Self.key(0))
        #expect(rows.row(for: Self.key(0))?.note == nil)
    }

    @Test(arguments: [10, 150, 400, 100_000])
    func `a row is the last one that was put, or forgotten`(bytesMax: Int) {
        var rows = RowCache<Int>(bytesMax: bytesMax)
        var model: [Int: (note: Int, value: [UInt8])] = [:]
        var (state, foundCount) = (bytesMax, 0)
        func draw(_ count: Int) -> Int {
            state = state * 48_271 % 2_147_483_647
            return state % count
        }
        for step in 0..<10_000 {
            let number = draw(20)
            switch draw(5) {
            case 0:
                rows.remove(Self.key(number))
                model[number] = nil
            case 1, 2:
                let value = (0..<draw(3)).map { _ in UInt8(draw(256)) }
                rows.put(Self.key(number), step, value, value.indices)
                model[number] = (step, value)
            default:
                guard let row = rows.row(for: Self.key(number)) else { continue }
                #expect(row.note == model[number]?.note)
                #expect(row.value == model[number]?.value)
                foundCount += 1
            }
        }
        #expect(foundCount > 100)
    }
}
