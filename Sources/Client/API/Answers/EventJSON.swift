import Chain
import Cryptography

/// Where an event stands, when it is not shown inside its transaction.
public struct EventPlaceJSON: Codable, Sendable {
    public let cursor: Cursor
    public let height: Height
    /// null for what the block did by itself.
    @Nullable public var tx: Digest?

    public init(cursor: Cursor, height: Height, transaction: Digest?) {
        self.cursor = cursor
        self.height = height
        tx = transaction
    }
}

public typealias PlacedEventJSON = Joined<EventPlaceJSON, EventJSON>

public struct EventPageJSON: Codable, Sendable {
    public let items: [PlacedEventJSON]
    /// What to pass as `since` to go on; null when everything final was seen.
    @Nullable public var next: Cursor?
    /// How far this page looked, whether or not there was an event.
    public let cursor: Cursor

    public init(items: [PlacedEventJSON], next: Cursor?, cursor: Cursor) {
        self.items = items
        self.next = next
        self.cursor = cursor
    }
}

extension EventJSON {
    /// Every `type` that an event can have.
    public static let types = Set(CodingKeys.names).subtracting([CodingKeys.unknown.rawValue])

    /// The `type` field, which is the name of the case.
    public var type: String { Mirror(reflecting: self).children.first?.label ?? "" }
}

extension Decoder {
    func container(
        keyedBy keys: EventJSON.CodingKeys.Type
    ) throws -> KeyedDecodingContainer<EventJSON.CodingKeys> { try form(keys) }
}

extension Encoder {
    func container(
        keyedBy keys: EventJSON.CodingKeys.Type
    ) -> KeyedEncodingContainer<EventJSON.CodingKeys> { form(keys) }
}
