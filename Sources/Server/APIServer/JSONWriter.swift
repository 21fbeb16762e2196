import API
import Foundation

/// Encodes a response to the same bytes as `json(_:)`. Foundation's encoder spends most of its time
/// on dynamic casts, for types that no response contains.
///
/// Each instance holds one value until it is written, because object keys are sorted.
final class JSONWriter: Encoder {
    private enum Kind { case object, array, string, literal }

    private var kind = Kind.object
    private var text = ""
    private var key = ""
    private var children: [JSONWriter] = []

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    static func bytes(of value: some Encodable) -> [UInt8] {
        let root = JSONWriter()
        do {
            try root.encode(value)
        } catch {
            preconditionFailure("every response can be encoded: \(error)")
        }
        var bytes: [UInt8] = []
        root.write(to: &bytes)
        return bytes
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        children.reserveCapacity(10)
        return KeyedEncodingContainer(Fields(object: self))
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer {
        kind = .array
        return Elements(array: self)
    }

    func singleValueContainer() -> any SingleValueEncodingContainer { self }

    private func addElement() -> JSONWriter {
        let child = JSONWriter()
        children.append(child)
        return child
    }

    /// A repeated key replaces the earlier value.
    private func addField(_ key: String) -> JSONWriter {
        let child = JSONWriter()
        child.key = key
        let index = children.firstIndex { $0.key >= key } ?? children.count
        if index < children.count, children[index].key == key {
            children[index] = child
        } else {
            children.insert(child, at: index)
        }
        return child
    }

    private func write(to bytes: inout [UInt8]) {
        switch kind {
        case .literal: text.withUTF8 { bytes += $0 }
        case .string: Self.quote(&text, into: &bytes)
        case .object, .array:
            bytes.append(UInt8(ascii: kind == .object ? "{" : "["))
            for (index, child) in children.enumerated() {
                if index > 0 { bytes.append(UInt8(ascii: ",")) }
                if kind == .object {
                    Self.quote(&child.key, into: &bytes)
                    bytes.append(UInt8(ascii: ":"))
                }
                child.write(to: &bytes)
            }
            bytes.append(UInt8(ascii: kind == .object ? "}" : "]"))
        }
    }

    private static func quote(_ text: inout String, into bytes: inout [UInt8]) {
        let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
        let isPlain = text.withUTF8 { $0.allSatisfy { $0 >= 32 && $0 != quote && $0 != backslash } }
        guard isPlain else { return bytes += json(text) }
        bytes.append(quote)
        text.withUTF8 { bytes += $0 }
        bytes.append(quote)
    }

    private struct Fields<Key: CodingKey>: KeyedEncodingContainerProtocol {
        let object: JSONWriter
        var codingPath: [any CodingKey] { [] }

        func encodeNil(forKey key: Key) { object.addField(key.stringValue).encodeNil() }

        func encode(_ value: some Encodable, forKey key: Key) throws {
            try object.addField(key.stringValue).encode(value)
        }

        func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type, forKey key: Key)
            -> KeyedEncodingContainer<Nested>
        {
            superEncoder(forKey: key).container(keyedBy: type)
        }

        func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
            superEncoder(forKey: key).unkeyedContainer()
        }

        func superEncoder() -> any Encoder { object.addField("super") }
        func superEncoder(forKey key: Key) -> any Encoder { object.addField(key.stringValue) }
    }

    private struct Elements: UnkeyedEncodingContainer {
        let array: JSONWriter
        var codingPath: [any CodingKey] { [] }
        var count: Int { array.children.count }

        func encodeNil() { array.addElement().encodeNil() }
        func encode(_ value: some Encodable) throws { try array.addElement().encode(value) }

        func nestedContainer<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key>
        {
            superEncoder().container(keyedBy: type)
        }

        func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
            superEncoder().unkeyedContainer()
        }

        func superEncoder() -> any Encoder { array.addElement() }
    }
}

extension JSONWriter: SingleValueEncodingContainer {
    func encodeNil() { set("null") }
    func encode(_ value: String) { (kind, text) = (.string, value) }
    func encode(_ value: Bool) { set(String(value)) }
    func encode(_ value: some FixedWidthInteger & Encodable) { set(String(value)) }
    func encode(_ value: some BinaryFloatingPoint & Encodable) { setFraction(value) }

    func encode<Value: Encodable>(_ value: Value) throws {
        if Value.self == Decimal.self { setFraction(value) } else { try value.encode(to: self) }
    }

    private func setFraction(_ number: some Encodable) {
        set(String(decoding: json(number), as: UTF8.self))
    }

    private func set(_ literal: String) { (kind, text) = (.literal, literal) }
}
