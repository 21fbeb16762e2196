/// Appends canonical values to bytes.
///
/// The last bytes stand in the writer itself: an array takes 19 ns for each number that it appends,
/// and this 2 (measured). A short value is hashed from there without any allocation.
public struct ByteWriter: Sendable {
    private static var tailBytesMax: Int { 256 }

    private var head: [UInt8] = []
    private var tail = InlineArray<32, UInt64>(repeating: 0)
    private var tailCount = 0

    /// - Parameter capacity: how many bytes are expected.
    public init(capacity: Int = 0) {
        if capacity > Self.tailBytesMax { head.reserveCapacity(capacity) }
    }

    /// Goes on behind the bytes, which the caller gets back from `take`.
    init(taking bytes: inout [UInt8]) {
        swap(&head, &bytes)
    }

    /// Makes room for so many more bytes at once.
    public mutating func reserve(more count: Int) { head.reserveCapacity(self.count + count) }

    public var count: Int { head.count + tailCount }

    /// - Complexity: O(`count`), which `take` spares a long value.
    public var bytes: [UInt8] {
        // Safe because the tail has so many bytes, and the array copies them.
        unsafe withUnsafeBytes(of: tail) { tail in
            let tail = unsafe UnsafeRawBufferPointer(rebasing: tail[..<tailCount])
            return unsafe head.isEmpty ? [UInt8](tail) : head + tail
        }
    }

    /// All bytes; the writer is empty then.
    public mutating func take() -> [UInt8] {
        defer { (head, tailCount) = ([], 0) }
        guard head.capacity > 0 else { return bytes }
        flush()
        return head
    }

    /// Calls `body` with all bytes, in one piece or two.
    public func forEachPiece(_ body: (UnsafeRawBufferPointer) -> Void) {
        // Safe because the tail has so many bytes, and both pointers are used within the calls.
        if !head.isEmpty { unsafe head.withUnsafeBytes(body) }
        unsafe withUnsafeBytes(of: tail) {
            unsafe body(UnsafeRawBufferPointer(rebasing: $0[..<tailCount]))
        }
    }

    private mutating func flush() {
        let count = tailCount
        // Safe because the tail has so many bytes, and the array copies them.
        unsafe withUnsafeBytes(of: &tail) {
            unsafe head.append(contentsOf: UnsafeRawBufferPointer(rebasing: $0[..<count]))
        }
        tailCount = 0
    }

    /// - Precondition: the value is one of the numbers below, without padding.
    @inline(__always)
    private mutating func append<Value: BitwiseCopyable>(plain value: Value) {
        if tailCount + MemoryLayout<Value>.size > Self.tailBytesMax { flush() }
        let offset = tailCount
        // Safe because the tail has room for the value now.
        unsafe withUnsafeMutableBytes(of: &tail) {
            unsafe $0.storeBytes(of: value, toByteOffset: offset, as: Value.self)
        }
        tailCount += MemoryLayout<Value>.size
    }

    private mutating func append(_ bytes: UnsafeRawBufferPointer) {
        let offset = tailCount
        // Safe because the bytes are copied, and into the tail only where it has room for them.
        guard offset + bytes.count <= Self.tailBytesMax else {
            flush()
            return unsafe head.append(contentsOf: bytes)
        }
        unsafe withUnsafeMutableBytes(of: &tail) {
            unsafe UnsafeMutableRawBufferPointer(rebasing: $0[offset...]).copyMemory(from: bytes)
        }
        tailCount += bytes.count
    }

    public mutating func write(_ value: UInt8) {
        append(plain: value)
    }

    public mutating func write(_ value: UInt16) {
        append(plain: value.littleEndian)
    }

    public mutating func write(_ value: UInt32) {
        append(plain: value.littleEndian)
    }

    public mutating func write(_ value: UInt64) {
        append(plain: value.littleEndian)
    }

    /// Four integers in one piece, as a digest or a key has them.
    public mutating func write(_ a: UInt64, _ b: UInt64, _ c: UInt64, _ d: UInt64) {
        append(plain: (a.littleEndian, b.littleEndian, c.littleEndian, d.littleEndian))
    }

    public mutating func write(_ value: UInt128) {
        write(UInt64(truncatingIfNeeded: value))
        write(UInt64(truncatingIfNeeded: value >> 64))
    }

    public mutating func write(_ value: Bool) {
        write(UInt8(value ? 1 : 0))
    }

    /// A length or an enumeration tag.
    public mutating func writeULEB128(_ value: UInt32) {
        var rest = value
        while rest >= 0x80 {
            write(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        write(UInt8(truncatingIfNeeded: rest))
    }

    public mutating func writeLength(_ length: Int) {
        guard let length = UInt32(exactly: length) else {
            preconditionFailure("a length fits 32 bits: \(length)")
        }
        writeULEB128(length)
    }

    /// Bytes of a size that the reader knows.
    public mutating func writeBytes(_ value: [UInt8]) {
        // Safe because the pointer is used within the call only.
        unsafe value.withUnsafeBytes { unsafe append($0) }
    }

    public mutating func writeBytes(_ value: UnsafeRawBufferPointer) {
        // Safe because the bytes are copied.
        unsafe append(value)
    }

    public mutating func writeBytes(_ value: [UInt8], in range: Range<Int>) {
        // Safe because the pointer is used within the call only.
        unsafe value.withBytes(in: range) { unsafe append($0) }
    }

    /// Bytes behind their length.
    public mutating func writeByteVector(_ value: [UInt8]) {
        writeLength(value.count)
        writeBytes(value)
    }

    /// UTF-8 behind its length in bytes.
    public mutating func writeString(_ value: String) {
        writeLength(value.utf8.count)
        var value = value
        // Safe because the pointer is used within the call only.
        value.withUTF8 { unsafe append(UnsafeRawBufferPointer($0)) }
    }
}
