import Foundation

/// The specification's encoding tables, with the schema's `///` comments as their notes.
struct EncodingPages {
    /// Where the cited pages are that the ledger's specification does not contain.
    private static let otherDirectories = ["Leaders": "../../../Consensus/Specification"]

    let schema: Schema

    var actions: String {
        let signed = schema.actions.filter(\.isAccountAction)
        let proposed = schema.actions.filter { !$0.proposalTags.isEmpty }
            .sorted { $0.proposalTags.lexicographicallyPrecedes($1.proposalTags) }
        let columns = "Tags|Action|Fields|Since|Allowed in|Session|Repeatable|Gas|Pause|Notes"
        let accountTables = families(signed, \.leaf, columns) { action in
            let gas = action.leaf.inherited("gas").flatMap(schema.number).map(grouped)
            return cells(action.leaf, tags: action.leaf.tags) + [
                "\(action.since)", action.places.list, action.session ?? "",
                action.traits.contains("isRepeatable") ? "yes" : "", gas ?? "",
                action.leaf.inherited("pause") ?? "",
            ]
        }
        let proposalTables = families(proposed, \.leaf, "Tags|Action|Fields|Since|Notes") {
            cells($0.leaf, tags: $0.proposalTags) + ["\($0.since)"]
        }
        return page(
            "Action encoding", "The tags, fields and rules of every action", see: "Actions",
            ["## Account actions"] + accountTables + ["## Proposal actions"] + proposalTables)
    }

    var events: String {
        let tables = families(schema.leaves(of: "Event"), \.self, "Tags|Event|Fields|Notes") {
            cells($0, tags: $0.tags)
        }
        return page(
            "Event encoding", "The tags and fields of every event", see: "Receipts",
            ["## Events"] + tables)
    }

    var keys: String {
        let sections = schema.all(.modules).flatMap(\.cases).flatMap { module in
            let groups = schema.all(.keys).filter { schema.module(of: $0) == module.tag }
            let rows = groups.flatMap(\.cases).sorted { $0.tag < $1.tag }.map { key in
                [
                    "\(key.tag)", "`\(key.publicName)`",
                    schema.parts(of: key).map(part).joined(separator: " · "),
                    key.value.map(name) ?? "", prose(key.doc),
                ]
            }
            return [
                "## Module \(module.tag): \(module.name)", prose(groups.flatMap(\.doc)),
                table("Kind|Name|Key|Value|Notes", rows),
            ]
        }
        return page("State layout", "Every state key with its value", see: "State-keys", sections)
    }

    var types: String {
        let listed = ["Action", "Decision", "Event"].flatMap(schema.leaves).map(\.owner.name)
        let types = [.struct, .enum, .choice, .id].flatMap(schema.all)
            .filter { !listed.contains($0.name) }.sorted { $0.name < $1.name }
        return page(
            "Type encoding", "The types within actions, events and state records",
            see: "Canonical-encoding", types.flatMap { ["## `\($0.name)`"] + describe($0) })
    }

    private func describe(_ type: Declaration) -> [String] {
        if type.kind == .id { return [prose(type.doc + ["It is a `u64`."])] }
        let fields = type.fields.map { ["`\($0.publicName)`", encoding($0), prose($0.doc)] }
        let choices = type.cases.map { ["\($0.tag)", "`\($0.publicName)`", prose($0.doc)] }
        let variants = schema.leaves(of: type.name).map { cells($0, tags: $0.tags) + [notes($0)] }
        return [
            prose(type.doc), table("Field|Type|Notes", fields),
            type.kind == .choice
                ? table("Byte|Name|Notes", choices) : table("Tags|Variant|Fields|Notes", variants),
        ]
    }

