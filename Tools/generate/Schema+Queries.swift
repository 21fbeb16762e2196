import Foundation

/// A variant of an enumeration, or of a family in it such as `6 staking(...StakingAction)`.
struct Leaf: Sendable {
    /// The cases that lead to it, outermost first and itself last, each with its enumeration.
    let path: [(owner: Declaration, member: Case)]

    var owner: Declaration { path[path.count - 1].owner }
    var member: Case { path[path.count - 1].member }
    var name: String { member.publicName }
    var tags: [Int] { path.filter { $0.member.tags.count == 1 }.map(\.member.tag) }

    /// The case's attribute, or else its enumeration's.
    func inherited(_ name: String) -> String? { member.attributes[name] ?? owner.attributes[name] }
}

/// An account action or a proposal action.
struct ActionRow: Sendable {
    let leaf: Leaf
    /// Empty unless a proposal may contain it.
    let proposalTags: [Int]
    /// Any of `transaction`, `motion` and `proposal`.
    let places: [String]
    let traits: [String]

    var name: String { leaf.name }
    var since: Int { leaf.member.attributes["since"].flatMap { Int($0) } ?? 0 }
    var session: String? { leaf.member.attributes["session"] }
    var isAccountAction: Bool { places != ["proposal"] }
}

/// What a state key has after its kind.
enum KeyPart {
    case byte(Int)
    /// The path starts with the name of one of the key's fields.
    case field(path: String, FieldType, isDescending: Bool)
}

extension Schema {
    /// The enumeration that is a case's only content.
    func family(of member: Case) -> Declaration? {
        guard member.fields.count == 1, member.fields[0].isSpread,
            let type = self[member.fields[0].type], type.kind == .enum
        else { return nil }
        return type
    }

    /// Without cases that only pass a range of tags on, such as `misplaced`.
    func leaves(of name: String) -> [Leaf] {
        guard let owner = self[name] else { return [] }
        return owner.cases.flatMap { member -> [Leaf] in
            guard let family = family(of: member) else {
                return member.tags.count == 1 ? [Leaf(path: [(owner, member)])] : []
            }
            return leaves(of: family.name).map { Leaf(path: [(owner, member)] + $0.path) }
        }
    }

    /// Account actions, then those that only a proposal may contain.
    var actions: [ActionRow] {
        let (signed, proposed) = (leaves(of: "Action"), leaves(of: "Decision"))
        let decided = proposed.filter { leaf in !signed.contains { $0.name == leaf.name } }
        return (signed + decided).map { leaf in
            let place = leaf.path[0].owner.name == "Action" ? "transaction" : "proposal"
            let places = (leaf.member.attributes["in"] ?? place).components(separatedBy: " ")
            let twin = proposed.first { $0.name == leaf.name && places.contains("proposal") }
            return ActionRow(
                leaf: leaf, proposalTags: twin?.tags ?? [], places: places,
                traits: all(.trait).map(\.name).filter { leaf.inherited($0) != nil })
        }
    }

    /// The fields that JSON shows, with those of each spread structure in its place.
    func flattened(_ fields: [Field]) -> [Field] {
        fields.flatMap { field -> [Field] in
            guard field.isSpread, let type = self[field.type], type.kind == .struct else {
                return [field]
            }
            return flattened(type.fields)
        }
    }

    /// The declared types within these fields, each after those that it contains. It lists `Action`
    /// and `Decision` without their contents, because they are recursive.
    func types(in fields: [FieldType]) -> [Declaration] {
        var found: [Declaration] = []
        func visit(_ type: FieldType) {
            guard let type = self[type.element], !found.contains(where: { $0.name == type.name })
            else { return }
            if !["Action", "Decision"].contains(type.name) {
                for field in type.allFields { visit(field.type) }
            }
            found.append(type)
        }
        fields.forEach(visit)
        return found
    }

    /// No value of the type has a shorter encoding.
    func minimumSize(of type: FieldType) -> Int {
        if case .primitive(let primitive) = type { return primitive.size }
        guard let type = self[type], !type.isCustom || !type.fields.isEmpty else { return 1 }
        func size(_ fields: [Field]) -> Int {
            fields.filter { !$0.modifiers.contains("tail") && $0.condition == nil }
                .reduce(0) { $0 + minimumSize(of: $1.type) }
        }
        if type.kind == .id { return 8 }
        if type.kind == .struct { return size(type.fields) }
        return 1 + (type.cases.map { $0.tags.count == 1 ? size($0.fields) : 0 }.min() ?? 0)
    }

    /// Evaluates a sum of products of numbers, limits and `Choice.allCases.count`.
    func number(_ expression: String) -> Int? {
        func factor(_ text: String) -> Int? {
            Int(text.replacing("_", with: "")) ?? self[text].flatMap { number($0.value) }
                ?? all(.choice).first { text == $0.name + ".allCases.count" }?.cases.count
        }
        return expression.components(separatedBy: " + ").reduce(0) { sum, term in
            let product = term.components(separatedBy: " * ").reduce(Int?(1)) { product, text in
                factor(text).flatMap { factor in product.map { $0 * factor } }
            }
            return product.flatMap { product in sum.map { $0 + product } }
        }
    }

    /// A key's fields, or those that its `key` attribute lists. A structure gives its own fields.
    func parts(of key: Case) -> [KeyPart] {
        func parts(at path: String) -> [KeyPart] {
            if let byte = Int(path) { return [.byte(byte)] }
            var (fields, field) = (key.fields, Field?.none)
            for name in path.split(separator: ".") {
                field = fields.first { $0.name == name }
                fields = field.flatMap { self[$0.type]?.fields } ?? []
            }
            guard fields.isEmpty else { return fields.flatMap { parts(at: "\(path).\($0.name)") } }
            let type = field?.type ?? .named(path)
            return [.field(path: path, type, isDescending: field?.isDescending ?? false)]
        }
        let paths = key.attributes["key"]?.components(separatedBy: ", ") ?? key.fields.map(\.name)
        return paths.flatMap(parts)
    }

    /// The number of the module that a group of keys belongs to.
    func module(of keys: Declaration) -> Int? {
        self["StateModule"]?.cases.first { $0.name == keys.attributes["module"] }?.tag
    }
}
