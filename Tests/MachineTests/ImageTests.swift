import Machine
import Testing

@Suite struct ImageTests {
    private static let smallest: [UInt8] = [0x41, 0x4C, 0x54, 1, 4, 0, 0, 0, 0x73, 0, 0, 0]

    @Test func `a header and one instruction are an image`() throws {
        #expect(try Image(checking: Self.smallest).bytes == Self.smallest)
        #expect(Image(stored: Self.smallest)?.textBytes == 4)
    }

    @Test(arguments: 0..<12) func `an image that is cut short is refused`(count: Int) {
        expectRefused(Array(Self.smallest[..<count]), count < 8 ? .header : .text(length: 4))
    }

    @Test(
        arguments: [
            (0, 0x61, .header), (1, 0, .header), (2, 0, .header), (3, 0, .version(found: 0)),
            (3, 2, .version(found: 2)), (4, 0, .text(length: 0)), (4, 2, .text(length: 2)),
            (4, 8, .text(length: 8)), (7, 0xFF, .text(length: 0xFF00_0004)),
        ] as [(Int, UInt8, ImageError)])
    func `a damaged header is refused`(index: Int, byte: UInt8, error: ImageError) {
        var bytes = Self.smallest
        bytes[index] = byte
        expectRefused(bytes, error)
    }

    @Test func `an image has at most 61,440 bytes`() throws {
        let bytes = Program(text: Array(repeating: 0x13, count: 15_358)).bytes
        #expect(try Image(checking: bytes).bytes.count == 61_440)
        expectRefused(bytes + [0], .size(found: 61_441))
    }

    @Test func `the data has at most 16,384 bytes, which need not be instructions`() throws {
        let bytes = Self.smallest + Array(repeating: 0xFF, count: 16_384)
        #expect(Processor(try Image(checking: bytes)).read(at: 0x2_BFFF, count: 2) == [0xFF, 0])
        expectRefused(bytes + [0], .data(offset: 16_396))
    }

    /// Zero, fence, fence.i, ebreak, rdcycle, two c.nop, amoadd.d, fadd.d, and slliw by 32.
    @Test(
        arguments: [
            0, 0x0FF0_000F, 0x100F, 0x10_0073, 0xC000_2573, 0x1_0001, 0x302F, 0x200_0053,
            0x200_101B,
        ] as [UInt32])
    func `a word outside the 64 instructions is refused where it stands`(word: UInt32) {
        let bytes = Program(text: [0x73, word]).bytes
        #expect(throws: ImageError.instruction(offset: 12)) { try Image(checking: bytes) }
        #expect(Image(stored: bytes) != nil)
    }

    @Test(
        arguments: ["jal", "beq", "bne", "blt", "bge", "bltu", "bgeu"], [-8, -4, -2, 0, 2, 4, 8])
    func `a jump ends at a word of the text, not in header or data`(name: String, distance: Int) {
        let bytes = Program(text: [0x13, word(name, distance), 0x13], data: [0x13, 0, 0, 0]).bytes
        if [-4, 0, 4].contains(distance) {
            #expect(throws: Never.self) { try Image(checking: bytes) }
        } else {
            #expect(throws: ImageError.jump(offset: 12)) { try Image(checking: bytes) }
        }
    }

    @Test(arguments: 16...20) func `every high bit of a jump counts`(bit: Int) {
        let bytes = Program(text: [word("jal", 1 << bit)]).bytes
        #expect(throws: ImageError.jump(offset: 8)) { try Image(checking: bytes) }
    }

    @Test func `the words and offsets that enter receipts stay as they are`() {
        let errors: [ImageError] = [
            .size(found: 70_000), .header, .version(found: 2), .text(length: 1), .data(offset: 9),
            .instruction(offset: 12), .jump(offset: 16),
        ]
        #expect(
            errors.map { "\($0.name) \($0.offset)" }.joined(separator: ", ")
                == "size 61440, header 0, version 3, text 4, data 9, instruction 12, jump 16")
        let stops: [Stop] = [.memory, .jump, .instruction]
        #expect(stops.map(\.rawValue) == ["memory", "jump", "instruction"])
    }

    private func expectRefused(_ bytes: [UInt8], _ error: ImageError) {
        #expect(throws: error) { try Image(checking: bytes) }
        #expect(Image(stored: bytes) == nil)
    }
}
