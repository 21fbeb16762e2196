import Codec
import Cryptography

/// A key of the state with its value.
public struct StateEntry: Hashable, Sendable {
    /// Module (u16, little-endian), then the module's own key.
    public let key: [UInt8]
    public let value: [UInt8]

    public init(key: [UInt8], value: [UInt8]) {
        self.key = key
        self.value = value
    }
}

/// A value to store at a key, or nil to remove what is there.
public struct StateWrite: Hashable, Sendable {
    public let key: [UInt8]
    public let value: [UInt8]?

    public init(key: [UInt8], value: [UInt8]?) {
        self.key = key
        self.value = value
    }
}

/// The state at one version: what a block is executed over.
///
/// A reader does not change under its user. A failed disk is no error here, because it ends the
/// process.
public protocol StateReader {
    var root: Digest { get }

    /// The default builds it from all entries, so readers that execute blocks supply their own.
    var tree: StateTree { get }

    /// A tree that may be efficient only for the proof of one key.
    func tree(proving keyHash: Digest) -> StateTree

    func value(for key: [UInt8]) -> [UInt8]?

    /// The first entry with lower <= key < upper in byte order.
    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry?

    /// The first `limit` such entries. A database reads them with one seek.
    func entries(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry]

    /// Every entry once, a page at a time, in whichever order is fastest.
    func pages() -> AnyIterator<[StateEntry]>
}

extension StateReader {
    public var tree: StateTree { StateTree(allLeaves()) }

    public func tree(proving keyHash: Digest) -> StateTree { tree }

    /// Derived from the values alone, unsorted.
    public func allLeaves() -> [TreeLeaf] {
        pages().flatMap { $0.map { TreeLeaf(hashing: $0.key, $0.value) } }
    }

    public func pages() -> AnyIterator<[StateEntry]> {
        var lower: [UInt8] = []
        return AnyIterator {
            let page = entries(from: lower, to: StateLimits.keysEnd, limit: StateLimits.pageEntries)
            guard let last = page.last else { return nil }
            lower = successor(of: last.key)
            return page
        }
    }

    public func entries(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry] {
        var (entries, lower) = ([StateEntry](), lower)
        while entries.count < limit, let entry = firstEntry(from: lower, to: upper) {
            entries.append(entry)
            lower = successor(of: entry.key)
        }
        return entries
    }
}

/// Sizes that the state accepts.
public enum StateLimits {
    /// Bytes of a key, the module included (u16 and at most 256 bytes).
    public static let keyBytesMax = 2 + 256
    public static let valueBytesMax = 64 * 1024
    /// Above every key.
    public static let keysEnd = [UInt8](repeating: .max, count: keyBytesMax + 1)
    public static let pageEntries = 2_048
}

/// Whether `a` comes before `b` in byte order, a prefix first.
func precedes(_ a: [UInt8], _ b: [UInt8]) -> Bool {
    BytesKey.precedes(a, b)
}

/// The least key above `key`.
func successor(of key: [UInt8]) -> [UInt8] {
    key + [0]
}
