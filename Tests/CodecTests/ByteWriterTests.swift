import Codec
import Testing

/// A writer keeps its last 256 bytes apart from the others.
@Suite struct ByteWriterTests {
    @Test(arguments: [0, 1, 223, 224, 225, 248, 249, 255, 256, 257, 600], [0, 10_000])
    func `values follow one another wherever the first ones end`(count: Int, capacity: Int) {
        let first = (0..<count).map { UInt8(truncatingIfNeeded: 7 * $0) }
        var (writer, expected) = (ByteWriter(capacity: capacity), first)
        writer.writeBytes(first)
        for round in 0..<9 as Range<UInt8> {
            writer.write(1, 2, 3, 4 as UInt64)
            expected += [1, 2, 3, 4].flatMap { [$0] + [UInt8](repeating: 0, count: 7) }
            writer.write(round)
            writer.write(UInt16(0x0201))
            writer.writeString("é")
            writer.writeULEB128(300)
            writer.writeByteVector([round, round])
            expected += [round, 1, 2, 2, 0xC3, 0xA9, 0xAC, 2, 2, round, round]
            #expect(writer.bytes == expected)
            #expect(writer.count == expected.count)
        }
        var pieces: [UInt8] = []
        writer.forEachPiece { pieces += $0 }
        #expect(pieces == expected)
        #expect(writer.take() == expected)
        writer.write(true)
        #expect(writer.take() == [1])
    }

    @Test func `a copy of a writer goes its own way`() {
        var writer = ByteWriter()
        writer.writeBytes([UInt8](repeating: 1, count: 300))
        var copy = writer
        copy.writeBytes([UInt8](repeating: 2, count: 300))
        writer.write(UInt8(3))
        #expect(writer.take() == [UInt8](repeating: 1, count: 300) + [3])
        let tail: [UInt8] = [1] + [UInt8](repeating: 2, count: 300)
        #expect(copy.bytes.suffix(301) == tail[...])
    }
}
