/// One element of a review, a result or a detail view. Commands describe what to show with these,
/// and `Renderer` lays them out.
///
/// Write labels and the first word of a sentence in lower case; a terminal capitalises them.
public struct Line: Sendable {
    enum Content: Sendable {
        case sentence(mark: String)
        case text
        case verbatim
        case field(label: String, moreCells: [String])
        case quote(linesMax: Int?)
        case table(TextTable)
    }

    let content: Content
    /// Without a label or a mark.
    public let value: String
    var style = Span.Style.plain
    var isVerbose = false
    var isHint = false

    public static let gap = text("")

    /// Says what the view is about.
    public static func title(_ text: String) -> Line { sentence(text, .strong) }

    /// A state, or what to do next.
    public static func sentence(_ text: String, _ style: Span.Style = .plain) -> Line {
        Line(content: .sentence(mark: ""), value: text, style: style)
    }

    public static func success(_ text: String) -> Line {
        Line(content: .sentence(mark: "✓ "), value: text, style: .good)
    }

    public static func failure(_ text: String) -> Line {
        Line(content: .sentence(mark: "✗ "), value: text, style: .bad)
    }

    /// Keeps its case, so it can start with a name, a path or a command.
    public static func text(_ text: String) -> Line { Line(content: .text, value: text) }

    /// Never wrapped: a line of a script, or one that is aligned already.
    public static func verbatim(_ text: String) -> Line { Line(content: .verbatim, value: text) }

    public static func field(_ label: String, _ value: String) -> Line {
        cells(label, [value])
    }

    /// Continues the field above.
    public static func more(_ value: String) -> Line { field("", value) }

    /// A field whose cells are aligned with those of the adjacent fields.
    public static func cells(_ label: String, _ cells: [String], _ style: Span.Style = .plain)
        -> Line
    {
        Line(
            content: .field(label: label, moreCells: Array(cells.dropFirst())),
            value: cells.first ?? "", style: style)
    }

    /// - Parameter label: in upper case, so that it stands out without colour.
    public static func warning(_ text: String, label: String = "WARNING") -> Line {
        Line(content: .field(label: label, moreCells: []), value: text, style: .caution)
    }

    /// A user's text. Each of its lines is marked, so that none can imitate our output.
    ///
    /// - Parameter linesMax: for an excerpt, which also omits blank lines.
    public static func quote(_ text: String, linesMax: Int? = nil) -> Line {
        Line(content: .quote(linesMax: linesMax), value: text)
    }

    public static func table(_ table: TextTable) -> Line { Line(content: .table(table), value: "") }

    /// The same line as the program's own advice: its commands can be pasted, because they are
    /// neither wrapped nor guarded like a user's text.
    public var hint: Line {
        var line = self
        line.isHint = true
        return line
    }

    /// The same line, shown only with `--verbose`.
    public var verbose: Line { verbose(if: true) }

    public func verbose(if condition: Bool) -> Line {
        var line = self
        line.isVerbose = isVerbose || condition
        return line
    }

    public var isQuote: Bool { if case .quote = content { true } else { false } }
}

extension [Line] {
    public var verbose: [Line] { map(\.verbose) }
}
