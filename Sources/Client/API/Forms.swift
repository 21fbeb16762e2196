import Foundation

// Objects of several forms, told apart by a field `type`: actions, events, conditions.
//
// Each is an enumeration whose coding Swift synthesizes, a case for each form with its fields as
// labelled values. What is synthesized would write `{"transfer": {"to": …}}`. Here the name of the
// form stands among the fields: `{"type": "transfer", "to": …}`. To that end each of these types
// has a function `container(keyedBy:)` for its own keys, which synthesized code prefers to that of
// every decoder and encoder.
//
// Its case `unknown` holds the whole object where a newer node sends a form that the reader does
// not know.

extension Decoder {
    /// - Parameter tag: the field that names the form.
    func form<Key: CodingKey & CaseIterable>(
        _ keys: Key.Type, tag: String = "type"
    ) throws -> KeyedDecodingContainer<Key> {
        let name = try formName(of: Key.names.filter { $0 != unknownForm }, tag: tag)
        return KeyedDecodingContainer(FormDecoding<Key>(decoder: self, name: name))
    }

    /// The name of the object's form, which may be none of `names`.
    func formName(of names: @autoclosure () -> [String], tag: String = "type") throws -> String {
        try (self as? FieldReader)?.form(of: names(), tag: tag)
            ?? container(keyedBy: FieldName.self).decode(String.self, forKey: FieldName(tag))
    }
}

extension CodingKey where Self: CaseIterable {
    static var names: [String] { allCases.map(\.stringValue) }
}

extension Encoder {
    func form<Key: CodingKey>(
        _ keys: Key.Type, tag: String = "type"
    ) -> KeyedEncodingContainer<Key> {
        KeyedEncodingContainer(FormEncoding<Key>(encoder: self, tag: tag))
    }
}

/// Reads an enumeration that has some of the forms of an object, one of which is `name`.
struct FormDecoder: Decoder {
    let base: any Decoder
    let name: String

    var codingPath: [any CodingKey] { base.codingPath }
    var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(FormDecoding<Key>(decoder: base, name: name))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { try base.unkeyedContainer() }

    func singleValueContainer() throws -> any SingleValueDecodingContainer {
        try base.singleValueContainer()
    }
}

/// Writes an enumeration that has some of the forms of an object.
struct FormEncoder: Encoder {
    let base: any Encoder

    var codingPath: [any CodingKey] { base.codingPath }
    var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        base.form(type)
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer { base.unkeyedContainer() }
    func singleValueContainer() -> any SingleValueEncodingContainer { base.singleValueContainer() }
}

/// The key of `unknown`: no form has this name.
private let unknownForm = "*"

/// Shows an object as if it were the value of the one key that its form has the name of.
private struct FormDecoding<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let decoder: any Decoder
    let name: String

    var codingPath: [any CodingKey] { decoder.codingPath }

    var allKeys: [Key] {
        [Key(stringValue: name) ?? Key(stringValue: unknownForm)].compactMap(\.self)
    }

    func contains(_ key: Key) -> Bool { true }
    func decodeNil(forKey key: Key) throws -> Bool { false }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        try Value(from: decoder)
    }

    func nestedContainer<Field: CodingKey>(
        keyedBy type: Field.Type, forKey key: Key
    ) throws -> KeyedDecodingContainer<Field> {
        guard key.stringValue == unknownForm else {
            return try decoder.container(keyedBy: type)
        }
        return KeyedDecodingContainer(FormDecoding<Field>(decoder: decoder, name: name))
    }

    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
        try decoder.unkeyedContainer()
    }

    func superDecoder() throws -> any Decoder { decoder }
    func superDecoder(forKey key: Key) throws -> any Decoder { decoder }
}

/// Writes the fields of a form beside its name.
private struct FormEncoding<Key: CodingKey>: KeyedEncodingContainerProtocol {
    let encoder: any Encoder
    let tag: String

    var codingPath: [any CodingKey] { encoder.codingPath }

    func encodeNil(forKey key: Key) throws {}

    func encode(_ value: some Encodable, forKey key: Key) throws {
        try value.encode(to: encoder)
    }

    func nestedContainer<Field: CodingKey>(
        keyedBy type: Field.Type, forKey key: Key
    ) -> KeyedEncodingContainer<Field> {
        guard key.stringValue != unknownForm else {
            return KeyedEncodingContainer(FormEncoding<Field>(encoder: encoder, tag: tag))
        }
        var fields = encoder.container(keyedBy: FieldName.self)
        do {
            try fields.encode(key.stringValue, forKey: FieldName(tag))
        } catch {
            preconditionFailure("JSON can say every text: \(error)")
        }
        return encoder.container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
        encoder.unkeyedContainer()
    }

    func superEncoder() -> any Encoder { encoder }
    func superEncoder(forKey key: Key) -> any Encoder { encoder }
}

/// A field's name that is made where it is used.
private struct FieldName: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(_ name: String) { stringValue = name }
    init?(stringValue: String) { self.init(stringValue) }
    init?(intValue: Int) { nil }
}

/// Any value.
public enum AnyJSON: Codable, Hashable, Sendable {
    case null
    case boolean(Bool)
    case number(Decimal)
    case text(String)
    case list([AnyJSON])
    case object([String: AnyJSON])

    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if container.decodeNil() {
            self = .null
        } else if let value = try? container.decode(Bool.self) {
            self = .boolean(value)
        } else if let value = try? container.decode(Decimal.self) {
            self = .number(value)
        } else if let value = try? container.decode(String.self) {
            self = .text(value)
        } else if let value = try? container.decode([AnyJSON].self) {
            self = .list(value)
        } else {
            self = .object(try container.decode([String: AnyJSON].self))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .boolean(let value): try container.encode(value)
        case .number(let value): try container.encode(value)
        case .text(let value): try container.encode(value)
        case .list(let value): try container.encode(value)
        case .object(let value): try container.encode(value)
        }
    }
}

// Written out in code, such a value reads like JSON.
extension AnyJSON: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral,
    ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral
{
    public init(stringLiteral value: String) { self = .text(value) }
    public init(integerLiteral value: Int) { self = .number(Decimal(value)) }
    public init(booleanLiteral value: Bool) { self = .boolean(value) }
    public init(arrayLiteral elements: AnyJSON...) { self = .list(elements) }
    public init(dictionaryLiteral elements: (String, AnyJSON)...) {
        self = .object(Dictionary(elements) { $1 })
    }
}
