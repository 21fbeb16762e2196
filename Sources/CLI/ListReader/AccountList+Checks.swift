import Terminal

/// The cells that the command does not read, but that could change what the list means.
extension AccountList {
    /// Signs that cells have slipped into another column or row.
    func shapeProblems() -> [ListProblem] {
        let areNumbered = rows.allSatisfy {
            $0.firstCell.first == "#" && ListAmount(String($0.firstCell.dropFirst())) != nil
        }
        // In aligned text, a number moves left into an empty cell. Spaces also split `Amount (k)`.
        let canShift =
            table.separator == .spaces
            || table.separator.isPadding
                && rows.contains {
                    $0.cells.count { ListAmount($0) != nil && !$0.resemblesAddress } > 1
                }
        var problems = table.records.filter { $0.multilineCells.contains(where: swallowsRows) }.map
        {
            ListProblem(
                "a quoted cell seems to contain other rows; remove the quote or the line break",
                line: $0.line)
        }
        for row in rows {
            let message: String? =
                if row.cells.count > layout.columns.count {
                    "the row has too many cells; quote values that contain the separator"
                } else if table.separator.isPadding, row.cells.count < layout.columns.count,
                    canShift || ListAmount(cell(.amount, of: row)) == nil
                {
                    "the row has too few cells; export the list as CSV"
                } else if row.hasCommentMark, !areNumbered {
                    "`\(row.firstCell)` may be a comment or a spreadsheet error; "
                        + "remove the row or the mark"
                } else { nil }
            if let message { problems.append(ListProblem(message, line: row.line)) }
        }
        return problems + remarkProblems()
    }

    private func swallowsRows(_ cell: String) -> Bool {
        let separators = [table.separator.byte] + (table.separator.isPadding ? [0x09] : [])
        let pieces = cell.utf8.split { separators.contains($0) || $0 == 0x0A }.map {
            String(decoding: $0, as: UTF8.self).trimmingInvisible
        }
        guard !pieces.contains(where: { $0.isEmail || !$0.addresses.isEmpty }) else { return true }
        return cell.utf8.count(where: separators.contains) >= layout.columns.count - 1
            && (!has(.amount) || pieces.contains { ListAmount($0) != nil })
    }

    private var lacksAssets: Bool {
        rows.contains { (try? symbol(of: $0, native: "native")) == nil }
    }

    /// Titles and comments that hold a row or the list's unit.
    private func remarkProblems() -> [ListProblem] {
        let needsUnit = lacksAssets && (has(.amount) || isUndecided(.amount))
        return remarks.compactMap { row -> ListProblem? in
            let text = row.cells.joined(separator: " ")
            if !row.hasCommentMark, !text.addresses.isEmpty {
                return ListProblem(
                    "this line has an address but is above the rows; move or remove it",
                    line: row.line)
            }
            guard needsUnit, text.namesCurrency else { return nil }
            return ListProblem(
                "the line mentions a currency; remove it, or name the asset in a column `asset`",
                line: row.line)
        }
    }

    /// Records the first reason not to ignore each unread column.
    func checkUnreadColumns(of rows: [Row]) {
        let (lacksAssets, reported) = (self.lacksAssets, Set(problems.compactMap(\.column)))
        for index in layout.columns.indices where !reported.contains(index) {
            guard let doubt = doubt(about: index, in: rows, lacksAssets: lacksAssets) else {
                continue
            }
            let choice = layout.choice(for: index)
            let message =
                "`\(layout.name(of: index))` \(doubt.text) pass --ignore-column "
                + Shell.quoted(choice)
            if agrees("line \(doubt.row.line): \(printable(message))\nIgnore this column?") {
                options.ignoreColumn.append(choice)
                table.layout.columns[index] = .ignored
            } else {
                var problem = ListProblem(message, line: doubt.row.line)
                problem.column = index
                problems.append(problem)
            }
        }
    }

