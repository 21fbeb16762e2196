import Chain
import Codec
import Cryptography

/// A place in all that final blocks say: 0 is the block, then comes each transaction followed by
/// its events, then the events of the block's own steps.
public struct AccountPlace: Comparable, Hashable, Sendable {
    public let height: Height
    public let position: UInt32

    public init(height: Height, position: UInt32) {
        self.height = height
        self.position = position
    }

    /// The older place comes first.
    public static func < (a: AccountPlace, b: AccountPlace) -> Bool {
        (a.height, a.position) < (b.height, b.position)
    }
}

/// The rows of `AccountIndex`. One has places of an account that follow one another and came in one
/// write, since a database's work goes by rows rather than bytes.
///
/// Key: `a` ‖ half of the address ‖ the newest place. Value: its activity, then for each older one:
/// by how much its height is below that place's, its position (both ULEB128), and its activity.
enum AccountRow {
    struct Mention {
        let account: Address
        let place: AccountPlace
        var activity: Activity
    }

    private static let placesMax = 32

    /// Half of an address, which is a hash, tells accounts apart. Places go down, so that the
    /// newest one is in the first row.
    static func key(_ account: Address, _ place: AccountPlace) -> [UInt8] {
        var key = ByteWriter()
        writeKey(account, place, into: &key)
        return key.bytes
    }

    private static func writeKey(
        _ account: Address, _ place: AccountPlace, into key: inout ByteWriter
    ) {
        key.write(UInt8(ascii: "a"), account.words.w0, account.words.w1)
        key.write((~place.height.value).byteSwapped, (~place.position).byteSwapped)
    }

    /// All rows of the account have start <= key < end.
    static func keys(of account: Address) -> (start: [UInt8], end: [UInt8]) {
        let prefix = [UInt8(ascii: "a")] + account.bytes.prefix(16)
        return (prefix, prefix + [UInt8](repeating: .max, count: 13))
    }

    /// - Parameter mentions: those of one account go from the newest to the oldest, and stand
    ///   together unless another address begins with the same eight bytes.
    static func rows(of mentions: [Mention]) -> RowList {
        var rows = RowList()
        var next = 0
        while next < mentions.count {
            let (newest, end) = (mentions[next], min(next + placesMax, mentions.count))
            next += 1
            rows.append { key in
                writeKey(newest.account, newest.place, into: &key)
            } value: { value in
                value.write(newest.activity.rawValue)
                while next < end, mentions[next].account == newest.account {
                    let older = mentions[next]
                    value.writeLength(Int(newest.place.height.value - older.place.height.value))
                    value.writeULEB128(older.place.position)
                    value.write(older.activity.rawValue)
                    next += 1
                }
            }
        }
        return rows
    }

    /// The places of a row, the newest first. An index decides nothing, so that a reader passes
    /// over what does not decode.
    static func places(in row: Row) -> [(place: AccountPlace, activity: Activity)] {
        let height = Height(~bigEndian(row.key[17..<25]))
        var place = AccountPlace(
            height: height, position: ~row.key[25...].reduce(0) { $0 << 8 | UInt32($1) })
        let value = row.value
        var reader = ByteReader(value.span.bytes)
        var places: [(place: AccountPlace, activity: Activity)] = []
        while let kinds = try? reader.readUInt8() {
            places.append((place, Activity(rawValue: kinds)))
            guard let distance = try? reader.readULEB128(), let position = try? reader.readULEB128()
            else { break }
            place = AccountPlace(height: height.lowered(by: UInt64(distance)), position: position)
        }
        return places
    }
}
