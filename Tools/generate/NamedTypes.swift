import Chain

extension ActionType {
    /// The named types of all actions, each after those that it contains.
    static var namedTypes: [(name: String, type: ActionFieldType)] {
        var found: [(name: String, type: ActionFieldType)] = []
        for field in allCases.flatMap(\.definition.fields.all) {
            for case .named(let name, let type) in field.type.parts
            where !found.contains(where: { $0.name == name }) {
                found.append((name, type))
            }
        }
        return found
    }

    static func all(where isWanted: (ActionDefinition) -> Bool) -> [ActionType] {
        allCases.filter { isWanted($0.definition) }
    }
}

extension ActionFieldType {
    /// Every type that it contains, innermost first, and itself.
    var parts: [ActionFieldType] {
        let children: [ActionFieldType] =
            switch self {
            case .u8, .u16, .u32, .u64, .address, .fixed, .bytes, .text, .choice, .flags, .action:
                []
            case .optional(let type), .list(let type, _), .named(_, let type),
                .renamed(_, let type):
                [type]
            case .record(let fields): fields.all.map(\.type)
            case .variants(_, let variants): variants.flatMap(\.fields.all).map(\.type)
            }
        return children.flatMap(\.parts) + [self]
    }
}
