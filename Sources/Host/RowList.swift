/// Many rows in one piece of memory. As arrays of their own they would lie all over the heap, and
/// the keeper would fetch and free each of them by itself.
public struct RowList: Hashable, Sendable {
    public struct Place: Hashable, Sendable {
        public let key: Range<Int>
        public let value: Range<Int>
    }

    public private(set) var bytes: [UInt8] = []
    /// Where in the bytes each row is.
    public private(set) var places: [Place] = []

    public init() {}

    public var rows: [Row] {
        places.map { Row(key: Array(bytes[$0.key]), value: Array(bytes[$0.value])) }
    }

    public mutating func append(_ key: [UInt8], _ value: [UInt8]) {
        let (start, middle) = (bytes.count, bytes.count + key.count)
        bytes += key
        bytes += value
        places.append(Place(key: start..<middle, value: middle..<bytes.count))
    }
}
