/// A generated JavaScript module. It declares or imports each codec that its text asks for.
final class JavaScriptModule {
    let schema: Schema
    /// The module of actions, whose types the state shares. Only actions read amounts as `u64`.
    private let actions: JavaScriptModule?
    private var imports: [String: Set<String>] = [:]
    private var declared: [(name: String, codec: String)] = []

    init(schema: Schema, actions: JavaScriptModule? = nil) {
        (self.schema, self.actions) = (schema, actions)
    }

    /// The whole file: imports, declarations, and then these lines.
    func text(_ lines: [String]) -> String {
        let head = imports.sorted { $0.key < $1.key }.map {
            "import { \($1.sorted().list) } from '\($0)';"
        }
        let types = declared.map { "export const \($0) = \($1);" }
        return [["// \(Generate.notice)"], head, types, lines].spaced.lines + "\n"
    }

    /// A name from `codec.js`, or a call of it.
    func use(_ name: String, _ arguments: String...) -> String {
        imports["../codec.js", default: []].insert(name)
        return arguments.isEmpty ? name : "\(name)(\(arguments.list))"
    }

    func codec(_ type: FieldType) -> String {
        switch type {
        case .optional(let type): use("optional", codec(type))
        case .list(let type): use("list", codec(type))
        case .named("Action"): use("oneOf", shared("MOTION_ACTIONS"))
        case .named("Decision"): use("oneOf", shared("PROPOSAL_ACTIONS"))
        case .named(let name): schema[name].map(reference) ?? name
        case .primitive(.amount), .primitive(.power): use(actions == nil ? "u64" : "bigint")
        case .primitive(.time), .primitive(.height), .primitive(.epoch), .primitive(.view):
            use("u64")
        case .primitive(.hash), .primitive(.key): use("bytes")
        case .primitive(.p256): use("fixed", "33")
        case .primitive(.signature), .primitive(.bits512): use("fixed", "64")
        case .primitive(.bytes): use("blob")
        case .primitive(let primitive): use(primitive.rawValue)
        }
    }

    /// The codecs of fields, by their names.
    func object(_ fields: [Field], renamed: [String: String] = [:]) -> String {
        schema.flattened(fields).map { field in
            let name = renamed[field.publicName] ?? field.publicName
            var codec = codec(field.type)
            if field.modifiers.contains("tail") { codec = use("tail", codec) }
            if let words = field.condition?.split(separator: " & "), words.count == 2 {
                codec = use("ifFlag", "'\(words[0])'", "\(words[1])", codec)
            }
            return codec == name ? name : "\(name): \(codec)"
        }.object
    }

    private func shared(_ name: String) -> String {
        if actions != nil { imports["./actions.js", default: []].insert(name) }
        return name
    }

    private func reference(to type: Declaration) -> String {
        if type.kind == .id { return use("u64") }
        if let name = type.attributes["js"] { return use(name) }
        let name = type.name.filter { $0.isLetter || $0.isNumber }
        if type.isCustom, type.fields.isEmpty, type.cases.isEmpty {
            return use(name.prefix(1).lowercased() + name.dropFirst())
        }
        if actions?.declared.contains(where: { $0.name == name }) == true { return shared(name) }
        if !declared.contains(where: { $0.name == name }) {
            let codec = definition(of: type)
            declared.append((name, codec))
        }
        return name
    }

    private func definition(of type: Declaration) -> String {
        if type.kind == .choice {
            return use("choice", type.cases.map { "'\($0.publicName)'" }.list)
        }
        if type.kind == .enum {
            let forms = schema.leaves(of: type.name).map {
                "\($0.name): [\($0.tags), \(object($0.member.fields))]"
            }
            return use("oneOf", forms.object + (type.attributes["tag"].map { ", '\($0)'" } ?? ""))
        }
        guard let first = type.fields.first, first.isSpread, schema[first.type]?.kind == .enum
        else { return use("struct", object(type.fields)) }
        return use("joined", codec(first.type), use("struct", object(Array(type.fields[1...]))))
    }
}

extension [String] {
    /// A JavaScript object with these entries.
    var object: String { isEmpty ? "{}" : "{ \(list) }" }
}
