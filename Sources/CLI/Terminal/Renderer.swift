import Foundation

/// Lays out every review, result and detail view.
///
/// A terminal gets one indented label column, wrapping, and colour for states and warnings. A pipe
/// gets the same facts with each label first on its line and no wrapping, so that `grep` works.
public struct Renderer: Sendable {
    /// A longer label does not widen the column, so that an address still fits 80 columns.
    private static let labelWidthMax = 11
    private static let gap = "  "

    /// The terminal's width; nil for a pipe.
    private let columns: Int?
    private let hasColour: Bool
    private let isVerbose: Bool

    public init(columns: Int? = nil, hasColour: Bool = false, isVerbose: Bool = false) {
        self.columns = columns
        self.hasColour = hasColour
        self.isVerbose = isVerbose
    }

    /// - Parameter earlier: lines that were shown before, whose label column continues.
    public func render(_ lines: [Line], after earlier: [Line] = []) -> [String] {
        let lines = visible(lines)
        let labelWidth = (visible(earlier) + lines).map(Self.labelWidth).max() ?? 0
        return zip(lines, Self.alignedValues(of: lines)).flatMap { line, value in
            rows(of: line, value: value, labelWidth: labelWidth)
        }
    }

    /// Omitted sections leave no gaps behind.
    private func visible(_ lines: [Line]) -> [Line] {
        var shown: [Line] = []
        for line in lines where isVerbose || !line.isVerbose {
            if line.isQuote, line.value.allSatisfy(\.isWhitespace) { continue }
            if !line.isGap || shown.last?.isGap != true { shown.append(line) }
        }
        return shown.last?.isGap == true ? shown.dropLast() : shown
    }

    private static func labelWidth(of line: Line) -> Int {
        guard case .field(let label, _) = line.content else { return 0 }
        return min(label.columnCount, labelWidthMax)
    }

    private func rows(of line: Line, value: String, labelWidth: Int) -> [String] {
        let margin = columns == nil ? "" : Self.gap
        switch line.content {
        case .sentence(let mark):
            let text = columns == nil ? value : mark + Self.capitalized(value)
            let widest = text.reduce(0) { $0 + $1.columnCountMax }
            guard line.style == .strong, let columns, widest > columns else {
                return FittedText.lines(text, width: columns, isHint: line.isHint)
                    .map { painted($0, line.style) }
            }
            // A title ends with a user's text, so its further rows are marked.
            return FittedText.broken(text, width: columns - 2).enumerated()
                .map { painted(($0 == 0 ? "" : "… ") + $1, line.style) }
        case .text: return FittedText.lines(value, width: columns, isHint: line.isHint)
        case .verbatim: return [value]
        case .field(let label, let cells):
            let name = printable(columns == nil ? label : Self.capitalized(label))
            let padding = String(repeating: " ", count: max(0, labelWidth - name.columnCount))
            var start = margin + name + padding + Self.gap
            var (text, indent) = (value[...], margin.count + labelWidth + Self.gap.count)
            // The last cell wraps in its own column, unless that is narrow.
            let last = line.printableCell(cells.last ?? "")
            let leading = value.dropLast(last.count)
            if !last.isEmpty, value.hasSuffix(last), let columns,
                indent + leading.columnCount <= columns / 3
            {
                (start, text, indent) = (start + leading, last[...], indent + leading.columnCount)
            }
            return FittedText.lines(
                String(text), after: start, indent: indent, width: columns, isHint: line.isHint
            ).map { painted($0, line.style) }
        case .quote(let linesMax):
            return quoted(line.value, linesMax: linesMax).map { Self.gap + $0 }
        case .table(let table):
            return table.lines(width: columns ?? Console.tableWidth).map { printable($0) }
        }
    }

    /// Wraps in a pipe too, because a pager would show a long line's end without its mark.
    private func quoted(_ text: String, linesMax: Int?) -> [String] {
        var paragraphs = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        while paragraphs.last?.isEmpty == true { paragraphs.removeLast() }
        let rows = paragraphs.flatMap {
            FittedText.broken(printable(String($0)), width: (columns ?? 80) - 4)
        }
        guard let linesMax else { return rows.map { "> " + $0 } }
        let filled = rows.filter { !$0.allSatisfy(\.isWhitespace) }.map { "> " + $0 }
        guard filled.count > linesMax + 1 else { return filled }
        return filled.prefix(linesMax) + ["(\(filled.count - linesMax) more lines)"]
    }

    /// Each line's printable text, with the cells of adjacent fields in columns.
    private static func alignedValues(of lines: [Line]) -> [String] {
        var values: [String] = []
        var rest = lines[...]
        while let first = rest.first {
            let grid = rest.prefix { $0.cells.count > 1 }.map { $0.cells.map($0.printableCell) }
            values += grid.isEmpty ? [first.printableValue] : aligned(grid)
            rest = rest.dropFirst(max(1, grid.count))
        }
        return values
    }

    private static func aligned(_ grid: [[String]]) -> [String] {
        let widths = (0..<(grid.map(\.count).max() ?? 0)).map { column in
            grid.map { column < $0.count ? $0[column].columnCount : 0 }.max() ?? 0
        }
        return grid.map { cells in
            var text = zip(cells, widths).map { cell, width in
                let padding = String(repeating: " ", count: width - cell.columnCount)
                return cell.hasSuffix("%") ? padding + cell : cell + padding
            }.joined(separator: gap)
            while text.last == " " { text.removeLast() }
            return text
        }
    }

    private static func capitalized(_ text: String) -> String {
        text.prefix(1).uppercased() + text.dropFirst()
    }

    private func painted(_ text: String, _ style: Span.Style) -> String {
        hasColour ? style.applied(to: text) : text
    }
}

extension Line {
    fileprivate func printableCell(_ text: String) -> String {
        isHint ? printable(text) : FittedText.markingGaps(printable(text))
    }

    fileprivate var isGap: Bool { if case .text = content { value.isEmpty } else { false } }

    /// Only plain text can have several lines.
    fileprivate var printableValue: String {
        switch content {
        case .text: printable(value, keeping: ["\n"])
        case .field: printableCell(value)
        case .sentence where style == .strong: printableCell(value)
        case .sentence, .verbatim, .quote, .table: printable(value)
        }
    }

    fileprivate var cells: [String] {
        guard case .field(_, let more) = content else { return [] }
        return [value] + more
    }
}

extension Console {
    /// Source: https://no-color.org
    static var allowsColour: Bool {
        let environment = ProcessInfo.processInfo.environment
        return environment["NO_COLOR", default: ""].isEmpty && environment["TERM"] != "dumb"
    }

    /// Writes a view to standard output, and ends the command if that fails.
    public static func write(_ lines: [Line], after earlier: [Line] = [], isVerbose: Bool = false) {
        renderer(columns: outputWidth, isVerbose: isVerbose).render(lines, after: earlier)
            .forEach(writeRendered)
    }

    /// Writes a view to standard error.
    public static func note(_ lines: [Line], after earlier: [Line] = [], isVerbose: Bool = false) {
        for row in renderer(columns: errorWidth, isVerbose: isVerbose).render(lines, after: earlier)
        {
            _ = writeAll(row + "\n", to: STDERR_FILENO)
        }
    }

    static func renderer(columns: Int?, isVerbose: Bool) -> Renderer {
        Renderer(columns: columns, hasColour: columns != nil && allowsColour, isVerbose: isVerbose)
    }
}
