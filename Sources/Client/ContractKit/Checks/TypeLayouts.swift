/// Computes how Swift lays out a contract's types in memory, which is how the SDK encodes them.
struct TypeLayouts {
    struct Layout {
        var size = 0
        var alignment = 1
        var hasPadding = false
    }

    /// The chain stores nothing larger.
    private static let sizeMax = 4_096
    private static let scalarSizes = [
        "Bool": 1, "UInt8": 1, "Int8": 1, "UInt16": 2, "Int16": 2, "UInt32": 4, "Int32": 4,
        "UInt64": 8, "Int64": 8, "UInt": 8, "Int": 8, "UInt128": 16, "Int128": 16,
    ]

    private let types: [String: Declarations.Nominal]
    private var known: [String: Layout?] = [:]

    init(_ declarations: Declarations) {
        types = declarations.types
    }

    /// Nil for optionals, enums with associated values, and local or unbound generic types.
    mutating func layout(of type: String, depth: Int = 0) -> Layout? {
        if let size = Self.scalarSizes[type] { return Layout(size: size, alignment: size) }
        if let layout = known[type] { return layout }
        known[type] = .some(nil)
        guard depth < 32, let members = members(of: type) else { return nil }
        var whole = Layout()
        for member in members {
            guard let part = layout(of: member, depth: depth + 1), whole.size <= Self.sizeMax else {
                return nil
            }
            let gap = (part.alignment - whole.size % part.alignment) % part.alignment
            whole.size += gap + part.size
            whole.alignment = max(whole.alignment, part.alignment)
            whole.hasPadding = whole.hasPadding || part.hasPadding || gap > 0
        }
        known[type] = whole
        return whole
    }

    private func members(of type: String) -> [String]? {
        guard !type.hasSuffix("?") else { return nil }
        if type.hasPrefix("(") {
            return Declarations.list(type.dropFirst().dropLast())
                .map { String($0.trimmingPrefix(/\w+:\s/)) }
        }
        let name = String(type.prefix { $0 != "<" })
        let arguments = Declarations.list(type.dropFirst(name.count + 1).dropLast())
        if name == "InlineArray", arguments.count == 2, let count = UInt16(arguments[0]) {
            return Array(repeating: arguments[1], count: Int(count))
        }
        guard let nominal = types[name], !nominal.hasPayload else { return nil }
        guard !nominal.isEnum else {
            return nominal.caseCount < 2 ? [] : [nominal.caseCount > 256 ? "UInt16" : "UInt8"]
        }
        let bound = Dictionary(zip(nominal.parameters, arguments)) { $1 }
        return nominal.fields.map { field in
            field.type.replacing(/[\w.]+/) { bound[String($0.output)] ?? String($0.output) }
        }
    }
}
