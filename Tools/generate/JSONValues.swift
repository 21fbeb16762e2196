/// The Swift expressions that turn fields into their JSON forms, and back.
struct JSONValues {
    typealias JSONField = (name: String, type: String, value: String, doc: [String])

    let schema: Schema

    /// An event shows each time as a date, for people and for programs.
    func fields(_ fields: [Field], of base: String = "", isEvent: Bool) -> [JSONField] {
        fields.flatMap { field -> [JSONField] in
            let value = base + field.name.escaped
            if field.isSpread, let type = schema[field.type] {
                return self.fields(type.fields, of: value + ".", isEvent: isEvent)
            }
            func shown(_ suffix: String = "", as leaf: Form? = nil) -> JSONField {
                let form = form(field.type, leaf: leaf)
                return (field.publicName + suffix, form.type, form.write(value), field.doc)
            }
            guard isEvent, field.type.element == .primitive(.time) else { return [shown()] }
            return [
                shown(as: ("TimeJSON", { "TimeJSON(dates.date(of: \($0)))" })),
                shown("Ms", as: ("Timestamp", { "dates.date(of: \($0))" })),
            ]
        }
    }

    /// A field's value, from variables that are named after the JSON fields.
    func argument(_ field: Field) -> String { argument(field, of: "") }

    func part(_ type: Declaration) -> [String] {
        let name = type.attributes["json", default: ""]
        let fields = fields(type.fields, of: "value.", isEvent: false)
        let isPlain = isPlain(.named(type.name))
        let writer = fields.map { "\($0.name) = \($0.value)" }
            .block(
                "public init(_ value: \(type.name)\(isPlain ? "" : ", _ chain: ChainDescription"))")
        let arguments = type.fields.map { argument($0, of: isPlain ? "" : "json.") }.list
        let reader =
            isPlain
            ? ["public var value: \(type.name) { \(type.name)(\(arguments)) }"]
                .block("extension \(name)")
            : ["self.init(\(arguments))"]
                .block("init(_ json: \(name), _ chain: ChainDescription) throws(IntentProblem)")
                .block("extension \(type.name)")
        let structure = fields.flatMap { $0.doc.comment + ["public let \($0.name): \($0.type)"] }
            .block("public struct \(name): Codable, Hashable, Sendable")
        return [type.doc.comment + structure, writer.block("extension \(name)"), reader].spaced
    }

    // MARK: To JSON

    private typealias Form = (type: String, write: (String) -> String)

    private func form(_ type: FieldType, leaf: Form?) -> Form {
        switch type {
        case .optional(let inner):
            let inner = form(inner, leaf: leaf)
            return ("Nullable<\(inner.type)>", { "Nullable(\(map($0, inner.write)))" })
        case .list(let inner):
            let inner = form(inner, leaf: leaf)
            return ("[\(inner.type)]", { map($0, inner.write) })
        case .primitive(.address): return ("AddressJSON", { "chain.text(\($0))" })
        case .primitive, .named:
            if let leaf { return leaf }
            guard let name = wrapper(of: type) else { return (type.swift, { $0 }) }
            let needsChain = schema[type]?.kind != .choice && !isPlain(type)
            return (name, { "\(name)(\($0)\(needsChain ? ", chain" : ""))" })
        }
    }

    /// Nil for a type that is its own JSON form.
    private func wrapper(of type: FieldType) -> String? {
        if type == .primitive(.u64) { return "Number" }
        if type == .primitive(.power) { return "Amount" }
        if type == .primitive(.bytes) { return "BytesJSON" }
        guard let type = schema[type], type.kind != .id else { return nil }
        if type.kind == .choice { return "Name<\(type.name)>" }
        if ["Action", "Decision"].contains(type.name) { return "ActionJSON" }
        return type.attributes["json"] ?? type.name + "JSON"
    }

    private func map(_ value: String, _ convert: (String) -> String) -> String {
        convert("$0") == "$0" ? value : "\(value).map { \(convert("$0")) }"
    }

    // MARK: From JSON

    /// Whether its JSON is the same on every chain, and always valid.
    private func isPlain(_ type: FieldType) -> Bool {
        guard let declared = schema[type.element] else {
            return type.element != .primitive(.address)
        }
        return declared.kind == .id
            || declared.kind == .struct && declared.fields.allSatisfy { isPlain($0.type) }
    }

    private func argument(_ field: Field, of base: String) -> String {
        guard field.isSpread, let type = schema[field.type] else {
            let json = base + field.publicName.escaped
            return field.argument(read(json, as: field.type, at: field.publicName))
        }
        return field.argument("\(type.name)(\(type.fields.map { argument($0, of: base) }.list))")
    }

    /// - Parameter place: where an error is reported; empty inside a list, which adds the index.
    private func read(_ json: String, as type: FieldType, at place: String) -> String {
        func each(_ inner: FieldType, at place: String) -> String {
            "{ item throws(IntentProblem) in \(read("item", as: inner, at: place)) }"
        }
        switch (type, isPlain(type)) {
        case (.optional(let inner), true):
            return map(json + ".wrappedValue") { read($0, as: inner, at: place) }
        case (.optional(let inner), false):
            return "try \(json).wrappedValue.map \(each(inner, at: place))"
        case (.list(let inner), true): return map(json) { read($0, as: inner, at: "") }
        case (.list(let inner), false):
            return "try \(json).reading(\"\(place)\") \(each(inner, at: ""))"
        case (.primitive(.bytes), _): return json + ".bytes"
        case (_, true): return wrapper(of: type) == nil ? json : json + ".value"
        case (.primitive, false): return "try chain.address(\(json), \"\(place)\")"
        case (.named(let name), false):
            if schema[type]?.kind == .choice { return "try \(json).known(\"\(place)\")" }
            let value = "try \(name)(\(json), chain)"
            return place.isEmpty
                ? value : "try at(\"\(place)\") { () throws(IntentProblem) in \(value) }"
        }
    }
}
