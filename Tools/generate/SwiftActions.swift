/// `ActionType`, and the definition of each action.
struct SwiftActions {
    let schema: Schema

    var lines: [String] {
        let rows = schema.actions
        let members = [
            rows.map { "case \($0.name)" },
            rows.map { "case .\($0.name): \(definition(of: $0))" }.switching(on: "self")
                .block("public var definition: ActionDefinition"),
            ["/// The tags of each action that contains proposal actions."]
                + [tags("withDecisions", of: rows, containing: "Decision")],
            ["/// The tags of each action that contains account actions."]
                + [tags("withActions", of: rows, containing: "Action")],
        ]
        let owners = schema.all(.enum).filter { type in
            rows.contains { $0.leaf.path.contains { $0.owner.name == type.name } }
        }
        let type =
            ["/// Every account action and proposal action, by its `type` in the API."]
            + members.spaced.block("public enum ActionType: String, CaseIterable, Sendable")
        return ([type, traits] + owners.map(actionType)).spaced
    }

    private func definition(of row: ActionRow) -> String {
        func set(_ names: [String]) -> String { "[\(names.map { "." + $0 }.list)]" }
        let activity = row.leaf.inherited("activity")?.split(separator: " ").map(String.init)
        let arguments = [
            "since: " + "\(row.since)".revision, "places: " + set(row.places),
            "permission: " + (row.session.map { "." + $0 } ?? "nil"), "traits: " + set(row.traits),
            "gas: " + (row.leaf.inherited("gas") ?? "0"), "activity: " + set(activity ?? []),
            "pausedBy: " + (row.leaf.inherited("pause").map { "." + $0 } ?? "nil"),
        ]
        return "ActionDefinition(\(arguments.list))"
    }

    private func tags(_ name: String, of rows: [ActionRow], containing type: String) -> String {
        let found = rows.filter { row in
            schema.types(in: row.leaf.member.fields.map(\.type)).contains { $0.name == type }
        }
        return "static let \(name): [[UInt8]] = \(found.map(\.leaf.tags))"
    }

    private var traits: [String] {
        schema.all(.trait).enumerated().flatMap { bit, trait in
            trait.doc.comment
                + ["public static var \(trait.name): Self { Self(rawValue: 1 << \(bit)) }"]
        }.block("extension ActionDefinition.Traits")
    }

    private func actionType(of owner: Declaration) -> [String] {
        owner.cases.map { member in
            schema.family(of: member) == nil && member.tags.count == 1
                ? "case .\(member.name): .\(member.publicName)"
                : "case .\(member.name)(let action): action.actionType"
        }
        .switching(on: "self").block("public var actionType: ActionType")
        .block("extension \(owner.name)")
    }
}
