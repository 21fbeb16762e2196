/// Why a list, or one of its rows, is rejected.
public struct ListProblem: Error, Sendable {
    public let message: String
    public let line: Int?

    public init(_ message: String, line: Int? = nil) {
        self.message = message
        self.line = line
    }
}

extension CommandError {
    private static let problemsShownMax = 20

    public init(list name: String, _ problems: [ListProblem]) {
        var lines = problems.prefix(Self.problemsShownMax).map {
            ($0.line.map { "line \($0): " } ?? "") + printable(String($0.message.prefix(300)))
        }
        if problems.count > lines.count {
            lines.append("… and \(problems.count - lines.count) more")
        }
        self.init(
            "list.invalid", "cannot use \(printable(name)):\n  " + lines.joined(separator: "\n  "),
            hint: "fix the list and try again; nothing was written or sent", exit: .usage)
    }
}

/// `line 3`, or `lines 3, 5, 8`; a long list is cut short.
func linesText(_ lines: [Int]) -> String {
    let shown = lines.prefix(20).map(String.init)
    return (lines.count == 1 ? "line " : "lines ") + shown.joined(separator: ", ")
        + (lines.count > shown.count ? " and \(lines.count - shown.count) more" : "")
}
