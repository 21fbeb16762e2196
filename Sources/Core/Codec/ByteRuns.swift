// Runs of bytes within an array that holds many. A slice would count a reference for each look.
extension [UInt8] {
    /// A copy of some of the bytes.
    public func copy(_ range: Range<Int>) -> [UInt8] {
        // Safe because the array copies them.
        unsafe withBytes(in: range) { unsafe [UInt8]($0) }
    }

    /// That of a run as a `BytesKey`.
    public func quickHash(_ range: Range<Int>) -> QuickHash {
        // Safe because the pointer is used within the call only.
        unsafe withBytes(in: range) { unsafe QuickHash($0) }
    }

    /// The eight bytes from an offset on, little-endian.
    public subscript(word offset: Int) -> UInt64 {
        @inline(__always) get {
            // Safe because the run has eight bytes, and any pattern is a number.
            unsafe withBytes(in: offset..<offset + 8) {
                UInt64(littleEndian: unsafe $0.loadUnaligned(as: UInt64.self))
            }
        }
        @inline(__always) set {
            precondition(offset >= 0 && offset + 8 <= count, "a word is in its array")
            // Safe because the offset was checked.
            unsafe withUnsafeMutableBytes {
                unsafe $0.storeBytes(
                    of: newValue.littleEndian, toByteOffset: offset, as: UInt64.self)
            }
        }
    }

    /// Below 0 if the bytes of the range come before `key` in byte order, and 0 if they are it.
    public func order(_ range: Range<Int>, to key: [UInt8]) -> Int {
        // Safe because the pointers are used within the call only.
        unsafe withBytes(in: range) { own in
            unsafe key.withUnsafeBytes { unsafe BytesKey.order(own, $0) }
        }
    }

    /// The same for a run of other bytes.
    public func order(_ range: Range<Int>, to other: [UInt8], _ otherRange: Range<Int>) -> Int {
        // Safe because the pointers are used within the call only.
        unsafe withBytes(in: range) { own in
            unsafe other.withBytes(in: otherRange) { unsafe BytesKey.order(own, $0) }
        }
    }

    /// - Precondition: the range is within the array.
    @inline(__always)
    public func withBytes<Result>(
        in range: Range<Int>, _ body: (UnsafeRawBufferPointer) -> Result
    ) -> Result {
        precondition(range.lowerBound >= 0 && range.upperBound <= count, "a run is in its array")
        // Safe because the range was checked.
        return unsafe withUnsafeBytes { unsafe body(UnsafeRawBufferPointer(rebasing: $0[range])) }
    }
}
