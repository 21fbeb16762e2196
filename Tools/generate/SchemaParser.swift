import Foundation

/// A mistake in the schema, and where it is.
struct SchemaError: Error, CustomStringConvertible {
    let description: String
}

extension Schema {
    /// Reads and checks every `.schema` file of a directory.
    init(directory: URL) throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        for name in names.sorted() where name.hasSuffix(".schema") {
            let text = try String(contentsOf: directory.appending(path: name), encoding: .utf8)
            try read(text, file: String(name.dropLast(".schema".count)))
        }
        try check()
    }

    mutating func read(_ text: String, file: String) throws(SchemaError) {
        for line in Line.all(in: text) {
            do {
                try add(line, file: file)
            } catch {
                throw SchemaError(description: "\(file).schema:\(line.number): \(error)")
            }
        }
    }

    private mutating func add(_ line: Line, file: String) throws(SchemaError) {
        var head = line.text
        var attributes: Attributes = [:]
        for var name in head.cut(" | ")?.components(separatedBy: " | ") ?? [] {
            let value = name.cut(" ") ?? ""
            guard attributes.updateValue(value, forKey: name) == nil else {
                throw SchemaError(description: "`\(name)` is given twice")
            }
        }
        guard line.isMember else {
            let (value, name) = (head.cut(" = "), head.cut(" "))
            guard let kind = Declaration.Kind(rawValue: head), let name else {
                throw SchemaError(description: "expected a declaration, such as `struct Name`")
            }
            return declarations.append(
                Declaration(
                    kind: kind, name: name, file: file, doc: line.doc, attributes: attributes,
                    value: value ?? ""))
        }
        guard let last = declarations.indices.last, declarations[last].file == file else {
            throw SchemaError(description: "a member needs a declaration above it")
        }
        if declarations[last].kind == .struct, attributes.isEmpty {
            declarations[last].fields.append(try Field(head, doc: line.doc))
        } else {
            declarations[last].cases.append(try Case(head, doc: line.doc, attributes: attributes))
        }
    }
}

/// A declaration or member, joined with its continuation lines.
private struct Line {
    let number: Int
    let isMember: Bool
    let doc: [String]
    var text: String

    static func all(in text: String) -> [Line] {
        var (lines, doc) = ([Line](), [String]())
        let all = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (index, line) in all.enumerated() {
            let text = line.trimmingCharacters(in: .whitespaces)
            let indentation = line.prefix(while: \.isWhitespace).count
            if text.hasPrefix("///") {
                doc.append(String(text.dropFirst(4)))
            } else if text.isEmpty || text.hasPrefix("//") {
                continue
            } else if indentation > 4, !lines.isEmpty {
                lines[lines.count - 1].text += " " + text
            } else {
                lines.append(
                    Line(number: index + 1, isMember: indentation > 0, doc: doc, text: text))
                doc = []
            }
        }
        return lines
    }
}

extension Case {
    fileprivate init(_ text: String, doc: [String], attributes: Attributes) throws(SchemaError) {
        let form = /(\d+)(?:\.\.\.(\d+))? (\w+)(?: as ([\w-]+))?(?:\((.+)\))?(?: -> (\S+))?/
        guard let (_, first, last, name, alias, list, value) = text.wholeMatch(of: form)?.output,
            let lower = Int(first), let upper = Int(last ?? first), lower <= upper
        else { throw SchemaError(description: "expected a case, such as `1 name(field: u8)`") }
        var fields: [Field] = []
        for field in list?.components(separatedBy: ", ") ?? [] { fields.append(try Field(field)) }
        self.init(
            tags: lower...upper, name: String(name), publicName: String(alias ?? name),
            fields: fields, value: value.map { FieldType(String($0)) }, doc: doc,
            attributes: attributes)
    }
}

extension Field {
    fileprivate init(_ text: String, doc: [String] = []) throws(SchemaError) {
        var head = text.hasPrefix("...") ? "_ content: " + text : text
        let (defaultValue, condition) = (head.cut(" = "), head.cut(" if "))
        let (bound, type) = (head.cut(" <= "), head.cut(": "))
        let form = /((?:(?:internal|var|tail|_) )*)(~?)(\w+)(?: as (\w+))?/
        guard let (_, modifiers, complement, name, alias) = head.wholeMatch(of: form)?.output else {
            throw SchemaError(description: "expected a field, such as `name: u8`, not `\(text)`")
        }
        self.init(
            name: String(name), publicName: String(alias ?? name),
            type: FieldType(String((type ?? String(name)).trimmingPrefix("..."))),
            modifiers: Set(modifiers.split(separator: " ").map(String.init)),
            isSpread: type?.hasPrefix("...") ?? false, isDescending: !complement.isEmpty,
            bound: bound, condition: condition, defaultValue: defaultValue, doc: doc)
    }
}

extension FieldType {
    fileprivate init(_ text: String) {
        if text.hasSuffix("?") {
            self = .optional(FieldType(String(text.dropLast())))
        } else if text.hasPrefix("["), text.hasSuffix("]") {
            self = .list(FieldType(String(text.dropFirst().dropLast())))
        } else {
            self = Primitive(rawValue: text).map(FieldType.primitive) ?? .named(text)
        }
    }
}

extension String {
    /// Removes the first separator and all that follows it, and returns what followed.
    fileprivate mutating func cut(_ separator: String) -> String? {
        guard let range = firstRange(of: separator) else { return nil }
        defer { self = String(self[..<range.lowerBound]) }
        return String(self[range.upperBound...])
    }
}
