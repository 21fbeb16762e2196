import Codec

/// Several rows as one value: each key and value after its length (ULEB128).
struct PackedRows {
    private let bytes: [UInt8]
    private var rest: Range<Int>

    init(_ bytes: [UInt8], in range: Range<Int>) { (self.bytes, rest) = (bytes, range) }

    var isAtEnd: Bool { rest.isEmpty }

    /// Nil at the end, or if the bytes are malformed.
    mutating func next() -> RowList.Place? {
        guard let key = field(), let value = field() else { return nil }
        return RowList.Place(key: key, value: value)
    }

    private mutating func field() -> Range<Int>? {
        var (offset, count, shift) = (rest.lowerBound, 0, 0)
        repeat {
            guard offset < rest.upperBound, shift < 32 else { return nil }
            count |= Int(bytes[offset] & 0x7F) << shift
            (offset, shift) = (offset + 1, shift + 7)
        } while bytes[offset - 1] >= 0x80
        guard offset + count <= rest.upperBound else { return nil }
        rest = offset + count..<rest.upperBound
        return offset..<offset + count
    }
}

extension RowList {
    /// Refers to the bytes without copying them. Nil if they are malformed.
    init?(packed bytes: [UInt8]) {
        var (rows, places) = (PackedRows(bytes, in: bytes.indices), [Place]())
        places.reserveCapacity(16)
        while !rows.isAtEnd {
            guard let place = rows.next() else { return nil }
            places.append(place)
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
