import Chain
import Codec
import Foundation
import Testing

@testable import generate

/// Encodes values from the schema alone.
enum Encodings {
    typealias Encoding = (bytes: [UInt8], isValid: Bool)

    /// Empty if it has a mistake, which `GeneratedFileTests` reports.
    static let schema =
        (try? Schema(directory: Generate.repository.appending(path: "Sources/Schema"))) ?? Schema()
    private static let rows = schema.actions

    static func row(of type: ActionType) throws -> ActionRow {
        try #require(rows.first { $0.name == type.rawValue })
    }

    /// An action in which no field is empty.
    static func sample(of type: ActionType) throws -> Action {
        let leaf = try row(of: type).leaf
        let fields = schema.flattened(leaf.member.fields).flatMap { of($0)[1].bytes }
        return try Action(decoding: leaf.tags.map { UInt8($0) } + fields)
    }

    /// Varies one field at a time.
    static func of(_ fields: [Field]) -> [Encoding] {
        let all = fields.map { of($0) }
        let simplest = all.map { $0[0].bytes }
        return [(simplest.flatMap(\.self), true)]
            + all.enumerated().flatMap { index, encodings in
                encodings.dropFirst().map { bytes, isValid -> Encoding in
                    var parts = simplest
                    parts[index] = bytes
                    return (parts.flatMap(\.self), isValid)
                }
            }
    }

    /// The simplest valid value, then another valid one, then those at and above every bound.
    static func of(_ field: Field) -> [Encoding] {
        of(field.type, max: field.bound.flatMap(schema.number) ?? 0)
    }

    private static func of(_ type: FieldType, max: Int) -> [Encoding] {
        switch type {
        case .primitive(.text), .primitive(.bytes): lists(of: [([97], true)], max)
        case .primitive(.bool): (0...2).map { ([$0], $0 < 2) }
        case .primitive(let primitive): numbers(primitive.size)
        case .optional(let type): [([0], true)] + of(type, max: max).map { ([1] + $0, $1) }
        case .list(let type): lists(of: of(type, max: 0), max)
        case .named("Decision"): [([41, 0], true), ([41, 1], true)]
        case .named("Action"): [([6, 10], true), ([16, 2], true)]
        case .named("Permissions"): (0...4).map { ([1 << $0], $0 < 4) }
        case .named(let name): schema[name].map(of) ?? []
        }
    }

    private static func of(_ type: Declaration) -> [Encoding] {
        if type.kind == .id { return numbers(8) }
        if type.kind == .struct { return of(type.fields) }
        return schema.leaves(of: type.name).flatMap { leaf in
            of(leaf.member.fields).map { (leaf.tags.map { UInt8($0) } + $0, $1) }
        } + [([127], false)]
    }

    private static func numbers(_ count: Int) -> [Encoding] {
        [2, 3].map { ([$0] + [UInt8](repeating: 0, count: count - 1), true) }
    }

    private static func lists(of items: [Encoding], _ max: Int) -> [Encoding] {
        let full = [max, max + 1].map { count -> Encoding in
            var writer = ByteWriter()
            writer.writeULEB128(UInt32(count))
            return (
                writer.bytes + repeatElement(items[0].bytes, count: count).joined(), count == max
            )
        }
        return [([0], true)] + items.map { ([1] + $0, $1) } + full
    }
}
