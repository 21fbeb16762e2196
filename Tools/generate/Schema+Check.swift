/// Finds the mistakes that would still compile, or whose compiler errors would be obscure.
extension Schema {
    private static let typeAttributes: Set = [
        "custom", "customInit", "guarded", "indirect", "json", "js", "tag", "key", "module",
        "under",
        "activity", "pause",
    ]
    private static let caseAttributes: Set = [
        "since", "in", "session", "gas", "activity", "pause", "indirect", "json", "js", "key",
        "shares",
    ]

    func check() throws(SchemaError) {
        let problems = declarations.flatMap(problems) + actionProblems + keyProblems
        guard problems.isEmpty else {
            throw SchemaError(description: problems.joined(separator: "\n"))
        }
    }

    private func problems(in type: Declaration) -> [String] {
        let allowed = type.kind == .rule ? ["since", "js"] : Self.typeAttributes
        let unknown = Set(type.attributes.keys).subtracting(allowed)
            .union(Set(type.cases.flatMap(\.attributes.keys)).subtracting(Self.caseAttributes))
            .subtracting(all(.trait).map(\.name))
        var found = unknown.sorted().map { "unknown attribute `\($0)`" }
        let fields = type.fields + type.cases.flatMap(\.fields)
        for case .named(let name) in (fields.map(\.type) + type.cases.compactMap(\.value))
            .map(\.element) where self[name] == nil
        {
            found.append("unknown type `\(name)`")
        }
        for field in fields where !type.isCustom && type.kind != .keys {
            let hasLength = field.type == .list(field.type.element) || field.type.isString
            if hasLength != (field.bound.flatMap(number) != nil) {
                found.append("`\(field.name)` \(hasLength ? "needs a known" : "takes no") limit")
            }
            if field.modifiers.contains("tail") || field.condition != nil {
                found.append("`\(field.name)` is conditional, so the type must be `custom`")
            }
        }
        if type.kind != .keys {
            let tags = type.cases.flatMap(\.tags)
            found += duplicates(in: tags).map { "the tag \($0) is used twice" }
            // Decoders look ahead at tags as single bytes.
            found += tags.filter { $0 > 127 }.map { "the tag \($0) is above 127" }
        }
        return found.map { "\(type.file).schema: \(type.name): \($0)" }
    }

    private var actionProblems: [String] {
        let rows = actions
        let names = rows.map(\.name) + leaves(of: "Event").map { "event " + $0.name }
        return duplicates(in: names).map { "the name `\($0)` is used twice" }
            + rows.filter { $0.since < 1 }.map { "\($0.name) needs `since`" }
            + ["gas", "activity"].flatMap { name in
                rows.filter { $0.isAccountAction && $0.leaf.inherited(name) == nil }
                    .map { "\($0.name) needs `\(name)`" }
            }
    }

    private var keyProblems: [String] {
        let kinds = all(.keys).flatMap { keys in
            keys.cases.filter { $0.attributes["shares"] == nil }
                .map { "\($0.tag) of the module \(keys.attributes["module"] ?? "")" }
        }
        let keys = all(.keys).flatMap(\.cases)
        return duplicates(in: kinds).map { "the key kind \($0) is used twice" }
            + duplicates(in: keys.map(\.publicName)).map { "the key name `\($0)` is used twice" }
            + keys.filter { $0.value == nil }.map { "the key \($0.name) needs `->` and a type" }
    }

    private func duplicates<Item: Hashable>(in items: [Item]) -> [Item] {
        var seen: Set<Item> = []
        return items.filter { !seen.insert($0).inserted }
    }
}

extension FieldType {
    fileprivate var isString: Bool { self == .primitive(.text) || self == .primitive(.bytes) }
}
