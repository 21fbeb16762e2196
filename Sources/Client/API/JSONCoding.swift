import Foundation

// The contract between a node's HTTP interface and its clients: the answers as types that both
// sides share, the forms of values, cursors. It knows nothing of sockets, servers or disks. What an
// answer tells is made out of the ledger's facts here, beside the answer, and only here.
//
// Answers only grow. So a reader passes over fields that it does not know, added fields are
// optional, and a kind of action or event that is newer than the reader is `unknown`.

/// The value as JSON with its fields in alphabetical order.
public func json(_ value: some Encodable) -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    do {
        return Array(try encoder.encode(value))
    } catch {
        preconditionFailure("answers have nothing that JSON cannot say: \(error)")
    }
}

/// A field that is always there: `null` says that there is no value.
@propertyWrapper
public struct Nullable<Value: Codable & Sendable>: Codable, Sendable {
    public var wrappedValue: Value?

    public init(wrappedValue: Value?) {
        self.wrappedValue = wrappedValue
    }

    init(_ value: Value?) {
        wrappedValue = value
    }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        wrappedValue = container.decodeNil() ? nil : try container.decode(Value.self)
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        if let wrappedValue {
            try container.encode(wrappedValue)
        } else {
            try container.encodeNil()
        }
    }
}

/// What such a field holds. A description tells it from a `Nullable` that itself may be absent.
struct Sent<Value: Codable & Sendable>: Decodable {
    let value: Nullable<Value>

    init(_ value: Nullable<Value>) {
        self.value = value
    }

    init(from decoder: any Decoder) throws {
        value = try Nullable(from: decoder)
    }
}

extension KeyedDecodingContainer {
    /// During a rolling upgrade, a node omits the fields that its release does not have yet.
    /// Synthesized decoders take this function for fields of the type.
    public func decode<Value>(
        _ type: Nullable<Value>.Type, forKey key: Key
    ) throws -> Nullable<Value> {
        try decodeIfPresent(Sent<Value>.self, forKey: key)?.value ?? Nullable(wrappedValue: nil)
    }
}

/// A page of a list.
public struct Page<Item: Codable & Sendable>: Codable, Sendable {
    public let items: [Item]
    /// What to pass as `cursor` for the next page; absent on the last one.
    public let next: String?

    public init(items: [Item], next: String?) {
        self.items = items
        self.next = next
    }
}

/// Two groups of fields in one object.
@dynamicMemberLookup
public struct Joined<First: Codable & Sendable, Second: Codable & Sendable>: Codable, Sendable {
    public let first: First
    public let second: Second

    public init(_ first: First, _ second: Second) {
        self.first = first
        self.second = second
    }

    public init(from decoder: any Decoder) throws {
        self.init(try First(from: decoder), try Second(from: decoder))
    }

    public func encode(to encoder: any Encoder) throws {
        try first.encode(to: encoder)
        try second.encode(to: encoder)
    }

    public subscript<Value>(dynamicMember path: KeyPath<First, Value>) -> Value {
        first[keyPath: path]
    }

    public subscript<Value>(dynamicMember path: KeyPath<Second, Value>) -> Value {
        second[keyPath: path]
    }
}

/// An answer with a part of a list.
public protocol Listing: Codable, Sendable {
    associatedtype Item: Codable & Sendable
    var items: [Item] { get }
    /// What to pass as `cursor` for what follows; nil on the last page.
    var next: String? { get }
}

extension Page: Listing {}
