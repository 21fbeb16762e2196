import Codec

/// The writes of one version, sorted by key, in a few pieces of memory. They wait for the disk long
/// enough to leave the processor's caches, where an array for each would cost a fetch for each.
public struct WriteList: Sendable {
    /// Where a write is within some bytes.
    struct Write {
        let key: Range<Int>
        /// Nil for a removal.
        let value: Range<Int>?
        let hash: QuickHash
    }

    /// A removal has an empty value here.
    public let rows: RowList
    private let removals: [Bool]
    private var index: HashIndex
    /// Which kinds of keys it has (`kindBit`).
    private(set) var kinds: UInt128 = 0

    /// - Precondition: the writes are sorted by key, each key once.
    init(_ writes: [Write], in bytes: [UInt8]) {
        let places = writes.map { RowList.Place(key: $0.key, value: $0.value ?? 0..<0) }
        let all = RowList(bytes: bytes, places: places)
        // A block may have overwritten or undone megabytes, and a hundred blocks wait for the disk.
        let usedCount = places.reduce(0) { $0 + $1.key.count + $1.value.count }
        rows = 2 * usedCount >= bytes.count ? all : Self.packed(all)
        removals = writes.map { $0.value == nil }
        index = HashIndex(capacity: writes.count)
        for write in writes {
            index.append(write.hash)
            kinds |= Self.kindBit(in: bytes, write.key)
        }
    }

    /// - Precondition: the writes are sorted by key, each key once.
    init(_ writes: [StateWrite]) {
        var rows = RowList()
        for (place, write) in writes.enumerated() {
            precondition(
                place == 0 || precedes(writes[place - 1].key, write.key),
                "writes are sorted by key, each key once")
            rows.append(write.key, write.value ?? [])
        }
        let placed = zip(writes, rows.places).map { write, place in
            Write(
                key: place.key, value: write.value == nil ? nil : place.value,
                hash: BytesKey(write.key).quickHash)
        }
        self.init(placed, in: rows.bytes)
    }

    private static func packed(_ rows: RowList) -> RowList {
        var packed = RowList()
        for row in 0..<rows.count { packed.append(rows.key(at: row), rows.value(at: row)) }
        return packed
    }

    /// Those of the writes that `isKept` says so of.
    func filtered(_ isKept: [Bool]) -> WriteList {
        guard isKept.contains(false) else { return self }
        return WriteList(isKept.indices.filter { isKept[$0] }.map { write(at: $0) }, in: rows.bytes)
    }

    func write(at place: Int) -> Write {
        Write(
            key: rows.places[place].key, value: removals[place] ? nil : rows.places[place].value,
            hash: index.hashes[place])
    }

    /// - Complexity: O(`count`).
    public var all: [StateWrite] { (0..<count).map { self[$0] } }

    public var count: Int { rows.count }

    public subscript(place: Int) -> StateWrite {
        StateWrite(key: rows.key(at: place), value: value(at: place))
    }

    /// Nil for a removal.
    public func value(at place: Int) -> [UInt8]? { removals[place] ? nil : rows.value(at: place) }

    /// That of the key as a `BytesKey`.
    public func quickHash(at place: Int) -> QuickHash { index.hashes[place] }

    /// Where the write at `key` is, if there is one.
    func place(of key: BytesKey) -> Int? {
        index.number(of: key.quickHash) { rows.order(ofKeyAt: $0, to: key.bytes) == 0 }
    }

    /// The writes with lower <= key < upper.
    public func places(from lower: [UInt8], to upper: [UInt8]) -> Range<Int> {
        let start = firstIndex(of: count) { rows.order(ofKeyAt: $0, to: lower) >= 0 }
        return start..<firstIndex(of: count) { rows.order(ofKeyAt: $0, to: upper) >= 0 }
    }

    /// The first write with lower <= key < upper.
    func first(from lower: [UInt8], to upper: [UInt8]) -> StateWrite? {
        let place = firstIndex(of: count) { rows.order(ofKeyAt: $0, to: lower) >= 0 }
        guard place < count, rows.order(ofKeyAt: place, to: upper) < 0 else { return nil }
        return self[place]
    }

    /// Keys that begin with the same three bytes have the same bit. Most reads that find nothing in
    /// a block's changes are of a kind of record that the block has not written at all.
    static func kindBit(of key: [UInt8]) -> UInt128 { kindBit(in: key, key.indices) }

    private static func kindBit(in bytes: [UInt8], _ key: Range<Int>) -> UInt128 {
        guard key.count >= 3 else { return 1 }
        let first = key.lowerBound
        return 1 << ((19 * Int(bytes[first]) + Int(bytes[first + 1]) + Int(bytes[first + 2])) & 127)
    }

    /// The bits of all keys that can have lower <= key < upper.
    static func kindBits(from lower: [UInt8], to upper: [UInt8]) -> UInt128 {
        guard lower.count >= 3, upper.count >= 3, lower[0] == upper[0], lower[1] == upper[1],
            lower[2] == upper[2] || upper.count == 3 && Int(upper[2]) == Int(lower[2]) + 1
        else { return .max }
        return kindBit(of: lower)
    }
}

extension WriteList: Equatable {
    /// The same keys with the same values, wherever their bytes lie.
    public static func == (a: WriteList, b: WriteList) -> Bool {
        a.removals == b.removals
            && zip(a.rows.places, b.rows.places).allSatisfy { left, right in
                a.rows.bytes.order(left.key, to: b.rows.bytes, right.key) == 0
                    && a.rows.bytes.order(left.value, to: b.rows.bytes, right.value) == 0
            }
    }
}
