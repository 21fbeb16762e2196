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
        return problems + meaningProblems()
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

    /// Other places where a sheet has its amounts or assets: a title, or an unfamiliar column.
    private func meaningProblems() -> [ListProblem] {
        let lacksAssets = rows.contains { (try? symbol(of: $0, native: "native")) == nil }
        let titles = remarks.compactMap { row -> ListProblem? in
            let text = row.cells.joined(separator: " ")
            if !row.hasCommentMark, !text.addresses.isEmpty {
                return ListProblem(
                    "this line has an address but is above the rows; move or remove it",
                    line: row.line)
            }
            guard lacksAssets, has(.amount), text.namesCurrency else { return nil }
            return ListProblem(
                "the line mentions a currency; remove it, or name the asset in a column `asset`",
                line: row.line)
        }
        return titles
            + layout.columns.indices.compactMap { index in
                hiddenMeaning(of: index, lacksAssets: lacksAssets).map {
                    ListProblem(
                        "`\(layout.name(of: index))` seems to hold \($0)s; rename it `\($0)`, or "
                            + ignoring(index))
                }
            }
    }

    private func hiddenMeaning(of index: Int, lacksAssets: Bool) -> ListColumn? {
        guard layout.columns[index] == .other else { return nil }
        let cells = rows.map { $0[index] }.filter { !$0.isEmpty }
        let isFamiliar = headings[index].isFamiliar
        if !has(.amount), !isFamiliar,
            cells.contains(where: { $0.first { $0.isLetter || $0.isDigit }?.isDigit == true })
        {
            return .amount
        }
        let symbols = cells.count { cell in
            let isTicker = cell.wholeMatch(of: /[A-Z]{3,12}|[a-z]{3,5}|[A-Za-z]+-[0-9]+/) != nil
            return isTicker && !isFamiliar || cell.count <= 4 && cell.namesCurrency
        }
        return lacksAssets && symbols > 0 && (symbols == cells.count || !layout.hasHeader)
            ? .asset : nil
    }

    func checkUnreadCells(of row: Row) throws(ListProblem) {
        let address = cell(.address, of: row).lowercased()
        for (index, column) in layout.columns.enumerated()
        where !row[index].isEmpty && !used.contains(column)
            && ![.ignored, .validator].contains(column)
        {
            let title = layout.name(of: index)
            guard column == .other || column == .stake else {
                throw ListProblem(
                    "`\(title)` looks like vesting or another asset, in a form that is not "
                        + "supported; to disregard it, \(ignoring(index))")
            }
            let isStray =
                row[index].resemblesAddress && row[index].lowercased() != address
                && (address.isEmpty || !headings[index].isFamiliar)
            guard !isStray, row[index].addresses.allSatisfy({ $0 == address })
            else {
                throw ListProblem(
                    "`\(title)` contains an address that would not be paid; move it to a column "
                        + "named `address`, or \(ignoring(index))")
            }
            guard table.separator == .comma, column == .other, index - 1 == layout[.amount],
                row[index].first?.isDigit == true,
                case let joined = "\(row[index - 1]),\(row[index])",
                ListAmount(row[index - 1])?.unit == "", let whole = ListAmount(joined),
                whole.approximate(fileMark: .point) != nil, !Self.isProse(whole.unit),
                whole.isAmbiguous || !headings[index].isNumeric
            else { continue }
            throw ListProblem("`\(joined)` may be one amount; quote it, or \(ignoring(index))")
        }
    }

    /// Whether it follows the number in a note such as `2 days`.
    private static func isProse(_ unit: String) -> Bool {
        unit.contains(" ")
            || ["hour", "day", "week", "month", "year"].contains { [$0, $0 + "s"].contains(unit) }
    }

    private func ignoring(_ index: Int) -> String {
        "pass --ignore-column \(Shell.quoted(layout.name(of: index)))"
    }
}
