import Codec
import Testing

@Suite struct RowListTests {
    private let rows: [(key: [UInt8], value: [UInt8])] = [
        ([], [1]), ([2], []), (Array(0..<20), [UInt8](repeating: 3, count: 700)), ([4, 4], [5]),
    ]

    private var list: RowList {
        var list = RowList()
        for (index, row) in rows.enumerated() {
            if index % 2 == 1 {
                list.append(row.key, row.value)
            } else {
                list.append(key: { $0.writeBytes(row.key) }, value: { $0.writeBytes(row.value) })
            }
        }
        return list
    }

    @Test(arguments: [[0, 1, 2, 3], [3, 1, 0, 2], [2]])
    func `rows are what was appended, in the order that they were given`(order: [Int]) {
        var list = list
        list.arrange(order)
        #expect((0..<list.count).map(list.key) == order.map { rows[$0].key })
        #expect((0..<list.count).map(list.value) == order.map { rows[$0].value })
    }

    @Test func `a row's key compares without its value`() {
        for (index, row) in rows.enumerated() {
            #expect(list.order(ofKeyAt: index, to: row.key) == 0)
            #expect(list.order(ofKeyAt: index, to: row.key + [0]) < 0)
        }
        #expect(list.order(ofKeyAt: 2, to: Array(0..<19)) > 0)
    }
}
