import Foundation

/// A few lines at the bottom of a terminal that are redrawn in place.
public struct LiveView {
    private let isVerbose: Bool
    private var shown: [String] = []

    /// Nil unless the output is for people, on a terminal that can move its cursor.
    public init?(_ output: OutputOptions) {
        guard output.format == .table, !output.quiet, Console.canMoveCursor else { return nil }
        isVerbose = output.verbose
    }

    public mutating func draw(_ lines: [Line]) {
        let columns = FullScreen.size.columns
        let rows = Console.renderer(columns: max(20, columns), isVerbose: isVerbose).render(lines)
        guard rows != shown else { return }
        // The terminal may have wrapped a row, or become narrower since.
        let height = shown.reduce(0) { height, row in
            height + max(0, row.replacing(/\e\[[0-9;]*m/, with: "").columnCount - 1) / columns + 1
        }
        let erase = height == 0 ? "" : "\r\u{1B}[\(height)A\u{1B}[J"
        Console.control(erase + rows.map { $0 + "\n" }.joined())
        shown = rows
    }
}
