import Foundation

/// The API's forms of actions and events. `SchemaBook` reads the OpenAPI schemas from them.
struct SwiftJSON {
    let schema: Schema
    private var values: JSONValues { JSONValues(schema: schema) }

    var actions: [String] {
        let leaves = schema.actions.map(\.leaf)
        let owners = schema.all(.enum).filter { type in
            leaves.contains { owner(of: $0).name == type.name }
        }
        let families = owners.map { type in
            let own = leaves.filter { owner(of: $0).name == type.name }
            let reader = own.map { read($0, as: type) }.switching(on: "self")
                .block(
                    "func value(_ chain: ChainDescription) throws(IntentProblem) -> \(type.name)")
            return enumeration(type, own, isEvent: false, more: reader)
        }
        return (families + ["Action", "Decision"].map(actionInitializer)).spaced
    }

    var events: [String] {
        guard let root = schema["Event"] else { return [] }
        let leaves = schema.leaves(of: root.name)
        let custom = root.cases.filter { schema.family(of: $0)?.isCustom == true }
        let cases =
            leaves.filter { !$0.owner.isCustom }.map { convert($0, isEvent: true) { $0 } }
            + custom.map { "case \($0.pattern): self.init(content, chain, dates)" }
        let initializer = cases.switching(on: "event")
            .block("public init(_ event: Event, _ chain: ChainDescription, _ dates: DeadlineDates)")
        return enumeration(root, leaves, isEvent: true, more: initializer)
    }

    /// The structures that have a JSON object of their own.
    var parts: [String] {
        schema.all(.struct).filter { $0.attributes["json"] != nil }.map(values.part).spaced
    }

    /// The innermost enumeration that names a JSON type.
    private func owner(of leaf: Leaf) -> Declaration {
        leaf.path.last { $0.owner.attributes["json"] != nil }?.owner ?? leaf.owner
    }

    private func name(_ type: Declaration) -> String { type.attributes["json", default: ""] }

    private func enumeration(_ type: Declaration, _ leaves: [Leaf], isEvent: Bool, more: [String])
        -> [String]
    {
        let cases = leaves.flatMap { leaf in
            let fields =
                leaf.member.attributes["json"]
                ?? values.fields(leaf.member.fields, isEvent: isEvent)
                .map { "\($0.name.escaped): \($0.type)" }.list
            return leaf.member.doc.comment
                + ["case \(leaf.name)\(fields.isEmpty ? "" : "(\(fields))")"]
        }
        let keys = leaves.map { "case \($0.name)" } + (isEvent ? ["case unknown = \"*\""] : [])
        return type.doc.comment
            + [
                cases + (isEvent ? ["case unknown([String: AnyJSON])"] : []),
                keys.block("enum CodingKeys: String, CodingKey, CaseIterable"), more,
            ].spaced.block("public indirect enum \(name(type)): Codable, Sendable")
    }

    private func actionInitializer(_ root: String) -> [String] {
        let cases = schema.leaves(of: root).map { leaf in
            // `RightsActionJSON` is the content of the case `rights`.
            let group = name(owner(of: leaf)).replacing(/(Action)?JSON/, with: "").lowercased()
            return convert(leaf, isEvent: false) { ".\(group)(\($0))" }
        }
        return (cases + ["case .misplaced(let other): self.init(other, chain)"])
            .switching(on: "action")
            .block("public init(_ action: \(root), _ chain: ChainDescription)")
            .block("extension ActionJSON")
    }

    private func convert(_ leaf: Leaf, isEvent: Bool, wrap: (String) -> String) -> String {
        let member = leaf.member
        let fields = values.fields(member.fields, isEvent: isEvent)
            .map { "\($0.name): \($0.value)" }
        var json = fields.isEmpty ? ".\(leaf.name)" : ".\(leaf.name)(\(fields.list))"
        if member.attributes["json"] != nil {
            let arguments = member.fields.map(\.name.escaped) + ["chain"]
            json = "\(name(owner(of: leaf)))(\(leaf.name): \(arguments.list))"
        }
        return "case \(nest(member.pattern, in: leaf.path.dropLast())): self = \(wrap(json))"
    }

    private func read(_ leaf: Leaf, as type: Declaration) -> String {
        let member = leaf.member
        var names = schema.flattened(member.fields).map(\.publicName.escaped)
        var value = member.call(member.fields.map(values.argument))
        if let fields = member.attributes["json"] {
            names = fields.matches(of: /(\w+):/).map { String($0.1) }
            value = "try \(leaf.owner.name)(\(leaf.name): \((names + ["chain"]).list))"
        }
        let pattern = names.isEmpty ? "" : "(\(names.map { "let \($0)" }.list))"
        let path = leaf.path.dropLast().drop { $0.owner.name != type.name }
        return "case .\(leaf.name)\(pattern): return \(nest(value, in: path))"
    }

    private func nest(_ inner: String, in path: ArraySlice<(owner: Declaration, member: Case)>)
        -> String
    {
        path.reversed().reduce(inner) { $1.member.call([$0]) }
    }
}
