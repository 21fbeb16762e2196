import Chain

/// Finds storage and type mistakes that compile (<doc:WriteAContract#Build-checks>).
struct SourceCheck {
    private static let valueTypes: [String: ContractInterface.ValueType] = [
        "UInt8": .u8, "UInt64": .u64, "Bool": .bool, "Address": .address, "Asset": .asset,
        "Text": .text,
    ]

    private(set) var errors: [String] = []
    /// What the check could not decide about table numbers, and harmless findings.
    private(set) var warnings: [String] = []
    private var layouts: TypeLayouts

    init(sil: String) {
        let declarations = Declarations(sil: sil)
        layouts = TypeLayouts(declarations)
        if layouts.layout(of: "Address") == nil || declarations.descriptions["Address"] == nil {
            errors.append(
                "cannot check table keys and types with this toolchain or SDK; "
                    + "use the toolchain and the SDK directory that a new contract project gets")
        }
        for key in Set(declarations.tables.compactMap(\.key)).sorted() { checkKey(key) }
        checkNumbers(declarations.tables)
        for (name, text) in declarations.descriptions.sorted(by: <) {
            guard let type = declarations.types[name] else { continue }
            guard let fields = ContractInterface.fields(text) else {
                errors.append("`\(name).type` is malformed or names an unknown type")
                continue
            }
            if fields.first?.label != "" { checkDescription(fields, of: type, named: name) }
            checkSize(fields, of: name)
        }
    }

    private mutating func checkKey(_ key: String) {
        guard let layout = layouts.layout(of: key) else {
            return errors.append(
                "cannot check the table key `\(key)` for padding, so lookups could miss their "
                    + "entries; use a concrete, top-level type without optionals or enum payloads")
        }
        guard layout.hasPadding else { return }
        errors.append(
            "the table key `\(key)` has padding, so lookups can miss their entries; "
                + "order its fields from wide to narrow")
    }

    private mutating func checkNumbers(_ tables: [Declarations.Table]) {
        var owners: [String: [(name: String, isGlobal: Bool)]] = [:]
        for table in tables {
            guard let name = table.property else { continue }
            guard let number = table.number else {
                warnings.append("cannot check that the table number of `\(name)` is unique")
                continue
            }
            defer { owners[number, default: []].append((name, table.key == nil)) }
            if let other = owners[number]?.last(where: { $0.isGlobal == (table.key == nil) }) {
                errors.append(
                    "`\(other.name)` and `\(name)` both use table number \(number), so they can "
                        + "overwrite each other; give each its own number")
            } else if let other = owners[number]?.last {
                // A global's key is empty, so it cannot collide with a table's.
                warnings.append(
                    "`\(other.name)` and `\(name)` share table number \(number), so `contract "
                        + "table` lists them together")
            }
        }
        guard Set(owners.keys.map { $0.prefix { !$0.isNumber && $0 != "." } }).count > 1 else {
            return
        }
        warnings.append("cannot compare enum cases with other table numbers; use one enum for all")
    }

    private mutating func checkSize(_ fields: [ContractInterface.Field], of name: String) {
        let described = fields.compactMap(\.type.byteCount).reduce(0, +)
        guard let layout = layouts.layout(of: name), fields.last?.type != .bytes,
            layout.size != described
        else { return }
        if layout.hasPadding {
            warnings.append("`\(name)` has padding, so clients cannot decode it as an event")
        } else {
            errors.append("`\(name).type` describes \(described) bytes, not \(layout.size)")
        }
    }

    /// A label may rename a field, but may not name a different one.
    private mutating func checkDescription(
        _ described: [ContractInterface.Field], of type: Declarations.Nominal, named name: String
    ) {
        var actual: [Int: (name: String, type: String)] = [:]
        var offset = 0
        for field in type.fields {
            actual[offset] = field
            guard let size = layouts.layout(of: field.type)?.size else { break }
            offset += size
        }
        offset = 0
        for field in described {
            defer { offset += field.type.byteCount ?? 0 }
            guard field.type != .bytes, let found = actual[offset] else { continue }
            let isMoved =
                found.name != field.label && type.fields.contains { $0.name == field.label }
            guard isMoved || Self.valueTypes[found.type] ?? field.type != field.type else {
                continue
            }
            return errors.append(
                "`\(name).type` has `\(field.label): \(field.type.rawValue)` where the struct has "
                    + "`\(found.name): \(found.type)`; match the struct's order and types")
        }
    }
}
