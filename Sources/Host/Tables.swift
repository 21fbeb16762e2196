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
    func sync()

    /// The newest state; nil before the genesis is committed.
    func state() -> State?
}

extension Tables {
    /// Makes the state of the next height the newest, in one write with these rows.
    public func commit(_ changes: StateChanges, with writes: [RowWrite]) {
        commit([changes], with: writes)
    }
}

/// The state after the block of one height, while later ones are committed.
public protocol CommittedState: StateReader, Sendable {
    var height: Height { get }

    /// The entries with lower <= key < upper, at most `limit`.
    func entries(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry]
}

extension CommittedState {
    public func entries(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry] {
        var entries: [StateEntry] = []
        while entries.count < limit,
            let entry = firstEntry(from: entries.last.map { $0.key + [0] } ?? lower, to: upper)
        {
            entries.append(entry)
        }
        return entries
    }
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
    /// The rows with lower <= key < upper; not in `flat`, `history` or `index`.
    case deleteAll(Column, from: [UInt8], to: [UInt8])
}