    /// Once the user names columns, the titles of the others count, but not what their cells
    /// resemble.
    private func doubt(about index: Int, in rows: [Row], lacksAssets: Bool)
        -> (row: Row, text: String)?
    {
        let column = layout.columns[index]
        let filled = rows.filter { !$0[index].isEmpty }
        guard let first = filled.first, ![.ignored, .unclear].contains(column) else { return nil }
        if ![.other, .suspect].contains(column), let twin = layout[column], twin < index {
            return (first, "and `\(layout.name(of: twin))` mean the same; you can")
        }
        guard !used.contains(column), column != .validator else { return nil }
        guard column == .other || column == .stake else {
            return (first, "looks like vesting or another asset; to disregard it,")
        }
        let isNamed = options.namesColumns || !table.undecided.isEmpty
        if headings[index].isStatus, let row = isNamed ? first : Self.firstSettled(filled, index) {
            return (row, "is a payment status; remove any paid or cancelled rows, then")
        }
        if column == .other, lacksAssets, !isNamed || !layout.hasHeader, holdsAssets(index) {
            return (first, "seems to hold assets; rename it `asset`, or")
        }
        if !isNamed, let row = filled.first(where: { hasStrayAddress($0, index) }) {
            return (row, "has an address that would not be paid; choose with --address-column, or")
        }
        guard table.separator == .comma, column == .other, index - 1 == layout[.amount],
            !isNamed || !holdsNumbers(index, in: rows),
            let row = filled.first(where: { continuesAmount($0, index) })
        else { return nil }
        return (row, "and the cell before it may be one amount; quote the amount, or")
    }

    private static func firstSettled(_ rows: [Row], _ index: Int) -> Row? {
        let settled =
            #/
            (?:already\s)?
            (?:paid|sent|done|complete|executed|success|cancel|reject|void|refund|bezahlt|payé)
            | (?:yes|y|x|true|ja|oui|✓|✔|✅)$ | [0-9]+[-./][0-9]+[-./]
            /#
        return rows.first { $0[index].lowercased().prefixMatch(of: settled) != nil }
    }

    private func holdsAssets(_ index: Int) -> Bool {
        let ticker = /[A-Z]{3,12}|[a-z]{3,5}|[A-Za-z]+-[0-9]+/
        func isSymbol(_ cell: String) -> Bool {
            if cell.count <= 4, cell.namesCurrency { return true }
            return !headings[index].isFamiliar && cell.wholeMatch(of: ticker) != nil
                && !["true", "false", "yes"].contains(cell.lowercased())
        }
        let cells = rows.map { $0[index] }.filter { !$0.isEmpty }
        return layout.hasHeader ? cells.allSatisfy(isSymbol) : cells.contains(where: isSymbol)
    }

    private func hasStrayAddress(_ row: Row, _ index: Int) -> Bool {
        let (address, text) = (cell(.address, of: row).lowercased(), row[index].lowercased())
        let mayBeHash = !address.isEmpty && headings[index].isFamiliar
        return text.resemblesAddress && !mayBeHash && text != address
            || text.addresses.contains { $0 != address }
    }

    /// Whether every row is full and has a number here, under a title that does not suggest text.
    private func holdsNumbers(_ index: Int, in rows: [Row]) -> Bool {
        guard headings[index].isNumeric || !headings[index].isFamiliar else { return false }
        return rows.allSatisfy { row in
            row.cells.count >= layout.columns.count && ListAmount(row[index]) != nil
        }
    }

    private func continuesAmount(_ row: Row, _ index: Int) -> Bool {
        guard row[index].first?.isDigit == true, ListAmount(row[index - 1])?.unit == "",
            let whole = ListAmount("\(row[index - 1]),\(row[index])"),
            whole.approximate(fileMark: .point) != nil, !Self.isProse(whole.unit)
        else { return false }
        return whole.isAmbiguous || !headings[index].isNumeric
    }

    /// Whether it follows the number in a note such as `2 days`.
    private static func isProse(_ unit: String) -> Bool {
        unit.contains(" ")
            || ["hour", "day", "week", "month", "year"].contains { [$0, $0 + "s"].contains(unit) }
    }
}
