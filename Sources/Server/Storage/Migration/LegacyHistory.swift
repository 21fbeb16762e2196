import Codec
import Host
import StateTree

/// Reads the history of data formats 1 to 4.
///
/// `stale` has a row per version: a list of tree node keys, then a list of `history` keys, one for
/// each changed state key. A `history` key is the state key's length (u16), the key and a version.
/// Its value is 0 for absence, or 1 and the old value. A row for several versions lies under the
/// newest: 2, then for each, newest first, its distance from that version and the optional value.
struct LegacyHistory {
    let database: Database

    /// The writes that undo a version, sorted by key. Nil if a row is missing or malformed.
    func undo(_ version: UInt64) -> [StateWrite]? {
        guard let list = database.get(.stale, bigEndian(version), cache: .pass),
            let rowKeys = try? Self.rowKeys(in: list)
        else { return nil }
        var writes: [StateWrite] = []
        for rowKey in rowKeys {
            let key = Array(rowKey.dropFirst(2).dropLast(8))
            var rows = database.rows(
                .history, from: rowKey, to: rowKey.dropLast(8) + bigEndian(.max))
            guard writes.last.map({ BytesKey.precedes($0.key, key) }) ?? true,
                let row = rows.next(), row.key.count == rowKey.count
            else { return nil }
            do {
                let distance = bigEndian(row.key.suffix(8)) - bigEndian(rowKey.suffix(8))
                writes.append(StateWrite(key: key, value: try Self.value(in: row.value, distance)))
            } catch {
                return nil
            }
        }
        return writes
    }

    static func rowKeys(in list: [UInt8]) throws(DecodeError) -> [[UInt8]] {
        var reader = ByteReader(list.span.bytes)
        for _ in 0..<(try reader.readLength(limit: list.count)) {
            _ = try reader.readByteVector(limit: list.count)
        }
        var keys: [[UInt8]] = []
        for _ in 0..<(try reader.readLength(limit: list.count)) {
            let key = try reader.readByteVector(limit: 10 + StateLimits.keyBytesMax)
            guard key.count >= 10 else { throw .invalidValue(type: "LegacyHistory") }
            keys.append(key)
        }
        return keys
    }

    /// What the change at `distance` below the row's version replaced.
    static func value(in row: [UInt8], _ distance: UInt64) throws(DecodeError) -> [UInt8]? {
        var reader = ByteReader(row.span.bytes)
        let (tag, limit) = (try reader.readUInt8(), StateLimits.valueBytesMax)
        guard tag == 2 else {
            return tag == 1 ? try reader.readBytes(count: min(reader.remaining, limit)) : nil
        }
        while true {
            let found = UInt64(try reader.readULEB128())
            let old = try reader.readBool() ? try reader.readByteVector(limit: limit) : nil
            if found == distance { return old }
        }
    }
}
