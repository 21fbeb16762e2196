import Foundation
import Testing

@testable import API
@testable import APIServer

@Suite struct JSONWriterTests {
    private func expectSame(_ value: some Encodable) {
        #expect(JSONWriter.bytes(of: value) == json(value), "\(value)")
    }

    @Test func `every action is written as Foundation writes it`() {
        let chain = FakeChain().access().chain
        for action in ActionSamples.all { expectSame(ActionJSON(action, chain)) }
    }

    @Test func `text is escaped as Foundation escapes it`() {
        let scalars = (Array(0...255) + [0x2028, 0xFEFF, 0x1F5F3]).compactMap { Unicode.Scalar($0) }
        let texts = scalars.map { "a\($0)z" } + [""]
        expectSame(Dictionary(uniqueKeysWithValues: zip(texts, texts)))
    }

    @Test func `numbers, nulls, empty and merged containers match Foundation`() {
        expectSame([[], [:], .null, true, -3, .number(Decimal(3) / 2)] as AnyJSON)
        expectSame(Joined(["b": UInt64.max, "a": 0], ["a": Int8.min, "B": nil]))
        expectSame(Page<Number>(items: [1, Number(UInt64.max)], next: nil))
    }
}