    /// One table for each enumeration that declares some of the items. A row ends with its notes.
    private func families<Item>(
        _ items: [Item], _ leaf: (Item) -> Leaf, _ columns: String, row: (Item) -> [String]
    ) -> [String] {
        var seen: Set<String> = []
        return items.map(leaf).filter { seen.insert($0.owner.name).inserted }.flatMap { first in
            let rows = items.filter { leaf($0).owner.name == first.owner.name }
                .map { row($0) + [notes(leaf($0))] }
            let heading = first.path.count == 1 ? "" : "### `\(first.owner.name)`"
            return [heading, prose(first.owner.doc), table(columns, rows)]
        }
    }

    private func cells(_ leaf: Leaf, tags: [Int]) -> [String] {
        let fields = schema.flattened(leaf.member.fields).map {
            "`\($0.publicName)` \(encoding($0))"
        }
        return [tags.map(String.init), ["`\(leaf.name)`"], fields].map {
            $0.joined(separator: " · ")
        }
    }

    /// Also links the structures whose fields the row lists, because these have their own notes.
    private func notes(_ leaf: Leaf) -> String {
        let spread = leaf.member.fields.filter(\.isSpread).map { name($0.type) }
        return prose(leaf.member.doc + (spread.isEmpty ? [] : ["See \(spread.list)."]))
    }

    private func part(_ part: KeyPart) -> String {
        switch part {
        case .byte(let byte): String(format: "`%02x`", byte)
        case .field(let path, let type, let isDescending):
            "`\(isDescending ? "~" : "")\(path)` \(name(type))"
                + (schema[type]?.attributes["key"].map { " as \($0)" } ?? "")
        }
    }

    private func encoding(_ field: Field) -> String {
        let condition = field.modifiers.contains("tail") ? "bytes remain" : field.condition
        return name(field.type)
            + (field.bound.flatMap(schema.number).map { " ≤ " + grouped($0) } ?? "")
            + (condition.map { ", if " + $0 } ?? "")
    }

    private func name(_ type: FieldType) -> String {
        switch type {
        case .primitive(let primitive): primitive.rawValue
        case .named("Action"): "[account action](ActionEncoding.md#account-actions)"
        case .named("Decision"): "[proposal action](ActionEncoding.md#proposal-actions)"
        case .named(let name):
            "[`\(name)`](TypeEncoding.md#\(name.lowercased().replacing(/\W/, with: "")))"
        case .optional(let type): name(type) + "?"
        case .list(let type): "[\(name(type))]"
        }
    }
}

// Markdown.
extension EncodingPages {
    private func page(_ title: String, _ topic: String, see: String, _ body: [String]) -> String {
        let rules = "\(topic). For the notation, see \(link("StateAndEncoding", see))."
        let blocks = ["# \(title)", "<!-- \(Generate.notice) -->", rules] + body
        return blocks.filter { !$0.isEmpty }.joined(separator: "\n\n") + "\n"
    }

    /// Without columns that are empty in every row.
    private func table(_ columns: String, _ rows: [[String]]) -> String {
        let head = columns.components(separatedBy: "|")
        let used = head.indices.filter { column in rows.contains { !$0[column].isEmpty } }
        let lines = ([head, head.map { _ in "---" }] + rows).map { row in
            "|" + used.map { row[$0].isEmpty ? " |" : " \(row[$0]) |" }.joined()
        }
        return rows.isEmpty ? "" : lines.lines
    }

    /// A comment as one line, with links in place of its citations.
    private func prose(_ doc: [String]) -> String {
        // The colon is escaped, so that the check of citations skips this pattern.
        doc.filter { !$0.isEmpty }.joined(separator: " ")
            .replacing(/<doc\:(\w+)#?([\w-]*)>/) { link(String($0.1), String($0.2)) }
    }

    private func link(_ page: String, _ heading: String) -> String {
        let path = "\(Self.otherDirectories[page, default: ".."])/\(page).md"
        guard !heading.isEmpty else { return "[\(page)](\(path))" }
        return "[\(heading.replacing("-", with: " "))](\(path)#\(heading.lowercased()))"
    }

    private func grouped(_ number: Int) -> String {
        number < 1_000
            ? "\(number)" : grouped(number / 1_000) + String(format: ",%03d", number % 1_000)
    }
}
