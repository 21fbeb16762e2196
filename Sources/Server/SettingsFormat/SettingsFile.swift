import Chain
import Foundation
import TOMLKit
import Texts

/// The text of `althing.toml`: what it says, and how one value of it is changed while all that the
/// operator wrote around it stays.
package enum SettingsFile {
    // MARK: Reading

    /// Each key as `section.name` with its value as text; lists are separated by commas.
    package static func entries(of toml: String) throws(ConfigurationError) -> [(String, String)] {
        let root = try table(of: toml)
        var entries: [(String, String)] = []
        var problems: [String] = []
        for section in root.keys.sorted() {
            guard let table = root[section]?.table else {
                problems.append("\(section): expected a section [\(section)]")
                continue
            }
            for name in table.keys.sorted() {
                let key = "\(section).\(name)"
                if let text = table[name].flatMap({ text(of: $0) }) {
                    entries.append((key, text))
                } else {
                    problems.append(
                        "\(key): expected a quoted string, an integer, true, false or a list of "
                            + "strings"
                    )
                }
            }
        }
        guard problems.isEmpty else { throw ConfigurationError(problems: problems) }
        return entries
    }

    /// The strings of a file without sections, such as `client.toml`.
    package static func strings(of toml: String) throws(ConfigurationError) -> [String: String] {
        let root = try table(of: toml)
        var strings: [String: String] = [:]
        for key in root.keys.sorted() {
            guard let string = root[key]?.string else {
                throw ConfigurationError(problems: ["\(key): expected a quoted string"])
            }
            strings[key] = string
        }
        return strings
    }

    private static func table(of toml: String) throws(ConfigurationError) -> TOMLTable {
        try checkHeaders(of: toml)
        if let problem = SettingsScanner(Array(toml.utf8)).hazard {
            throw ConfigurationError(problems: [problem])
        }
        do {
            return try TOMLTable(string: toml)
        } catch let error as TOMLParseError {
            throw ConfigurationError(problems: ["\(error.source.begin): \(error.description)"])
        } catch {
            throw ConfigurationError(problems: ["invalid TOML: \(error)"])
        }
    }

    /// What a value says, with quotes or without; nil for values that no setting has.
    private static func text(of value: any TOMLValueConvertible) -> String? {
        switch value.type {
        case .string: return value.string
        case .int: return value.int.map { String($0) }
        case .bool: return value.bool.map { String($0) }
        case .array:
            let items = value.array?.map { $0.string }
            guard let items, !items.contains(nil) else { return nil }
            return items.compactMap(\.self).joined(separator: ",")
        case .table, .double, .date, .time, .dateTime: return nil
        }
    }

    /// The parser ends the process at some headers that are none, such as `[[[`; here only those of
    /// plain sections are needed.
    private static func checkHeaders(of toml: String) throws(ConfigurationError) {
        for (index, line) in toml.split(
            omittingEmptySubsequences: false, whereSeparator: \.isNewline
        ).enumerated() {
            let text = line.trimmingCharacters(in: .whitespaces)
            guard text.hasPrefix("[") else { continue }
            let code = text.prefix { $0 != "#" }.trimmingCharacters(in: .whitespaces)
            let name = code.dropFirst().dropLast().trimmingCharacters(in: .whitespaces)
            let isPlain = name.utf8.allSatisfy {
                (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0)
                    || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0)
            }
            guard code.hasSuffix("]"), !name.isEmpty, isPlain else {
                throw ConfigurationError(
                    problems: ["line \(index + 1): expected a section like [api]: \(text)"])
            }
        }
    }

    /// Release 0.1 took IPv6 addresses without brackets; the homes that have one go on.
    package static func bracketed(_ list: String) -> String {
        list.split(separator: ",", omittingEmptySubsequences: false).map { item in
            let start = item.firstIndex(of: "@").map { item.index(after: $0) } ?? item.startIndex
            guard let colon = item[start...].lastIndex(of: ":"), !item[start...].hasPrefix("["),
                item[start..<colon].contains(":")
            else { return String(item) }
            let endpoint = "[\(item[start..<colon])]\(item[colon...])"
            let isSound = EndpointText.problem(endpoint, isListener: true) == nil
            return isSound ? item[..<start] + endpoint : String(item)
        }.joined(separator: ",")
    }

    // MARK: Writing

    /// A basic string of TOML.
    package static func quoted(_ text: String) -> String {
        var result = "\""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\"", "\\": result += "\\\(scalar)"
            case _ where scalar.value < 0x20 || scalar.value == 0x7F:
                let digits = String(scalar.value, radix: 16)
                result += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result + "\""
    }

    /// A list of texts, one on each line. A text that was in the old list keeps its line and the
    /// comments on it and above it.
    package static func list(_ items: [String], after old: String) -> String {
        guard !items.isEmpty else { return "[]" }
        var kept: [String: [String]] = [:]
        var comments: [String] = []
        for line in old.split(whereSeparator: \.isNewline).map(String.init) {
            let parts = line.split(separator: "\"", omittingEmptySubsequences: false)
            if parts.count == 3, items.contains(String(parts[1])) {
                let hasComma = parts[2].drop { $0 == " " }.hasPrefix(",")
                let rest = hasComma ? String(parts[2]) : "," + parts[2].filter { $0 != "]" }
                let start = parts[0].filter { $0 != "[" }
                let indentation = start.isEmpty ? "    " : start
                kept[String(parts[1])] = comments + ["\(indentation)\"\(parts[1])\"\(rest)"]
                comments = []
            } else if line.drop(while: \.isWhitespace).hasPrefix("#") {
                comments.append(line)
            } else {
                comments = []
            }
        }
        let lines = items.flatMap { kept[$0] ?? ["    \(quoted($0)),"] } + comments
        return "[\n" + lines.map { $0 + "\n" }.joined() + "]"
    }

    /// The file with another value, which is TOML already, for `section.name`. What the operator
    /// wrote stays; a key or a section that is missing comes behind what is there.
    ///
    /// - Parameter value: for the old one, which is empty if there was none.
    package static func changing(_ toml: String, _ key: String, to value: (String) -> String)
        -> String
    {
        let names = key.split(separator: ".", maxSplits: 1).map(String.init)
        let lineEnd = toml.utf8.contains(UInt8(ascii: "\r")) ? "\r\n" : "\n"
        var scanner = SettingsScanner(Array(toml.utf8))
        var end: Int?
        while let entry = scanner.next() {
            guard entry.section == names[0] else { continue }
            if entry.name == names.last {
                return scanner.text(
                    replacing: entry.value, with: value(scanner.text(in: entry.value)))
            }
            end = entry.value.upperBound
        }
        let line = "\(names.last ?? key) = \(value(""))"
        guard let end else {
            let isOpen = !toml.isEmpty && toml.last?.isNewline != true
            return toml + (isOpen ? lineEnd : "") + lineEnd
                + "[\(names[0])]" + lineEnd + line + lineEnd
        }
        // Behind the line, with the comment that may end it.
        let place = scanner.endOfLine(from: end)
        return scanner.text(replacing: place..<place, with: lineEnd + line)
    }
}

