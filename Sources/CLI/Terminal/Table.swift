/// Text in columns, each as wide as its widest cell.
public struct TextTable: Sendable {
    private static let gap = 2
    /// By how much the further lines of a row are moved in.
    private static let indent = 4

    private var rows: [[String]] = []

    /// - Parameter header: of the columns; empty for a table without one.
    public init(_ header: [String] = [], rows: [[String]] = []) {
        self.rows = (header.isEmpty ? [] : [header.map { $0.uppercased() }]) + rows
    }

    public mutating func add(_ row: [String]) {
        rows.append(row)
    }

    public var lines: [String] { lines(width: nil) }

    /// The table in lines that fit a terminal: its cells are broken between words, and its last
    /// columns go below the others, whichever takes fewer lines.
    ///
    /// - Parameter width: the columns of the terminal; nil for no limit.
    public func lines(width: Int?) -> [String] {
        let count = rows.map(\.count).max() ?? 0
        let natural = widths(0..<count) { [$0] }
        guard let width, total(natural) > width else {
            return rows.flatMap { lines(of: $0, 0..<count, natural, isWrapped: false) }
        }
        let bands = bands(count, natural, width: width)
        let fitted = bands.flatMap(\.widths)
        return rows.flatMap { row in
            bands.flatMap { lines(of: row, $0.columns, fitted, isWrapped: true) }
        }
    }

    /// Columns that stand beside one another, with their widths.
    private struct Band {
        let columns: Range<Int>
        let widths: [Int]
    }

    /// So many rows are tried; the others are like them.
    private static let rowsTriedMax = 50

    /// The bands with the fewest lines, from the last column to the first; of as good ones the
    /// widest.
    private func bands(_ count: Int, _ natural: [Int], width: Int) -> [Band] {
        let least = widths(0..<count, FittedText.words)
        var best: [(height: Int, bands: [Band])] = Array(repeating: (0, []), count: count + 1)
        for start in (0..<count).reversed() {
            let room = width - (start > 0 ? TextTable.indent : 0)
            var found: (height: Int, bands: [Band])?
            for end in start + 1...count
            where end == start + 1 || total(Array(least[start..<end])) <= room {
                let columns = start..<end
                let band = Band(
                    columns: columns,
                    widths: TextTable.fit(least[columns], natural[columns], room: room))
                let height = height(of: band) + best[end].height
                if height <= found?.height ?? .max {
                    found = (height, [band] + best[end].bands)
                }
            }
            best[start] = found ?? best[start]
        }
        return best[0].bands
    }

    private func height(of band: Band) -> Int {
        rows.prefix(TextTable.rowsTriedMax).reduce(0) { sum, row in
            let heights = zip(band.columns, band.widths).map { column, width in
                column < row.count && row[column].columnCount > width
                    ? FittedText.wrapped(row[column], width: width).count : 1
            }
            return sum + (heights.max() ?? 0)
        }
    }

    /// The width of each column, whose cells are broken into these pieces.
    private func widths(_ columns: Range<Int>, _ pieces: (String) -> [String]) -> [Int] {
        columns.map { column in
            rows.map { row in
                column < row.count ? pieces(row[column]).map(\.columnCount).max() ?? 0 : 0
            }.max() ?? 0
        }
    }

    private func total(_ widths: [Int]) -> Int {
        widths.reduce(0, +) + TextTable.gap * max(0, widths.count - 1)
    }

    /// Gives what is left over to the columns from the left, each up to what it wants.
    private static func fit(
        _ least: ArraySlice<Int>, _ natural: ArraySlice<Int>, room: Int
    ) -> [Int] {
        var rest = room - least.reduce(0, +) - gap * (least.count - 1)
        return zip(least, natural).map { least, natural in
            let more = max(0, min(rest, natural - least))
            rest -= more
            return least + more
        }
    }

    /// A part of a row, over as many lines as its longest cell needs.
    private func lines(
        of row: [String], _ columns: Range<Int>, _ widths: [Int], isWrapped: Bool
    ) -> [String] {
        let cells = columns.clamped(to: 0..<row.count).map { column in
            isWrapped
                ? FittedText.wrapped(row[column], width: widths[column]) : [row[column]]
        }
        let height = cells.map(\.count).max() ?? 0
        let indent = String(repeating: " ", count: columns.lowerBound > 0 ? TextTable.indent : 0)
        return (0..<height).map { line in
            let last = cells.lastIndex { line < $0.count && !$0[line].isEmpty } ?? 0
            let parts = cells[...last].enumerated().map { index, cell in
                let text = line < cell.count ? cell[line] : ""
                guard index < last else { return text }
                let gap = widths[columns.lowerBound + index] - text.columnCount
                return text + String(repeating: " ", count: max(0, gap))
            }
            return indent + parts.joined(separator: String(repeating: " ", count: TextTable.gap))
        }
    }
}
