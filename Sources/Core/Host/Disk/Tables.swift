import Chain
import Codec
import StateTree

/// The database of a node: rows in columns, and the committed state.
///
/// A write is whole or not there at all. What was written is durable after the next `sync`; a crash
/// may lose the last writes, and never an earlier one before a later one. RocksDB is such a
/// database, and a simulated node has another.
public protocol Tables {
    associatedtype State: CommittedState

    func value(_ column: Column, _ key: [UInt8]) -> [UInt8]?
    /// The first rows with lower <= key < upper, at most `limit`.
    func rows(_ column: Column, from lower: [UInt8], to upper: [UInt8], limit: Int) -> [Row]
    /// The last row with lower <= key < upper.
    func lastRow(_ column: Column, from lower: [UInt8], to upper: [UInt8]) -> Row?

    func write(_ writes: [RowWrite])
    /// Goes on through the states of the next heights, in one write with these rows.
    func commit(_ versions: [StateChanges], with writes: [RowWrite])
    /// Stores part of a first state, which `commit` completes.
    ///
    /// - Returns: the hashes of all parts so far.
    func stage(_ chunk: StateChunk) -> HashTrie
    func sync()

    /// The newest state; nil before the genesis is committed.
    func state() -> State?
}

extension Tables {
    /// Makes the state of the next height the newest, in one write with these rows.
    public func commit(_ changes: StateChanges, with writes: [RowWrite]) {
        commit([changes], with: writes)
    }

    /// Nil for a row that is absent or does not decode.
    func decoded<Value: CanonicalCodable>(_ column: Column, _ key: [UInt8]) -> Value? {
        value(column, key).flatMap { try? Value(decoding: $0) }
    }

    /// The first rows whose keys start with `prefix` and come after `last`.
    func rows(_ column: Column, prefix: [UInt8], after last: [UInt8]? = nil, limit: Int) -> [Row] {
        var end = prefix
        while end.last == .max { end.removeLast() }
        end[end.count - 1] += 1
        return rows(column, from: last.map { $0 + [0] } ?? prefix, to: end, limit: limit)
    }

    /// Visits all rows with a prefix, a few at a time.
    func forEachPage(_ column: Column, prefix: [UInt8], _ body: ([Row]) -> Void) {
        var page = rows(column, prefix: prefix, limit: 64)
        while let last = page.last {
            body(page)
            page = rows(column, prefix: prefix, after: last.key, limit: 64)
        }
    }

    func copyIndex(
        prefix: [UInt8], to other: some Tables, where isKept: (Row) -> Bool = { _ in true }
    ) {
        forEachPage(.index, prefix: prefix) {
            other.write($0.filter(isKept).map { .put(.index, $0.key, $0.value) })
        }
    }
}

/// The state after the block of one height, while later ones are committed.
public protocol CommittedState: StateReader, Sendable {
    var height: Height { get }
}

public struct Row: Hashable, Sendable {
    public let key: [UInt8]
    public let value: [UInt8]

    public init(key: [UInt8], value: [UInt8]) {
        self.key = key
        self.value = value
    }
}

extension RowList {
    public var rows: [Row] { (0..<count).map { Row(key: key(at: $0), value: value(at: $0)) } }
}

public enum RowWrite: Hashable, Sendable {
    case put(Column, [UInt8], [UInt8])
    /// Many rows, which are written soonest in the order of their keys.
    case putAll(Column, RowList)
    case delete(Column, [UInt8])
    /// The rows with lower <= key < upper; not in `values` or `index`. Avoid ranges that overlap
    /// earlier ones: RocksDB 9 can then write a manifest that version 7 refuses.
    case deleteAll(Column, from: [UInt8], to: [UInt8])
}
