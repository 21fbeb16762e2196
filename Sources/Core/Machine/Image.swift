/// A program as the chain stores it.
///
///     offset  bytes
///     0       4         41 4C 54 01: "ALT" and the version of the rules
///     4       4         the length of the text: little-endian, a multiple of 4, above 0
///     8       length    the text: instructions only
///     then    ≤ 16,384  the data, constants included
public struct Image: Sendable {
    /// An image must fit one transaction and one value of the state.
    public static let bytesMax = 61_440
    /// The data leaves at least half of the upper memory to the heap.
    public static let dataBytesMax = 16_384
    public static let headerBytes = 8
    private static let magic: UInt32 = 0x54_4C41
    private static let version: UInt8 = 1

    public let bytes: [UInt8]
    /// The length of the text. The processor relies on the text lying within `bytes`.
    public let textBytes: Int

    /// Accepts an image if every word of its text is an instruction, and every branch and `jal`
    /// ends at a word of the text.
    ///
    /// - Complexity: O(n) in the length of the text.
    public init(checking bytes: [UInt8]) throws(ImageError) {
        try self.init(header: bytes)
        let text = Image.headerBytes..<Image.headerBytes + textBytes
        for offset in stride(from: text.lowerBound, to: text.upperBound, by: 4) {
            let instruction = Instruction(word: Image.word(at: offset, of: bytes))
            guard let operation = instruction.operation else {
                throw .instruction(offset: UInt32(offset))
            }
            guard let distance = instruction.distance(as: operation) else { continue }
            guard distance.isMultiple(of: 4), text.contains(offset + distance) else {
                throw .jump(offset: UInt32(offset))
            }
        }
    }

    /// Takes an image that the ledger checked when it stored it, and looks at the header alone.
    /// The processor keeps even a text that nobody checked inside its memory and its gas.
    public init?(stored bytes: [UInt8]) {
        try? self.init(header: bytes)
    }

    private init(header bytes: [UInt8]) throws(ImageError) {
        guard bytes.count <= Image.bytesMax else { throw .size(found: bytes.count) }
        guard bytes.count >= Image.headerBytes,
            Image.word(at: 0, of: bytes) & 0xFF_FFFF == Image.magic
        else { throw .header }
        guard bytes[3] == Image.version else { throw .version(found: bytes[3]) }
        let length = Image.word(at: 4, of: bytes)
        guard length > 0, length.isMultiple(of: 4), length <= bytes.count - Image.headerBytes
        else { throw .text(length: length) }
        let dataEnd = Image.headerBytes + Int(length) + Image.dataBytesMax
        guard bytes.count <= dataEnd else { throw .data(offset: UInt32(dataEnd)) }
        self.bytes = bytes
        textBytes = Int(length)
    }

    var data: ArraySlice<UInt8> { bytes[(Image.headerBytes + textBytes)...] }

    private static func word(at offset: Int, of bytes: [UInt8]) -> UInt32 {
        let low = UInt32(bytes[offset]) | UInt32(bytes[offset + 1]) << 8
        return low | UInt32(bytes[offset + 2]) << 16 | UInt32(bytes[offset + 3]) << 24
    }
}

/// Why bytes are no image. The account that sent them is at fault, and waiting cures nothing.
public enum ImageError: Error, Hashable {
    /// The image has more than `Image.bytesMax` bytes.
    case size(found: Int)
    /// The image is shorter than a header, or does not begin with "ALT".
    case header
    /// The image asks for rules that this release does not know.
    case version(found: UInt8)
    /// The text is empty, ends inside a word, or ends after the image.
    case text(length: UInt32)
    /// The data has more than `Image.dataBytesMax` bytes.
    case data(offset: UInt32)
    /// A word of the text is none of the 64 instructions.
    case instruction(offset: UInt32)
    /// A branch or `jal` does not end at a word of the text.
    case jump(offset: UInt32)

    /// Receipts hold this word, so no release may change it.
    public var name: String {
        switch self {
        case .size: "size"
        case .header: "header"
        case .version: "version"
        case .text: "text"
        case .data: "data"
        case .instruction: "instruction"
        case .jump: "jump"
        }
    }

    /// Where the fault begins, in bytes from the start of the image.
    public var offset: UInt32 {
        switch self {
        case .size: UInt32(Image.bytesMax)
        case .header: 0
        case .version: 3
        case .text: 4
        case .data(let offset), .instruction(let offset), .jump(let offset): offset
        }
    }
}
