/// Finds the mistakes that would still compile, or whose compiler errors would be obscure.
extension Schema {
    private static let typeAttributes: Set = [
        "custom", "customInit", "guarded", "indirect", "json", "js", "tag", "key", "module",
        "under", "activity", "pause",
    ]
    private static let caseAttributes: Set = [
        "since", "in", "session", "gas", "activity", "pause", "indirect", "json", "js", "key",
        "shares",
    ]

    func check() throws(SchemaError) {
        // The other checks recurse through types and limits.
        if let type = declarations.first(where: containsItself) {
            throw SchemaError(
                description: "\(type.name) contains itself, so its depth has no limit")
        }
        let problems =
            declarations.flatMap { type in
                (attributeProblems(type) + fieldProblems(type) + tagProblems(type))
                    .map { "\(type.file).schema: \(type.name): \($0)" }
            } + actionProblems + keyProblems
        guard problems.isEmpty else { throw SchemaError(description: problems.lines) }
    }

    /// A hand-written decoder bounds the depth of its own contents.
    private func containsItself(_ root: Declaration) -> Bool {
        var (open, seen) = ([root], Set<String>())
        while let type = open.popLast() {
            guard !type.isCustom, type.attributes["guarded"] == nil else { continue }
            let inner =
                type.allFields.compactMap { self[$0.type.element] }
                + type.value.split(separator: " ").compactMap { self[String($0)] }
            open += inner.filter { seen.insert($0.name).inserted }
        }
        return seen.contains(root.name)
    }

    private func attributeProblems(_ type: Declaration) -> [String] {
        let traits = Set(all(.trait).map(\.name))
        func unknown(_ attributes: Attributes, _ allowed: Set<String>) -> [String] {
            attributes.keys.sorted().compactMap { name in
                guard allowed.contains(name) else { return "unknown attribute `\(name)`" }
                return traits.contains(name) && attributes[name] != ""
                    ? "`\(name)` takes no value" : nil
            }
        }
        guard type.kind != .rule else {
            return unknown(type.attributes, ["since", "js"])
                + (Int(type.attributes["since", default: ""]) == nil ? ["it needs `since`"] : [])
        }
        return unknown(type.attributes, Self.typeAttributes.union(traits))
            + type.cases.flatMap {
                let isFamily = family(of: $0) != nil
                return unknown(
                    $0.attributes, isFamily ? ["indirect"] : Self.caseAttributes.union(traits))
            }
    }

    private func fieldProblems(_ type: Declaration) -> [String] {
        var found: [String] = []
        let used = type.allFields.map(\.type) + type.cases.compactMap(\.value)
        for case .named(let name) in used.map(\.element) where self[name] == nil {
            found.append("unknown type `\(name)`")
        }
        for field in type.allFields where !type.isCustom && type.kind != .keys {
            let element = field.type.element
            let isString = element == .primitive(.text) || element == .primitive(.bytes)
            let hasLength = isString || field.type == .list(element)
            if ![element, .optional(element), .list(element)].contains(field.type)
                || isString && field.type != element
            {
                found.append("`\(field.name)` needs a structure for its inner value")
            } else if hasLength != (field.bound.flatMap(number) != nil) {
                found.append("`\(field.name)` \(hasLength ? "needs a known" : "takes no") limit")
            }
            if field.modifiers.contains("tail") || field.condition != nil {
                found.append("`\(field.name)` is conditional, so the type must be `custom`")
            }
        }
        return found
    }

    private func tagProblems(_ type: Declaration) -> [String] {
        guard type.kind != .keys else { return [] }
        let tags = type.cases.flatMap(\.tags)
        let unreachable = type.cases.filter { $0.tags.count > 1 }.flatMap { range in
            range.fields.compactMap { self[$0.type] }.flatMap(\.cases)
                .filter { $0.tags.count == 1 && !range.tags.contains($0.tag) }
                .map { "the tag of \($0.name) is outside \(range.tags)" }
        }
        return duplicates(in: tags).map { "the tag \($0) is used twice" } + unreachable
            // Decoders look ahead at tags as single bytes.
            + tags.filter { $0 > 127 }.map { "the tag \($0) is above 127" }
    }

    private var actionProblems: [String] {
        let rows = actions
        let names = rows.map(\.name) + leaves(of: "Event").map { "event " + $0.name }
        var found = duplicates(in: names).map { "the name `\($0)` is used twice" }
        for row in rows {
            let required = row.isAccountAction ? ["gas", "activity"] : []
            let missing = required.filter { row.leaf.inherited($0) == nil }
            found += ((row.since < 1 ? ["since"] : []) + missing).map {
                "\(row.name) needs `\($0)`"
            }
            if row.isProposalAction, row.proposalTags.isEmpty {
                found.append("\(row.name) is no case of `Decision`, so no proposal can contain it")
            }
            if row.leaf.member.attributes["js"]?.contains(" for ") == false {
                found.append("JavaScript has every action, so \(row.name) needs no `js`")
            }
            let fields = ["type"] + flattened(row.leaf.member.fields).map(\.publicName)
            found += duplicates(in: fields).map { "\(row.name) has two JSON fields `\($0)`" }
        }
        let records = all(.keys).flatMap(\.cases).filter { $0.attributes["js"] != nil }
        let shared =
            (rows.map(\.leaf.member) + records).flatMap { $0.fields.map(\.type) }
            + records.compactMap(\.value)
        return found
            + types(in: shared)
            .filter { $0.kind == .choice && $0.cases.map(\.tag) != Array($0.cases.indices) }
            .map { "JavaScript uses \($0.name), so its bytes must count up from 0" }
    }

    private var keyProblems: [String] {
        let keys = all(.keys).flatMap { group in group.cases.map { (module(of: group), $0) } }
        var found = duplicates(in: keys.map(\.1.publicName)).map { "two keys are named \($0)" }
        for (module, key) in keys {
            let twins = keys.filter { $0 == module && $1.tag == key.tag && $1.name != key.name }
            let isShared = twins.allSatisfy {
                $1.attributes["shares"] == key.name || key.attributes["shares"] == $1.name
            }
            let listed = key.attributes["key"]?.matches(of: /\w+/).map { String($0.0) }
            let needs = [
                ("a known module", module != nil), ("`->` and a type", key.value != nil),
                ("a kind of its own, below 255", isShared && key.tag < 255),
                (
                    "every field in `key`",
                    key.fields.allSatisfy { listed?.contains($0.name) ?? true }
                ),
            ]
            found += needs.filter { !$0.1 }.map { "the key \(key.name) needs \($0.0)" }
        }
        return found
    }

    private func duplicates<Item: Hashable>(in items: [Item]) -> [Item] {
        var seen: Set<Item> = []
        return items.filter { !seen.insert($0).inserted }
    }
}
