/// The rows that pay nobody: titles, comments, repeated headers and totals.
extension AccountList {
    /// The records above the header, or above the first row.
    var preamble: ArraySlice<Row> {
        table.records[..<layout.start].dropLast(layout.hasHeader ? 1 : 0)
    }

    /// The skipped titles and comments.
    var remarks: [Row] {
        let lines = Set(skipped.filter { ["title", "comment"].contains($0.reason) }.map(\.line))
        return table.records.filter { lines.contains($0.line) }
    }

    /// - Returns: the remaining rows.
    func sortOutText() -> [Row] {
        skipped = preamble.map { ($0.hasCommentMark ? "comment" : "title", $0.line) }
        var candidates: [Row] = []
        for row in table.body {
            // No account's name starts with `#`, but a person's might.
            if row.isComment(table.separator),
                layout[.address] == 0 || row.firstCell == "#"
                    || ListAmount(cell(.amount, of: row)) == nil
            {
                skipped.append(("comment", row.line))
            } else if row.cells == layout.titles {
                skipped.append(("repeated header", row.line))
            } else {
                candidates.append(row)
            }
        }
        return candidates
    }

    /// Skips the rows that are certainly totals, and refuses those that may be.
    func sortOutTotals(in candidates: [Row]) -> [ListProblem] {
        let labels = candidates.map(totalLabel)
        rows = zip(candidates, labels).filter { $1 == nil }.map(\.0)
        guard rows.count < candidates.count || rows.contains(where: isAnonymous) else { return [] }
        var (all, byAsset) = (ListTotals(), [String: ListTotals]())
        for row in rows {
            all.add(approximateAmount(of: row), line: row.line)
            byAsset[asset(of: row), default: ListTotals()]
                .add(approximateAmount(of: row), line: row.line)
        }
        let sums = [all] + byAsset.sorted { $0.key < $1.key }.prefix(16).map(\.value)
        var problems = unlabelledTotals(among: zip(candidates, labels))
        for case (let row, let label?) in zip(candidates, labels) {
            // Aligned text shifts the amount, and a total need not prove its decimal mark.
            let amounts = row.cells.compactMap(ListAmount.init).flatMap { amount in
                DecimalMark.allCases.compactMap { amount.approximate(fileMark: decimalMark ?? $0) }
            }
            let count = amounts.flatMap { amount in
                sums.map { $0.rows(summedBy: amount, line: row.line) }
            }.max()
            // A member can have the same amount as one neighbour.
            let isVerified = count ?? 0 > (candidates.count - rows.count > 1 ? 0 : 1)
            let hasAmount = table.separator.isPadding || !cell(.amount, of: row).isEmpty
            if label == .certain, count == 0, hasAmount {
                problems.append(ListProblem(Self.wrongTotal, line: row.line))
            } else if isVerified || label == .certain {
                skipped.append(("total", row.line))
            } else {
                problems.append(ListProblem(Self.mayBeTotal, line: row.line))
            }
        }
        return problems
    }

    private static let wrongTotal =
        "the total differs from its rows; check the decimal mark, then correct or remove it"
    private static let mayBeTotal =
        "this row may be a total; remove it, or give it an address or e-mail address"

    private func totalLabel(of row: Row) -> ListTotals.Label? {
        let address = cell(.address, of: row)
        guard !address.resemblesAddress,
            !row.cells.contains(where: { $0.resemblesAddress || $0.isEmail }),
            let label = row.cells.indices.filter({ $0 != layout[.asset] }).map({ row[$0] })
                .first(where: { !$0.isEmpty && ListAmount($0) == nil }),
            address.isEmpty || address == label || ListAmount(address) != nil
        else { return nil }
        return ListTotals.label(label)
    }

    /// Rows that nothing identifies, and that add up all the others or those since the last total.
    /// Among rows with e-mail addresses, being the largest is enough: a total can be out of date.
    private func unlabelledTotals(among rows: some Sequence<(Row, ListTotals.Label?)>)
        -> [ListProblem]
    {
        let whole = self.rows.reduce(0) { $0 + approximateAmount(of: $1) }
        let hasEmails = table.emailColumn != nil
        let canSum = self.rows.count > 2 || hasEmails
        let largest = self.rows.filter { !isAnonymous($0) }.map(approximateAmount).max() ?? 0
        var (problems, sum, count) = ([ListProblem](), Int128(0), 0)
        for (row, label) in rows {
            let amount = approximateAmount(of: row)
            let isSum = amount == sum && count > 1 || 2 * amount == whole && canSum
            let isSuspect = isSum || hasEmails && amount > largest
            let isTotal = label == nil && amount > 0 && isSuspect && isAnonymous(row)
            if isTotal { problems.append(ListProblem(Self.mayBeTotal, line: row.line)) }
            (sum, count) = isTotal || label != nil ? (0, 0) : (sum + amount, count + 1)
        }
        return problems
    }

    private func isAnonymous(_ row: Row) -> Bool {
        cell(.address, of: row).isEmpty && !row[table.emailColumn].contains("@")
    }

    private func approximateAmount(of row: Row) -> Int128 {
        ListAmount(cell(.amount, of: row))?.approximate(fileMark: decimalMark) ?? 0
    }

    private func asset(of row: Row) -> String { (try? symbol(of: row, native: "")) ?? "" }
}
