/// Text in columns, each as wide as its widest cell.
public struct TextTable: Sendable {
    private static let gap = "  "
    /// Shorter cells are never wrapped to make room for another column.
    private static let readableWidth = 36
    /// The layout is chosen from this many rows.
    private static let rowsTriedMax = 50

    private let header: [String]
    private var rows: [[String]]

    /// - Parameter header: the most important column first; empty for a table without headings.
    public init(_ header: [String] = [], rows: [[String]] = []) {
        self.header = header
        self.rows = rows
    }

    public mutating func add(_ row: [String]) {
        rows.append(row)
    }

    public var lines: [String] { lines(width: nil) }

    /// The table in lines that fit a terminal. Long cells wrap between words, and the columns that
    /// do not fit follow each row as labelled fields.
    ///
    /// - Parameter width: the columns of the terminal; nil for no limit.
    public func lines(width: Int?) -> [String] {
        let width = width ?? .max
        let widths = layout(width: width)
        return Self.columns(of: header.map { $0.uppercased() }, widths)
            + rows.flatMap { lines(of: $0, widths, width: width) }
    }

    /// The widths of the leading columns: as many as make the table shortest.
    private func layout(width: Int) -> [Int] {
        let natural = widths { [$0] }
        guard Self.total(natural) > width else { return natural }
        let minimum = zip(natural, widths { FittedText.words(of: $0) }).map { cell, word in
            max(word, min(cell, Self.readableWidth, width / 2))
        }
        var best = (height: Int.max, widths: natural)
        for count in 1...natural.count {
            var widths = Array(minimum.prefix(count))
            guard count == 1 || Self.total(widths) <= width else { break }
            for column in widths.indices {
                let spare = max(0, width - Self.total(widths))
                widths[column] = min(natural[column], widths[column] + spare)
            }
            let height = rows.prefix(Self.rowsTriedMax)
                .reduce(0) { $0 + lines(of: $1, widths, width: width).count }
            if height <= best.height { best = (height, widths) }
        }
        return best.widths
    }

    /// The width of each column, whose cells are broken into these pieces.
    private func widths(_ pieces: (String) -> [String]) -> [Int] {
        let rows = [header] + rows
        return (0..<(rows.map(\.count).max() ?? 0)).map { column in
            rows.map { row in
                column < row.count ? pieces(row[column]).map(\.columnCount).max() ?? 0 : 0
            }.max() ?? 0
        }
    }

    private static func total(_ widths: [Int]) -> Int {
        widths.reduce(0, +) + gap.count * max(0, widths.count - 1)
    }

    private func lines(of row: [String], _ widths: [Int], width: Int) -> [String] {
        var fields: [String] = []
        for (column, cell) in row.enumerated().dropFirst(widths.count) where !cell.isEmpty {
            let label = column < header.count ? "\(header[column]): " : ""
            let field = FittedText.markingGaps(label + cell)
            if let last = fields.last, (last + Self.gap + field).columnCount <= width {
                fields[fields.count - 1] += Self.gap + field
            } else {
                // The hanging indent keeps a user's text from passing for another field.
                fields += FittedText.wrapped(field, width: width - 2 * Self.gap.count).enumerated()
                    .map { String(repeating: Self.gap, count: $0 == 0 ? 1 : 2) + $1 }
            }
        }
        return Self.columns(of: row, widths) + fields
    }

    /// The leading cells of a row, over as many lines as the longest needs.
    private static func columns(of row: [String], _ widths: [Int]) -> [String] {
        let cells = zip(row, widths).map { cell, width in
            cell.columnCount > width ? FittedText.wrapped(cell, width: width) : [cell]
        }
        return (0..<(cells.map(\.count).max() ?? 0)).map { line in
            let texts = cells.map { line < $0.count ? $0[line] : "" }
            let last = texts.lastIndex { !$0.isEmpty } ?? 0
            let padded = zip(texts[..<last], widths).map { text, width in
                text + String(repeating: " ", count: max(0, width - text.columnCount))
            }
            return (padded + [texts[last]]).joined(separator: gap)
        }
    }
}
