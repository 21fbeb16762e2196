import Codec
import StateTree

/// The tree nodes and history rows that become unneeded behind one version.
///
/// Encoding: the keys of the nodes, then those of the rows, each a list of byte vectors. Every key
/// that the version changed is named, also where the row of a later version holds that change: a
/// rollback goes by the list, and puts the row there.
struct StaleList {
    let nodes: [[UInt8]]
    let history: [[UInt8]]

    /// A row that this program wrote. One that does not decode ends the process.
    init(_ bytes: [UInt8], path database: Database) {
        var reader = ByteReader(bytes.span.bytes)
        do {
            nodes = try Self.keys(from: &reader)
            history = try Self.keys(from: &reader)
            try reader.finish()
        } catch {
            database.failure.fail("read", database.path, "a StaleList does not decode: \(error)")
        }
    }

    private static func keys(from reader: inout ByteReader) throws(DecodeError) -> [[UInt8]] {
        var keys: [[UInt8]] = []
        for _ in 0..<(try reader.readLength(limit: Int(UInt32.max))) {
            keys.append(try reader.readByteVector(limit: 1024))
        }
        return keys
    }

    /// Of a version's list, without an array for each row.
    static func encoding(of changes: StateChanges) -> [UInt8] {
        let rows = changes.writeList.rows
        var writer = ByteWriter(capacity: 16 * changes.stale.count + 56 * rows.count)
        writer.writeLength(changes.stale.count)
        for node in changes.stale {
            writer.writeLength(node.byteCount)
            node.encode(into: &writer)
        }
        writer.writeLength(rows.count)
        for place in rows.places {
            writer.writeLength(HistoryKey.byteCount(keyCount: place.key.count))
            HistoryKey.write(version: changes.version, keyCount: place.key.count, into: &writer) {
                $0.writeBytes(rows.bytes, in: place.key)
            }
        }
        return writer.take()
    }
}
