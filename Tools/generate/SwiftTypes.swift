/// The types of the `Chain` target, with their canonical encodings.
struct SwiftTypes {
    private static let decoder = "public init(from reader: inout ByteReader) throws(DecodeError)"
    private static let encoder = "public func encode(into writer: inout ByteWriter)"

    let schema: Schema

    func lines(of file: String) -> [String] {
        schema.declarations.filter { $0.file == file && !$0.isCustom }.map(declare).spaced
    }

    private func declare(_ type: Declaration) -> [String] {
        var path = type.name.split(separator: ".").map(String.init)
        let name = path.removeLast()
        let indirect = type.attributes["indirect"] == nil ? "" : "indirect "
        let codable = "CanonicalCodable, Hashable, Sendable"
        let lines: [String] =
            switch type.kind {
            case .struct: structure(type).block("public struct \(name): \(codable)")
            case .enum: enumeration(type).block("public \(indirect)enum \(name): \(codable)")
            case .choice: choice(type).block("public enum \(name): UInt8, CaseIterable, \(codable)")
            case .modules: choice(type).block("public enum \(name): UInt16, CaseIterable, Sendable")
            case .id:
                ["public let value: UInt64", "public init(_ value: UInt64) { self.value = value }"]
                    .block("public struct \(name): Quantity")
            case .limit: ["public static let \(name) = \(type.value)"]
            case .rule:
                ["self >= " + type.attributes["since", default: ""].revision]
                    .block("public var \(name): Bool")
            case .keys, .trait: []
            }
        guard !lines.isEmpty else { return [] }
        let outer = type.kind == .rule ? "Revision" : path.joined(separator: ".")
        let documented = type.doc.comment + lines
        return outer.isEmpty ? documented : documented.block("extension \(outer)")
    }

    private func structure(_ type: Declaration) -> [String] {
        let properties = type.fields.flatMap { field in
            let isVariable = field.modifiers.contains("var")
            let access = field.modifiers.contains("internal") ? "public internal(set)" : "public"
            return field.doc.comment + [
                "\(access) \(isVariable ? "var" : "let") \(field.name): \(field.type.swift)"
                    + (isVariable ? initialValue(of: field) : "")
            ]
        }
        let parameters = type.fields.map {
            "\($0.isLabeled ? "" : "_ ")\($0.name): \($0.type.swift)\(initialValue(of: $0))"
        }
        let initializer = type.fields.map { "self.\($0.name) = \($0.name)" }
            .block("public init(\(parameters.list))")
        return [
            properties, type.attributes["customInit"] == nil ? initializer : [],
            type.fields.map { "\($0.name) = \(read($0))" }.block(Self.decoder),
            type.fields.map(write).block(Self.encoder),
        ].spaced
    }

    private func initialValue(of field: Field) -> String {
        field.defaultValue.map { " = " + $0 } ?? ""
    }

    private func enumeration(_ type: Declaration) -> [String] {
        let reads = type.cases.map { member in
            let isRange = member.tags.count > 1
            let values = member.fields.map {
                $0.argument(isRange ? "try \($0.type.swift)(tag: tag, from: &reader)" : read($0))
            }
            return "case \(isRange ? "\(member.tags)" : "\(member.tag)"): "
                + "self = \(member.call(values))"
        }
        let unknown = "default: throw .unknownTag(type: \"\(type.name)\", tag: UInt64(tag))"
        let writes = type.cases.flatMap { member in
            let tag = member.tags.count > 1 ? [] : ["writer.writeULEB128(\(member.tag))"]
            return ["case \(member.pattern):"]
                + (tag + member.fields.map(write)).map { "    " + $0 }
        }
        let decoder = ["try self.init(tag: reader.readULEB128(), from: &reader)"]
        return [
            type.cases.flatMap(\.declaration),
            type.attributes["guarded"] == nil ? decoder.block(Self.decoder) : [],
            (reads + [unknown]).switching(on: "tag")
                .block("init(tag: UInt32, from reader: inout ByteReader) throws(DecodeError)"),
            writes.switching(on: "self").block(Self.encoder),
        ].spaced
    }

    private func choice(_ type: Declaration) -> [String] {
        [
            type.cases.flatMap { $0.doc.comment + ["case \($0.name.escaped) = \($0.tag)"] },
            type.cases.map { "case .\($0.name): \"\($0.publicName)\"" }.switching(on: "self")
                .block("public var name: String"),
        ].spaced
    }

    private func read(_ field: Field) -> String {
        let limit = "limit: " + (field.bound ?? "")
        return switch field.type {
        case .primitive(.text): "try reader.readString(\(limit))"
        case .primitive(.bytes): "try reader.readByteVector(\(limit))"
        case .primitive(.rest): "try reader.readBytes(count: reader.remaining)"
        case .primitive, .named: "try \(field.type.swift)(from: &reader)"
        case .optional: "try reader.readOptional()"
        case .list(let type):
            "try reader.readList(\(limit), minimumElementSize: \(schema.minimumSize(of: type)))"
        }
    }

    private func write(_ field: Field) -> String {
        let method =
            switch field.type {
            case .primitive(.text): "writeString"
            case .primitive(.bytes): "writeByteVector"
            case .primitive(.rest): "writeBytes"
            case .primitive, .named: "write"
            case .optional: "writeOptional"
            case .list: "writeList"
            }
        return "writer.\(method)(\(field.name.escaped))"
    }
}
