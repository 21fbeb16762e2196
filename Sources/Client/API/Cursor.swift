import Chain
import Cryptography

/// A place in everything that finalized blocks say: `height.position`.
///
/// Position 0 is the block itself; then comes each transaction, followed by its events; then the
/// events of the block's own steps. Streams and the list of events count alike, so that a cursor of
/// one is good for the other. Who passes a cursor gets what stands strictly behind it.
public struct Cursor: TextForm, Hashable, Comparable {
    public let height: Height
    public let position: UInt32

    public init(height: Height, position: UInt32) {
        self.height = height
        self.position = position
    }

    /// Behind everything in the block of a height.
    public init(endOf height: Height) {
        self.init(height: height, position: .max)
    }

    /// From `12.3`, or from `12`: before everything in the block of that height.
    public init?(text: String) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        guard (1...2).contains(parts.count), let height = UInt64(decimal: String(parts[0])) else {
            return nil
        }
        if parts.count == 1 {
            self.init(endOf: Height(height).lowered(by: 1))
            return
        }
        guard let position = UInt64(decimal: String(parts[1])) else { return nil }
        // No block has so many places: a greater one is its end.
        self.init(height: Height(height), position: UInt32(clamping: position))
    }

    public var text: String { "\(height).\(position)" }

    public static var form: String { "a cursor: a height, or height.position" }
    public static var schema: AnyJSON {
        ["type": "string", "pattern": "^[0-9]{1,19}(\\.[0-9]{1,19})?$"]
    }
    public static var example: String { "1.0" }
    public init?(form text: String) { self.init(text: text) }
    public var formText: String { text }

    public static func < (a: Cursor, b: Cursor) -> Bool {
        a.height != b.height ? a.height < b.height : a.position < b.position
    }
}
