import Foundation

/// One line of a scenario, in the parts that an update must keep apart.
struct ScenarioLine {
    /// An update puts new arrows where the template has them.
    private static let arrowColumn = 48

    let call: String
    /// A line without an arrow asks only that its call succeeds.
    let expected: String?
    /// The line up to its arrow, and with it.
    private let head: String
    private let ending: String

    /// Gives nil for an empty line and for a comment.
    init?(_ text: String) {
        let content = text.trimmingCharacters(in: .whitespacesAndNewlines)
        guard !content.isEmpty, !content.hasPrefix("#") else { return nil }
        ending = text.hasSuffix("\r") ? "\r" : ""
        let line = text.dropLast(ending.count)
        var isQuoted = false
        for index in line.indices {
            if line[index] == "\"" { isQuoted.toggle() }
            guard !isQuoted, line[index] == "→" || line[index...].hasPrefix("->") else { continue }
            let end = line.index(index, offsetBy: line[index] == "→" ? 1 : 2)
            call = line[..<index].trimmingCharacters(in: .whitespacesAndNewlines)
            expected = line[end...].trimmingCharacters(in: .whitespacesAndNewlines)
            head = String(line[..<end])
            return
        }
        (call, expected) = (content, nil)
        head = line + String(repeating: " ", count: max(Self.arrowColumn - line.count, 1)) + "→"
    }

    /// Double quotes make one word of a text with spaces.
    func words() throws(UnreadableLine) -> [String] {
        let parts = call.split(separator: "\"", omittingEmptySubsequences: false)
        guard !parts.count.isMultiple(of: 2) else {
            throw UnreadableLine("the closing quote is missing")
        }
        return parts.enumerated().flatMap { index, part in
            index.isMultiple(of: 2) ? part.split(whereSeparator: \.isWhitespace) : [part]
        }.map(String.init)
    }

    func expecting(_ outcome: String) -> String {
        "\(head) \(outcome)\(ending)"
    }
}
