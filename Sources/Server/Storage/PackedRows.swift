import Codec

// Several rows as one value: each key and value after its length (ULEB128).
extension RowList {
    /// Refers to the bytes without copying them. Nil if they are malformed.
    init?(packed bytes: [UInt8]) {
        var offset = 0
        func field() -> Range<Int>? {
            var (count, shift) = (0, 0)
            repeat {
                guard offset < bytes.count, shift < 32 else { return nil }
                count |= Int(bytes[offset] & 0x7F) << shift
                (offset, shift) = (offset + 1, shift + 7)
            } while bytes[offset - 1] >= 0x80
            offset += count
            return offset <= bytes.count ? offset - count..<offset : nil
        }
        var places: [Place] = []
        places.reserveCapacity(16)
        while offset < bytes.count {
            guard let key = field(), let value = field() else { return nil }
            places.append(Place(key: key, value: value))
        }
        self.init(bytes: bytes, places: places)
    }
}

extension ByteWriter {
    mutating func pack(_ key: [UInt8], _ value: [UInt8]) {
        writeByteVector(key)
        writeByteVector(value)
    }
}
