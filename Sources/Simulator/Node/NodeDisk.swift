import Chain
import Codec
import Cryptography
import Host
import StateTree

/// The disk of a simulated node, which its machines share: the files and the database that the real
/// node has, over memory that loses what was not synced.
final class NodeDisk: Files, Tables {
    var memory: VirtualDisk
    var tree = NodeTree()
    /// How many heights below the newest stay; nil: all.
    private let retainedHeights: UInt64?
    /// Whether somebody reads what only an API does.
    private let isServed: Bool
    /// Whether what is read of blocks is damaged now, which is as good as not there.
    var isBlind = false

    init(
        _ memory: VirtualDisk = VirtualDisk(), retainedHeights: UInt64? = nil,
        isServed: Bool = false
    ) {
        self.memory = memory
        self.isServed = isServed
        self.retainedHeights = retainedHeights
    }

    // MARK: Files

    struct File: GrowingFile {
        let disk: NodeDisk
        let path: String

        func append(_ bytes: [UInt8]) { disk.memory.append(bytes, to: path) }
        func sync() { disk.memory.sync(path) }
    }

    func names(in folder: String) -> [String] {
        let names = memory.fileNames.filter { $0.hasPrefix(folder + "/") }
            .map { String($0.dropFirst(folder.count + 1).prefix { $0 != "/" }) }
        return Set(names).sorted()
    }

    func read(_ path: String) -> [UInt8]? { memory.read(path) }

    func open(_ path: String, keeping count: Int) -> File {
        if memory.read(path) == nil { memory.replace(path, by: []) }
        memory.truncate(path, to: count)
        return File(disk: self, path: path)
    }

    func replace(_ path: String, by bytes: [UInt8]) -> File {
        memory.replace(path, by: bytes)
        return File(disk: self, path: path)
    }

    func store(_ bytes: [UInt8], at path: String) { memory.replace(path, by: bytes) }

    func remove(_ path: String) { memory.remove(path) }

    // A name has its folders in it.
    func makeFolder(_ path: String) {}
    func removeFolder(_ path: String) {}

    func fail(_ operation: String, _ path: String, _ error: StorageError) -> Never {
        preconditionFailure("memory does not fail: \(operation) \(path): \(error)")
    }

    /// Deletes everything in a folder, as an accident does.
    func removeAll(in folder: String) {
        for name in memory.fileNames where name.hasPrefix(folder + "/") { memory.remove(name) }
    }

    // MARK: Rows

    func value(_ column: Column, _ key: [UInt8]) -> [UInt8]? {
        isBlind && column == .blocks ? nil : memory.row(key, in: column.rawValue)
    }

    func rows(
        _ column: Column, from lower: [UInt8], to upper: [UInt8], limit: Int
    ) -> [Row] {
        let table = memory.table(column.rawValue)
        if limit == 1 { return table.first(from: lower, to: upper).map { [$0] } ?? [] }
        return Array(table.rows(from: lower, to: upper).prefix(limit))
    }

    func lastRow(_ column: Column, from lower: [UInt8], to upper: [UInt8]) -> Row? {
        memory.table(column.rawValue).last(from: lower, to: upper)
    }

    func write(_ writes: [RowWrite]) {
        memory.write(writes.flatMap { rows(of: $0) }, sync: false)
    }

    private func rows(of write: RowWrite) -> [VirtualDisk.RowWrite] {
        func row(_ column: Column, _ key: [UInt8], _ value: [UInt8]?) -> VirtualDisk.RowWrite {
            VirtualDisk.RowWrite(column: column.rawValue, key: key, value: value)
        }
        switch write {
        case .put(let column, let key, let value): return [row(column, key, value)]
        case .putAll(let column, let list): return list.rows.map { row(column, $0.key, $0.value) }
        case .delete(let column, let key): return [row(column, key, nil)]
        case .deleteAll(let column, let lower, let upper):
            return rows(column, from: lower, to: upper, limit: .max).map {
                row(column, $0.key, nil)
            }
        }
    }

    func sync() { memory.syncRows() }

    // MARK: State

    private struct Status: CanonicalCodable {
        let height: Height
        let root: Digest

        init(_ changes: StateChanges) {
            height = Height(changes.version)
            root = changes.root
        }

        init(from reader: inout ByteReader) throws(DecodeError) {
            height = try Height(from: &reader)
            root = try Digest(from: &reader)
        }

        func encode(into writer: inout ByteWriter) {
            writer.write(height, root)
        }
    }

    func state() -> DiskState? {
        guard let bytes = value(.meta, MetaKey.state.bytes),
            let status = try? Status(decoding: bytes)
        else { return nil }
        let (root, height) = (status.root, status.height)
        let values = memory.table(Column.values.rawValue)
        func state(_ tree: StateTree) -> DiskState {
            DiskState(root: root, height: height, values: values, tree: tree)
        }
        // Loading reads only the values.
        return state(tree.loaded ?? tree.load(state(StateTree([]))))
    }

    /// The height of the state that a crash would leave.
    var durableHeight: Height {
        let bytes = memory.syncedRow(MetaKey.state.bytes, in: Column.meta.rawValue)
        return bytes.flatMap { try? Status(decoding: $0) }?.height ?? .genesis
    }

    func commit(_ versions: [StateChanges], with writes: [RowWrite]) {
        // Reading the state also loads its tree.
        let isFirst = state() == nil
        var batch = writes.filter { !isUnread($0) }
        for changes in versions {
            batch += changes.writes.map { write in
                write.value.map { .put(.values, write.key, $0) } ?? .delete(.values, write.key)
            }
            batch.append(.put(.meta, MetaKey.state.bytes, Status(changes).encoded()))
            batch += outdated(at: changes.version, beside: writes)
        }
        write(batch)
        tree.commit(versions, isFirst: isFirst)
    }

    func stage(_ chunk: StateChunk) -> HashTrie {
        write(chunk.entries.map { .put(.values, $0.key, $0.value) })
        return tree.stage(chunk)
    }

    /// What only the API of a node reads: where and how many transactions are, their receipts, and
    /// what is listed by account.
    private func isUnread(_ write: RowWrite) -> Bool {
        if case .putAll(.index, _) = write { return !isServed }
        guard !isServed, case .put(let column, let key, _) = write else { return false }
        return column == .receipts || column == .index && "pndy".utf8.contains(key.first ?? 0)
    }

    /// The rows of the height that leaves the retention.
    private func outdated(at newest: UInt64, beside writes: [RowWrite]) -> [RowWrite] {
        guard let retainedHeights, newest > retainedHeights else { return [] }
        let height = bigEndian(newest - retainedHeights)
        let final = [UInt8(ascii: "c")] + height
        var hash = value(.index, final)
        for case .put(.index, final, let new) in writes { hash = new }
        guard let hash else { return [] }
        return [
            .delete(.blocks, [UInt8(ascii: "h")] + hash),
            .delete(.blocks, [UInt8(ascii: "b")] + hash),
            .delete(.index, final),
            .delete(.certificates, [UInt8(ascii: "f")] + height),
        ]
    }
}