/// Finds the keys of a file and the bytes of their values. It takes what it reads for sound TOML:
/// a command that changes a file by it reads the result again.
private struct SettingsScanner {
    struct Entry {
        let section: String
        /// Empty for the header itself.
        let name: String
        let value: Range<Int>
    }

    private let bytes: [UInt8]
    private var index = 0
    private var section = ""

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
    }

    func text(replacing range: Range<Int>, with value: String) -> String {
        String(
            decoding: bytes[..<range.lowerBound] + Array(value.utf8) + bytes[range.upperBound...],
            as: UTF8.self)
    }

    func text(in range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

    func endOfLine(from start: Int) -> Int {
        let end = bytes[start...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
        return end > start && bytes[end - 1] == UInt8(ascii: "\r") ? end - 1 : end
    }

    /// The first mistake on which the TOML library might abort instead of reporting it: a wrong
    /// closing bracket, or unquoted text that is not plain ASCII or looks like a date.
    var hazard: String? {
        var brackets: [Unicode.Scalar] = []
        var position = 0
        func problem(_ text: String) -> String {
            "line \(bytes[..<position].count { $0 == 0x0A } + 1): \(text)"
        }
        while position < bytes.count {
            let followsDigit = position > 0 && (0x30...0x39).contains(bytes[position - 1])
            switch Unicode.Scalar(bytes[position]) {
            case "\"", "'": position = endOfString(from: position) - 1
            case "#": position = endOfLine(from: position) - 1
            case "[": brackets.append("]")
            case "{": brackets.append("}")
            case let bracket where bracket == "]" || bracket == "}":
                if brackets.popLast() != bracket { return problem("unexpected `\(bracket)`") }
            case "-" where followsDigit, ":" where followsDigit:
                return problem("put this value in quotes")
            case " "..."~", "\t", "\r", "\n": break
            default: return problem("unexpected character outside quotes")
            }
            position += 1
        }
        return nil
    }

    /// The next key or header.
    mutating func next() -> Entry? {
        while index < bytes.count {
            let end = endOfLine(from: index)
            let line = String(decoding: bytes[index..<end], as: UTF8.self)
                .trimmingCharacters(in: .whitespaces)
            if line.hasPrefix("[") {
                section = line.dropFirst().prefix { $0 != "]" }.trimmingCharacters(in: .whitespaces)
                let start = index
                skipLine(from: end)
                return Entry(section: section, name: "", value: start..<end)
            }
            guard !line.isEmpty, !line.hasPrefix("#"),
                let sign = bytes[index..<end].firstIndex(of: UInt8(ascii: "="))
            else {
                skipLine(from: end)
                continue
            }
            let name = String(decoding: bytes[index..<sign], as: UTF8.self)
                .trimmingCharacters(in: CharacterSet(charactersIn: " \t\"'"))
            let start = bytes[(sign + 1)...].firstIndex { $0 != 0x20 && $0 != 0x09 } ?? end
            let valueEnd = endOfValue(from: start)
            skipLine(from: endOfLine(from: valueEnd))
            return Entry(section: section, name: name, value: start..<valueEnd)
        }
        return nil
    }

    private mutating func skipLine(from end: Int) {
        index = (bytes[end...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count - 1) + 1
    }

    private func endOfValue(from start: Int) -> Int {
        var position = start
        var depth = 0
        while position < bytes.count {
            switch bytes[position] {
            case UInt8(ascii: "\""), UInt8(ascii: "'"):
                position = endOfString(from: position)
            case UInt8(ascii: "["), UInt8(ascii: "{"):
                depth += 1
                position += 1
            case UInt8(ascii: "]"), UInt8(ascii: "}"):
                depth -= 1
                position += 1
            case UInt8(ascii: "#"):
                guard depth > 0 else { return position }
                position = endOfLine(from: position)
            case 0x20, 0x09, 0x0D, 0x0A:
                guard depth > 0 else { return position }
                position += 1
                continue
            default:
                position += 1
                continue
            }
            // A string or a list ends the value; only a bare one goes on.
            if depth <= 0 { return position }
        }
        return position
    }

    private func endOfString(from start: Int) -> Int {
        let quote = bytes[start]
        let isLong = bytes[start...].starts(with: [quote, quote, quote])
        let mark = [UInt8](repeating: quote, count: isLong ? 3 : 1)
        var position = start + mark.count
        while position < bytes.count, !bytes[position...].starts(with: mark) {
            let isEscape = quote == UInt8(ascii: "\"") && bytes[position] == UInt8(ascii: "\\")
            position += isEscape ? 2 : 1
        }
        // A multi-line string may end in quotes of its own.
        while isLong, bytes.dropFirst(position + mark.count).first == quote { position += 1 }
        return min(position + mark.count, bytes.count)
    }
}
