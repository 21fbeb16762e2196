import Chain

/// The specification's tables of actions.
enum EncodingPage {
    static var text: String {
        let signed = ActionType.all { $0.places != .proposal }.map { type in
            let definition = type.definition
            return row(
                tags(definition.tags), "`\(type.rawValue)`", list(definition.fields),
                definition.since.name, places(definition.places), definition.permission?.name ?? "",
                definition.isRepeatable ? "yes" : "")
        }
        let proposed = ActionType.all { $0.places.contains(.proposal) }
            .sorted {
                $0.definition.proposalTags.lexicographicallyPrecedes($1.definition.proposalTags)
            }
            .map { type in
                row(
                    tags(type.definition.proposalTags), "`\(type.rawValue)`",
                    list(type.definition.fields), type.definition.since.name)
            }
        let types = ActionType.namedTypes.map { row("*\($0.name)*", encoding($0.type)) }
        return """
            # Action encoding

            The tags and fields of every action. [State and encoding](StateAndEncoding.md#actions) \
            explains the notation and the values.

            <!-- \(Generate.notice) -->

            ## Account actions

            *Since* is the first protocol version. *Session* is the permission that a \
            [session key](Accounts.md#session-keys) needs; without one, only the account's signers \
            can sign the action. A duplicate of a *repeatable* action costs no more than its fee.

            | Tags | Action | Fields | Since | Allowed in | Session | Repeatable |
            |---|---|---|---|---|---|---|
            \(signed.joined(separator: "\n"))

            ## Proposal actions

            | Tags | Action | Fields | Since |
            |---|---|---|---|
            \(proposed.joined(separator: "\n"))

            ## Types

            | Type | Encoding |
            |---|---|
            \(types.joined(separator: "\n"))

            """
    }

    private static func row(_ cells: String...) -> String {
        "|" + cells.map { $0.isEmpty ? " |" : " \($0) |" }.joined()
    }

    private static func tags(_ tags: [UInt32]) -> String {
        tags.map(String.init).joined(separator: " · ")
    }

    private static func places(_ places: ActionDefinition.Places) -> String {
        [(ActionDefinition.Places.transaction, "transaction"), (.motion, "motion")]
            .filter { places.contains($0.0) }.map(\.1).joined(separator: ", ")
    }

    private static func list(_ fields: ActionFields) -> String {
        fields.all.map { name, type in
            if case .renamed(let other, _) = type { return "`\(other)` \(encoding(type))" }
            return "`\(name)` \(encoding(type))"
        }.joined(separator: " · ")
    }

    private static func encoding(_ type: ActionFieldType) -> String {
        func numbered(_ names: [String], _ value: (Int) -> Int) -> String {
            names.enumerated().map { "\(value($0)) \($1)" }.joined(separator: ", ")
        }
        switch type {
        case .u8: return "u8"
        case .u16: return "u16"
        case .u32: return "u32"
        case .u64: return "u64"
        case .address: return "address"
        case .fixed(let count): return "\(count) bytes"
        case .bytes(let max): return "[u8] ≤ \(grouped(max))"
        case .text(let max): return "text ≤ \(grouped(max))"
        case .optional(let type): return encoding(type) + "?"
        case .list(.record(let fields), let max): return "[\(list(fields))] ≤ \(max)"
        case .list(let type, let max): return "[\(encoding(type))] ≤ \(max)"
        case .choice(let names): return "u8 (\(numbered(names) { $0 }))"
        case .flags(let names): return "u8 (the sum of \(numbered(names) { 1 << $0 }))"
        case .record(let fields): return "(\(list(fields)))"
        case .variants(_, let variants):
            return variants.map { "\(tags($0.tags)) (\($0.name)) · \(list($0.fields))" }
                .joined(separator: "; or ")
        case .action(let place): return place == .proposal ? "proposal action" : "account action"
        case .named(let name, _): return "*\(name)*"
        case .renamed(_, let type): return encoding(type)
        }
    }

    private static func grouped(_ number: Int) -> String {
        number < 1_000
            ? "\(number)" : "\(number / 1_000),\("\(1_000 + number % 1_000)".dropFirst())"
    }
}
