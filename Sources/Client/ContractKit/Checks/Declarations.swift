import Foundation

/// A contract's types and tables, read from the compiler's raw SIL.
///
/// Embedded Swift has no reflection, and SIL has inferred types and aliases already resolved.
struct Declarations {
    struct Nominal {
        let isEnum: Bool
        let parameters: [String]
        var fields: [(name: String, type: String)] = []
        var caseCount = 0
        var hasPayload = false
    }

    /// One call of the initialiser of `Table` or `Global`.
    struct Table {
        /// Nil inside a function.
        let property: String?
        /// Nil for a `Global`.
        let key: String?
        /// Digits or an enum case; nil if the number is computed.
        let number: String?
    }

    private struct Function {
        let name: String
        let symbol: Substring
        /// By the register that each defines.
        var instructions: [Substring: Substring] = [:]
        /// The register that is stored or returned first.
        var result: Substring?
    }

    /// By qualified name.
    private(set) var types: [String: Nominal] = [:]
    /// The literal `type` of each `Value`, by qualified name.
    private(set) var descriptions: [String: String] = [:]
    private(set) var tables: [Table] = []
    private var functions: [Function] = []

    init(sil: String) {
        let lines = sil.utf8.split(separator: UInt8(ascii: "\n")).map { Substring($0) }
        readTypes(lines.dropFirst().prefix { !$0.hasPrefix("sil") })
        readFunctions(lines)
        for function in functions {
            readDescription(function)
            readTables(function)
        }
    }

    /// Splits at the commas that are outside any brackets.
    static func list(_ text: some StringProtocol) -> [String] {
        var depth = 0
        return String(text).split { character in
            depth += "<([".contains(character) ? 1 : ">)]".contains(character) ? -1 : 0
            return character == "," && depth == 0
        }.map { $0.trimmingCharacters(in: .whitespaces) }
    }

    private mutating func readTypes(_ lines: ArraySlice<Substring>) {
        let opening = /(struct|enum|extension) ([^ <]+)(?:<(.*?)>)?/
        let field = /(?:var|let) ([^:]+): (.+?)(?: \{.*\})?$/
        var scope: [String] = []
        for line in lines.map({ $0.drop { $0 == " " } }) {
            let name = scope.joined(separator: ".")
            if line.hasSuffix("{") {
                let match = line.firstMatch(of: opening)
                scope.append(String(match?.2 ?? ""))
                guard let match, match.1 != "extension" else { continue }
                types[scope.joined(separator: ".")] = Nominal(
                    isEnum: match.1 == "enum", parameters: Self.list(match.3 ?? ""))
            } else if line == "}" {
                _ = scope.popLast()
            } else if line.hasPrefix("case ") {
                types[name]?.caseCount += Self.list(line).count
                if line.contains("(") { types[name]?.hasPayload = true }
            } else if line.contains("@_hasStorage"), !line.contains(" static "),
                let match = line.firstMatch(of: field)
            {
                types[name]?.fields.append((match.1.filter { $0 != "`" }, String(match.2)))
            }
        }
    }

    private mutating func readFunctions(_ lines: [Substring]) {
        var comment: Substring = ""
        for line in lines {
            if line.hasPrefix("// "), !line.hasPrefix("// Isolation") {
                comment = line.dropFirst(3)
            } else if line.hasPrefix("sil ") {
                functions.append(Function(name: String(comment), symbol: line.word(from: "@")))
            } else if let last = functions.indices.last {
                if line.hasPrefix("  %") {
                    let register = line.word(from: "%")
                    functions[last].instructions[register] = line[register.endIndex...].dropFirst(3)
                } else if line.hasPrefix("  store ") || line.hasPrefix("  return ") {
                    functions[last].result = functions[last].result ?? line.word(from: "%")
                }
            }
        }
    }

    private mutating func readDescription(_ function: Function) {
        // A stored property's getter leads to its literal too.
        guard function.name.hasPrefix("static "), function.name.hasSuffix(".type.getter") else {
            return
        }
        let name = function.name.dropFirst("static ".count).dropLast(".type.getter".count)
        descriptions[String(name)] = constant(function.result, in: function)
    }

    private mutating func readTables(_ function: Function) {
        let initializers = [
            "one-time initialization function for ", "variable initialization expression of ",
        ]
        let prefix = initializers.first { function.name.hasPrefix($0) }
        let isProperty = prefix != nil || function.name.hasSuffix(".getter")
        for call in function.instructions.values.filter({ $0.hasPrefix("apply ") }).sorted() {
            let callee = function.instructions[call.word(from: "%")]?.word(from: "@") ?? ""
            let isTable = callee.hasPrefix("@$e8Contract5TableVy")
            guard isTable || callee.hasPrefix("@$e8Contract6GlobalVy"), callee.hasSuffix("cfC"),
                let match = call.firstMatch(of: /<(.+?)>\((%[^)]*)\)/)
            else { continue }
            // A `Global` is returned through its first argument.
            let number = match.2.split(separator: ", ").dropFirst(isTable ? 0 : 1).first
            let name = String(function.name.trimmingPrefix(prefix ?? "")).replacing(
                ".getter", with: "")
            tables.append(
                Table(
                    property: isProperty ? name.replacing("static ", with: "") : nil,
                    key: isTable && !function.name.hasPrefix("Global.")
                        ? Self.list(match.1).first : nil,
                    number: constant(number, in: function)))
        }
    }

    /// Follows a register back to a literal or an enum case, through named constants.
    private func constant(_ register: Substring?, in function: Function, depth: Int = 0) -> String?
    {
        guard depth < 32, let register, let text = function.instructions[register] else {
            return nil
        }
        func follow(_ register: Substring?, in function: Function) -> String? {
            constant(register, in: function, depth: depth + 1)
        }
        switch text.prefix(while: { $0 != " " }) {
        case "integer_literal": return text.firstMatch(of: /, (\d+)/).map { String($0.1) }
        case "string_literal": return text.firstMatch(of: /"(.*)"/).map { String($0.1) }
        case "enum": return String(text.word(from: "#").dropFirst().prefix { $0 != "!" })
        case "load", "pointer_to_address": return follow(text.word(from: "%"), in: function)
        case "apply":
            let callee = function.instructions[text.word(from: "%")]?.word(from: "@") ?? ""
            if callee.contains("_builtin") || callee.contains("8rawValue") {
                return follow(text.drop { $0 != "(" }.word(from: "%"), in: function)
            }
            // The addressor of a constant refers to its one-time initialiser.
            let addressor = functions.first { $0.symbol == callee && callee.hasSuffix("vau") }
            let once = addressor?.instructions.values.first { $0.hasPrefix("function_ref") }
            return functions.first { $0.symbol == once?.word(from: "@") }
                .flatMap { follow($0.result, in: $0) }
        default: return nil
        }
    }
}

extension Substring {
    /// The first register, symbol or member, by its sigil.
    fileprivate func word(from sigil: Character) -> Substring {
        drop { $0 != sigil }.prefix { !" ,()<".contains($0) }
    }
}
