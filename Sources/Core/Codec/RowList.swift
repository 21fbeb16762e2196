/// Many rows in one piece of memory. As arrays of their own they would lie all over the heap, and
/// whoever writes them to the disk would fetch and free each of them by itself.
public struct RowList: Hashable, Sendable {
    public struct Place: Hashable, Sendable {
        public let key: Range<Int>
        public let value: Range<Int>

        public init(key: Range<Int>, value: Range<Int>) {
            self.key = key
            self.value = value
        }
    }

    public private(set) var bytes: [UInt8] = []
    /// Where in the bytes each row is.
    public private(set) var places: [Place] = []

    public init() {}

    /// With room for so many rows, and so many bytes of them all.
    public init(rowCapacity: Int, byteCapacity: Int) {
        bytes.reserveCapacity(byteCapacity)
        places.reserveCapacity(rowCapacity)
    }

    /// Of bytes that are together already; not all of them need belong to a row.
    public init(bytes: [UInt8], places: [Place]) {
        precondition(
            places.allSatisfy { place in
                min(place.key.lowerBound, place.value.lowerBound) >= 0
                    && max(place.key.upperBound, place.value.upperBound) <= bytes.count
            }, "every row is within the bytes")
        self.bytes = bytes
        self.places = places
    }

    public var count: Int { places.count }

    public func key(at row: Int) -> [UInt8] { bytes.copy(places[row].key) }

    public func value(at row: Int) -> [UInt8] { bytes.copy(places[row].value) }

    /// Below 0 if the row's key comes before `key` in byte order, and 0 if it is that one.
    public func order(ofKeyAt row: Int, to key: [UInt8]) -> Int {
        bytes.order(places[row].key, to: key)
    }

    public mutating func append(_ key: [UInt8], _ value: [UInt8]) {
        let (start, middle) = (bytes.count, bytes.count + key.count)
        bytes += key
        bytes += value
        places.append(Place(key: start..<middle, value: middle..<bytes.count))
    }

    public mutating func append(key: (inout ByteWriter) -> Void, value: (inout ByteWriter) -> Void)
    {
        var writer = ByteWriter(taking: &bytes)
        let start = writer.count
        key(&writer)
        let middle = writer.count
        value(&writer)
        bytes = writer.take()
        places.append(Place(key: start..<middle, value: middle..<bytes.count))
    }

    /// Keeps bytes behind the last row.
    public mutating func append(inNoRow more: [UInt8]) { bytes += more }

    /// - Parameter value: where it is in `source`. The other bytes are kept around it, in no row.
    public mutating func append(
        key: (inout ByteWriter) -> Void, value: Range<Int>, in source: [UInt8]
    ) {
        precondition(value.clamped(to: source.indices) == value, "the value is in its source")
        var writer = ByteWriter(taking: &bytes)
        let start = writer.count
        key(&writer)
        bytes = writer.take()
        let middle = bytes.count
        bytes += source
        places.append(
            Place(key: start..<middle, value: middle + value.lowerBound..<middle + value.upperBound)
        )
    }

    /// Makes room for so many bytes in all.
    public mutating func reserve(byteCount: Int) { bytes.reserveCapacity(byteCount) }

    /// Keeps these rows, in this order; no byte moves.
    public mutating func arrange(_ rows: [Int]) {
        places = rows.map { places[$0] }
    }
}
