import Codec
import Cryptography

/// The hashes of a key and its value. In a list of changes, a zero value hash removes the key.
public struct TreeLeaf: Hashable, Sendable, CanonicalCodable {
    public static let byteCount = 64

    public let key: Digest
    public let value: Digest

    public init(key: Digest, value: Digest?) {
        self.key = key
        self.value = value ?? .zero
    }

    public init(hashing key: [UInt8], _ value: [UInt8]?) {
        self.init(key: StateTree.keyHash(key), value: value.map(StateTree.valueHash))
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (key, value) = (try Digest(from: &reader), try Digest(from: &reader))
    }

    public func encode(into writer: inout ByteWriter) {
        key.encode(into: &writer)
        value.encode(into: &writer)
    }

    public var isRemoval: Bool { value == .zero }

    var hash: Digest { Digest(.treeLeaf, key, value) }
}

// Apart from sorting, these require leaves that are sorted by key, each key once.
extension [TreeLeaf] {
    public func sortedByKey() -> [TreeLeaf] { keyOrder().map { self[$0] } }

    func keyOrder() -> [Int] {
        // The first words order nearly all keys, so the second sort only compares neighbours.
        map(\.key.leadingWord).sortedIndices().sorted { self[$0].key < self[$1].key }
    }

    public func range(under prefix: KeyPrefix) -> Range<Int> {
        let start = Codec.firstIndex(of: count) { self[$0].key.leadingWord >= prefix.start }
        var end = start
        while end < count, prefix.contains(self[end].key) { end += 1 }
        return start..<end
    }

    /// Divides leaves that share their first `depth` bits by the next bit.
    func halves(of range: Range<Int>, depth: Int) -> (left: Range<Int>, right: Range<Int>) {
        let start = range.lowerBound
        let left = Codec.firstIndex(of: range.count) { self[start + $0].key.bit(at: depth) }
        return (start..<start + left, start + left..<range.upperBound)
    }

    /// The same by the next two bits.
    func quarters(of range: Range<Int>, depth: Int) -> InlineArray<4, Range<Int>> {
        let (left, right) = halves(of: range, depth: depth)
        let (low, high) = (halves(of: left, depth: depth + 1), halves(of: right, depth: depth + 1))
        return [low.left, low.right, high.left, high.right]
    }

    /// Applies the changes under a prefix in place, which suits short lists.
    public mutating func apply(_ changes: [TreeLeaf], under prefix: KeyPrefix) {
        for index in changes.range(under: prefix) { apply(changes[index]) }
    }

    /// - Returns: whether the change had an effect.
    @discardableResult
    mutating func apply(_ change: TreeLeaf) -> Bool {
        let index = Codec.firstIndex(of: count) { !(self[$0].key < change.key) }
        guard index < count, self[index].key == change.key else {
            if !change.isRemoval { insert(change, at: index) }
            return !change.isRemoval
        }
        guard self[index] != change else { return false }
        if change.isRemoval { remove(at: index) } else { self[index] = change }
        return true
    }

    /// Merges in later changes, in linear time. Removals stay in the result.
    public func merging(_ changes: ArraySlice<TreeLeaf>) -> [TreeLeaf] {
        var (merged, next) = ([TreeLeaf](), 0)
        merged.reserveCapacity(count + changes.count)
        for change in changes {
            let start = next
            while next < count, self[next].key < change.key { next += 1 }
            if start < next { merged += self[start..<next] }
            merged.append(change)
            if next < count, self[next].key == change.key { next += 1 }
        }
        merged += self[next...]
        return merged
    }
}
