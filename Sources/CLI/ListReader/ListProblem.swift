import Terminal

/// Why a list, or one of its rows, is rejected.
public struct ListProblem: Error, Sendable {
    public let message: String
    public let line: Int?
    var column: Int?
    /// For a message that does not quote its values.
    var code: String?

    public init(_ message: String, line: Int? = nil) {
        self.message = message
        self.line = line
    }

    /// The same for a column's problems that differ only in their values.
    fileprivate var cause: String {
        let parts = message.split(separator: "`", omittingEmptySubsequences: false)
        let unquoted = stride(from: 0, to: parts.count, by: 2).map { parts[$0] }.joined()
        return "\(column ?? -1) \(code ?? unquoted.filter { !$0.isDigit })"
    }
}

extension CommandError {
    private static let problemsShownMax = 20

    /// Problems with one cause share a line, so that none hides the others.
    public init(list name: String, _ problems: [ListProblem]) {
        let sorted = problems.sorted { $0.line ?? 0 < $1.line ?? 0 }
        let groups = Dictionary(grouping: sorted.indices) { sorted[$0].cause }.values
            .sorted { $0[0] < $1[0] }
        var lines = groups.prefix(Self.problemsShownMax).map { group -> String in
            let (first, rest) = (sorted[group[0]], group.dropFirst().compactMap { sorted[$0].line })
            let place = first.line.map { "line \($0): " } ?? ""
            let others = rest.isEmpty ? "" : " (likewise \(linesText(rest)))"
            return place + printable(String(first.message.prefix(1_000))) + others
        }
        if groups.count > lines.count { lines.append("… and \(groups.count - lines.count) more") }
        self.init(
            "list.invalid", "cannot use \(printable(name)):\n  " + lines.joined(separator: "\n  "),
            hint: "change the options or the list; nothing was written or sent", exit: .usage)
    }
}

/// `line 3`, or `lines 3, 5, 8`; a long list is cut short.
func linesText(_ lines: [Int]) -> String {
    let shown = lines.prefix(20).map(String.init)
    return (lines.count == 1 ? "line " : "lines ") + shown.joined(separator: ", ")
        + (lines.count > shown.count ? " and \(lines.count - shown.count) more" : "")
}
