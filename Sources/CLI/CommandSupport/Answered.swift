import API
import Foundation
import Terminal

/// What a node answered: what it means, and as it was sent, which may say more than this program
/// knows and goes to scripts unchanged, but for `addingStreamDates`.
@dynamicMemberLookup
package struct Answered<Value: Codable & Sendable>: JSONConvertible {
    package let value: Value
    package let json: JSON

    /// - Throws: `node.answer` if the value is another one, or lacks something.
    package init(_ json: JSON) throws {
        self.json = json.addingStreamDates()
        do {
            value = try JSONDecoder().decode(Value.self, from: Data(json.compact.utf8))
        } catch {
            throw CommandError(
                "node.answer", "cannot decode the node's response",
                hint: "check that the node and the CLI run compatible versions", exit: .notReached)
        }
    }

    private init(_ value: Value, _ json: JSON) {
        self.value = value
        self.json = json
    }

    /// The items of a list, each with what was sent of it.
    package func each<Item>(_ items: KeyPath<Value, [Item]>) -> [Answered<Item>] {
        zip(value[keyPath: items], json["items"]?.items ?? []).map { Answered<Item>($0, $1) }
    }

    package subscript<Field>(dynamicMember path: KeyPath<Value, Field>) -> Field {
        value[keyPath: path]
    }
}

/// An answer about a key or an account, which stands in front of it.
package struct Owned<Value: Codable & Sendable>: JSONConvertible {
    /// What the owner is called in JSON: `name` or `account`.
    package let field: String
    package let owner: String
    package let answer: Answered<Value>

    package init(field: String, owner: String, answer: Answered<Value>) {
        self.field = field
        self.owner = owner
        self.answer = answer
    }

    package var json: JSON {
        guard case .object(let members) = answer.json else { return answer.json }
        return .object([.init(field, .string(owner))] + members)
    }
}

/// What a node sent as a text, without what could steer a terminal: a node may lie.
package func printable(_ value: some TextForm) -> String { printable(value.formText) }

extension JSON {
    /// A part of an answer, as nodes send it.
    package init(sent part: some Encodable) {
        self = (try? JSON(parsing: API.json(part))) ?? .null
    }

    /// The values of all fields of a name, at whatever depth; the outer ones first.
    package func values(named name: String) -> [JSON] {
        var found: [JSON] = []
        var level = [self]
        while !level.isEmpty {
            found += level.compactMap { $0[name] }
            level = level.flatMap { value -> [JSON] in
                guard case .object(let members) = value else { return value.items ?? [] }
                return members.map(\.value)
            }
        }
        return found
    }

    /// For people, who need no quotes around a text.
    package var shown: String {
        switch self {
        case .null: "-"
        case .string(let value): printable(value)
        case .number, .bool, .array, .object: printable(compact)
        }
    }
}
