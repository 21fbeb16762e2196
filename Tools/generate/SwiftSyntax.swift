// Pieces of Swift source that all of its generators use.

extension [String] {
    var lines: String { joined(separator: "\n") }
    var list: String { joined(separator: ", ") }

    /// Lines of a documentation comment.
    var comment: [String] { map { $0.isEmpty ? "///" : "/// " + $0 } }

    /// These lines between braces, after a head.
    func block(_ head: String) -> [String] {
        [head + " {"] + map { $0.isEmpty ? "" : "    " + $0 } + ["}"]
    }

    /// A `switch` with these cases.
    func switching(on subject: String) -> [String] { ["switch \(subject) {"] + self + ["}"] }
}

extension [[String]] {
    /// Groups of lines, with an empty line between them.
    var spaced: [String] { filter { !$0.isEmpty }.joined(separator: [""]).map(\.self) }
}

extension String {
    /// The name as a Swift identifier.
    var escaped: String { ["operator", "protocol", "default"].contains(self) ? "`\(self)`" : self }

    /// `.one` for the protocol version 1.
    var revision: String {
        let names = ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]
        return "." + (names.enumerated().first { "\($0.offset + 1)" == self }?.element ?? self)
    }
}

extension Case {
    /// `.name(a, b)`, or `.name` without arguments.
    func call(_ arguments: [String]) -> String {
        arguments.isEmpty ? ".\(name)" : ".\(name)(\(arguments.list))"
    }

    /// Binds each field to its name.
    var pattern: String { call(fields.map { "let \($0.name.escaped)" }) }

    var declaration: [String] {
        let values = fields.map { $0.argument($0.type.swift) }
        let keyword = attributes["indirect"] == nil ? "case" : "indirect case"
        return doc.comment
            + ["\(keyword) \(name.escaped)\(values.isEmpty ? "" : "(\(values.list))")"]
    }
}

extension Field {
    func argument(_ value: String) -> String { isLabeled ? "\(name): \(value)" : value }
}

extension FieldType {
    var swift: String {
        switch self {
        case .primitive(let primitive): primitive.swift
        case .named(let name): name
        case .optional(let type): type.swift + "?"
        case .list(let type): "[\(type.swift)]"
        }
    }
}

extension Primitive {
    fileprivate var swift: String {
        switch self {
        case .u8, .u16, .u32, .u64, .u128: "UInt" + rawValue.dropFirst()
        case .i64: "Int64"
        case .power: "UInt64"
        case .bool, .amount, .height, .epoch, .view, .address, .signature:
            rawValue.prefix(1).uppercased() + rawValue.dropFirst()
        case .time: "Timestamp"
        case .hash: "Digest"
        case .key: "PublicKey"
        case .p256: "P256Key"
        case .text: "String"
        case .bytes, .rest, .bits512: "[UInt8]"
        }
    }
}
