import Codec
import Host
import StateTree

/// Keys of the `accounts` column. A state key starts with its kind and then an address; the column
/// swaps the two, so that one seek finds everything that a transaction reads about its sender.
enum AccountRecordKey {
    static let kindBytes = KnownGaps.kindBytes
    static let addressBytes = 32
    static let prefixBytes = kindBytes + addressBytes

    static let balance: [UInt8] = [2, 0, 0]
    /// Account, balance, stake summary, position history, representative history and received
    /// slots. The list is part of the data format. A scan of one kind across accounts steps over
    /// all the others, so block execution must never need one.
    static let kinds = [[1, 0, 0], balance, [4, 0, 36], [4, 0, 38], [5, 0, 17], [5, 0, 20]]
    private static let kindWords = kinds.map(BytesKey.firstWord)

    static func covers(_ key: [UInt8]) -> Bool {
        key.count >= prefixBytes && kindWords.contains(BytesKey.firstWord(of: key) & .max << 40)
    }

    /// Whether a range lies within one kind of record of one account.
    static func covers(from lower: [UInt8], to upper: [UInt8]) -> Bool {
        covers(lower) && order(upper, toEndOfPrefix: lower) <= 0
    }

    /// `BytesKey.order(bound, end(ofPrefix: key))`, without building that key.
    static func order(_ bound: [UInt8], toEndOfPrefix key: [UInt8]) -> Int {
        guard let last = (0..<prefixBytes).last(where: { key[$0] < .max }) else {
            return BytesKey.order(bound, StateLimits.keysEnd)
        }
        let head = bound.order(0..<min(last, bound.count), to: key, 0..<last)
        guard head == 0 else { return head }
        guard bound.count > last else { return -1 }
        let difference = Int(bound[last]) - Int(key[last] + 1)
        return difference != 0 ? difference : bound.count - (last + 1)
    }

    /// The first key after all that share this key's kind and address.
    static func end(ofPrefix key: [UInt8]) -> [UInt8] {
        var end = key.copy(0..<prefixBytes)
        while end.last == .max { end.removeLast() }
        guard !end.isEmpty else { return StateLimits.keysEnd }
        end[end.count - 1] += 1
        return end
    }

    static func address(of key: [UInt8]) -> [UInt8] { key.copy(kindBytes..<prefixBytes) }

    static func rowKey(_ key: [UInt8]) -> [UInt8] { swapping(key, at: kindBytes) }

    static func stateKey(_ row: [UInt8]) -> [UInt8] { swapping(row, at: addressBytes) }

    /// Writes `stateKey(row)`.
    static func writeStateKey(of row: UnsafeRawBufferPointer, to writer: inout ByteWriter) {
        precondition(row.count >= prefixBytes, "a row has an address and a kind")
        // Safe because the ranges lie within the row, and the writer copies them.
        unsafe writer.writeBytes(UnsafeRawBufferPointer(rebasing: row[addressBytes..<prefixBytes]))
        unsafe writer.writeBytes(UnsafeRawBufferPointer(rebasing: row[..<addressBytes]))
        unsafe writer.writeBytes(UnsafeRawBufferPointer(rebasing: row[prefixBytes...]))
    }

    private static func swapping(_ key: [UInt8], at middle: Int) -> [UInt8] {
        var writer = ByteWriter()
        writer.writeBytes(key, in: middle..<prefixBytes)
        writer.writeBytes(key, in: 0..<middle)
        writer.writeBytes(key, in: prefixBytes..<key.count)
        return writer.bytes
    }
}

extension WriteBatch {
    /// Stores a state key's value in its column; nil deletes it.
    func set(_ key: [UInt8], to value: [UInt8]?) {
        let (column, row): (Column, [UInt8]) =
            AccountRecordKey.covers(key)
            ? (.accounts, AccountRecordKey.rowKey(key)) : (.values, key)
        if let value { put(column, row, value) } else { delete(column, row) }
    }
}
