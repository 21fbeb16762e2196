/// The JSON Schemas of types, read from the types themselves: the book lets a type decode, notes
/// which fields it asks for, and gives it the least value of each. So the description of an answer
/// cannot differ from what clients read.
public final class SchemaBook {
    /// The schemas that have names, to which others refer.
    private(set) var components: [String: AnyJSON] = [:]
    /// While the book describes a request: the fields that a client may leave out, as `field`
    /// or `type.field`.
    fileprivate var omissible: Set<String>?

    var describesRequest: Bool { omissible != nil }

    /// The schema of a type as a client writes it, who may leave out these fields and every null.
    func schema(ofWritten type: any Decodable.Type, omissible: Set<String>) -> AnyJSON {
        self.omissible = omissible
        defer { self.omissible = nil }
        return schema(of: type)
    }

    func schema(of type: any Decodable.Type) -> AnyJSON {
        if let type = type as? any SelfDescribing.Type { return type.schema(in: self) }
        let name = (type as? any NamedSchema.Type)?.schemaName ?? SchemaBook.name(of: type)
        // What is made of other types has no name that a description may use.
        guard !name.contains("<") else { return object(type, named: nil) }
        return component(name) { object(type, named: name) }
    }

    /// Refers to a schema by its name, which is written once.
    func component(_ name: String, _ schema: () -> AnyJSON) -> AnyJSON {
        let key = key(of: name)
        if components[key] == nil {
            // A type may have a list of its own kind within.
            components[key] = .null
            components[key] = schema()
        }
        return ["$ref": reference(to: name)]
    }

    private func key(of name: String) -> String { describesRequest ? "Written" + name : name }

    private func reference(to name: String) -> AnyJSON {
        .text("#/components/schemas/" + key(of: name))
    }

    /// `DryRunChange` for `API.DryRunChangeJSON`.
    static func name(of type: any Decodable.Type) -> String {
        String(reflecting: type).split(separator: ".").dropFirst()
            .map { $0.hasSuffix("JSON") ? $0.dropLast(4) : $0 }
            .joined(separator: ".")
    }

    /// Each variant of a union gets a name, such as `Action.Transfer`, for code generators.
    private func object(_ type: any Decodable.Type, named name: String?) -> AnyJSON {
        let first = read(type, form: nil)
        guard !first.forms.isEmpty else { return first.schema }
        guard let name else { preconditionFailure("a union has a name: \(type)") }
        var mapping: [String: AnyJSON] = [:]
        let variants = first.forms.map { form in
            let variant = "\(name).\(form.prefix(1).uppercased())\(form.dropFirst())"
            mapping[form] = reference(to: variant)
            return component(variant) { read(type, form: form).schema }
        }
        return [
            "oneOf": .list(variants),
            "discriminator": ["propertyName": .text(first.tag), "mapping": .object(mapping)],
        ]
    }

    private func read(_ type: any Decodable.Type, form: String?) -> FieldReader {
        let reader = FieldReader(book: self, form: form)
        do {
            _ = try type.init(from: reader)
        } catch {
            preconditionFailure("\(type) has fields, or describes itself: \(error)")
        }
        return reader
    }
}

/// Notes the fields that a type decodes.
final class FieldReader: Decoder {
    /// nil where nothing is noted: a value is only wanted.
    private let book: SchemaBook?
    private let form: String?
    /// The names of all forms, if the type has several.
    private(set) var forms: [String] = []
    /// The field that names the form.
    private(set) var tag = ""
    private var properties: [String: AnyJSON] = [:]
    private var required: [String] = []

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    /// - Parameter form: which of its forms the value has; nil for the first.
    init(book: SchemaBook?, form: String? = nil) {
        self.book = book
        self.form = form
    }

    var schema: AnyJSON {
        [
            "type": "object", "properties": .object(properties),
            "required": .list(required.sorted().map { .text($0) }),
        ]
    }

    /// The name of the form that the value has.
    func form(of names: [String], tag: String) -> String {
        (forms, self.tag) = (names, tag)
        let name = form ?? names.first ?? ""
        properties[tag] = ["const": .text(name)]
        required.append(tag)
        return name
    }

    fileprivate func note(_ name: String, _ type: any Decodable.Type, isOptional: Bool) {
        guard let book else { return }
        properties[name] = book.schema(of: type)
        let isRequired =
            book.omissible.map {
                !isOptional && $0.isDisjoint(with: [name, "\(form ?? "").\(name)"])
            }
            ?? (!isOptional || type is any AlwaysSent.Type)
        if isRequired { required.append(name) }
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(FieldContainer<Key>(reader: self))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw unexpected }
    func singleValueContainer() throws -> any SingleValueDecodingContainer { throw unexpected }

    private var unexpected: DecodingError {
        .dataCorrupted(.init(codingPath: [], debugDescription: "not an object"))
    }

    static func sample<Value: Decodable>(of type: Value.Type) throws -> Value {
        if let type = type as? any SelfDescribing.Type, let sample = type.sample as? Value {
            return sample
        }
        return try Value(from: FieldReader(book: nil))
    }
}

private final class FieldContainer<Key: CodingKey>: KeyedDecodingContainerProtocol {
    private let reader: FieldReader
    private var isOptional = false

    let codingPath: [any CodingKey] = []
    let allKeys: [Key] = []

    init(reader: FieldReader) {
        self.reader = reader
    }

    func contains(_ key: Key) -> Bool { true }

    /// Who asks this would do without the field.
    func decodeNil(forKey key: Key) -> Bool {
        isOptional = true
        return false
    }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        reader.note(key.stringValue, type, isOptional: isOptional)
        isOptional = false
        return try FieldReader.sample(of: type)
    }

    func nestedContainer<Field: CodingKey>(
        keyedBy type: Field.Type, forKey key: Key
    ) throws -> KeyedDecodingContainer<Field> { reader.container(keyedBy: type) }

    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
        try reader.unkeyedContainer()
    }

    func superDecoder() -> any Decoder { reader }
    func superDecoder(forKey key: Key) -> any Decoder { reader }
}

/// A generic type that needs a name in the description.
protocol NamedSchema {
    static var schemaName: String { get }
}

/// `EventPlaceEvent` for an event with its place.
extension Joined: NamedSchema {
    static var schemaName: String {
        SchemaBook.name(of: First.self) + SchemaBook.name(of: Second.self)
    }
}
