import Terminal

@testable import API
@testable import CommandSupport

/// What a node would answer: the least value in every field, but for what a test says.
enum Sample {
    /// - Parameter changes: a JSON text with the fields that matter. Where a field is null else, an
    ///   object in its place has to be whole.
    static func answer<Value>(
        _ changes: String = "{}", of type: Value.Type = Value.self
    ) throws -> Answered<Value> {
        try Answered(try json(type, JSON(parsing: changes)))
    }

    static func value<Value: Codable & Sendable>(
        _ changes: String = "{}", of type: Value.Type = Value.self
    ) throws -> Value {
        try answer(changes, of: type).value
    }

    /// As the node sends it.
    static func text(_ type: any Codable.Type, _ changes: String = "{}") throws -> String {
        try json(type, JSON(parsing: changes)).compact
    }

    /// A list as a part of another answer.
    static func texts(_ type: any Codable.Type, _ changes: String) throws -> String {
        let items = try JSON(parsing: "[\(changes)]").items ?? []
        return JSON.array(try items.map { try json(type, $0) }).compact
    }

    private static let plainProposal = """
        {"options": null, "optionDryRuns": null, "slates": null, "winner": null, "winners": null,
         "discussion": null, "comments": null, "revisions": null, "election": null,
         "tally": {"ranked": null, "approval": null, "tie": null}}
        """

    private static func json(_ type: any Codable.Type, _ changes: JSON) throws -> JSON {
        let least = try type.init(from: FieldReader(book: nil, form: changes["type"]?.text))
        // The reader fills optional fields, which would make every proposal a ranked draft.
        let plain = try JSON(parsing: plainProposal)
        let sample = JSON(sent: least)
        return merge(changes, into: least is ProposalJSON ? merge(plain, into: sample) : sample)
    }

    private static func merge(_ changes: JSON, into json: JSON) -> JSON {
        guard case .object(let new) = changes, case .object(let old) = json else { return changes }
        let kept = old.map { member in
            JSON.Member(
                member.name,
                changes[member.name].map { merge($0, into: member.value) } ?? member.value)
        }
        return .object(kept + new.filter { json[$0.name] == nil })
    }
}
