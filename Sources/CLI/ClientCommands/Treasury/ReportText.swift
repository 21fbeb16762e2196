import API
import Chain
import CommandSupport
import Terminal

/// The treasury report for a terminal.
struct ReportText {
    private typealias Row = (amounts: [Int128], name: String)

    let report: TreasuryReportJSON
    let book: AssetBook

    var lines: [Line] {
        let missing = report.missing.map {
            Line.field("missing", "blocks \($0.fromHeight) to \($0.toHeight)")
        }
        guard let opening = report.opening, let closing = report.closing else { return missing }
        var summary: [Row] = [row("Opening", opening)]
        for side in ["Income", "Spending", "Unrecorded"] {
            let lines = report.lines(of: side.lowercased())
            guard side != "Unrecorded" || !lines.isEmpty else { continue }
            summary.append(([report.total(of: side.lowercased())], side))
            summary += lines.sorted { $0.amount.value.magnitude > $1.amount.value.magnitude }
                .map { line -> Row in ([line.amount.value], "  " + line.name) }
        }
        summary.append(row("Closing", closing))
        let months = report.months.map { line -> Row in
            ([line.income.value, line.spending.value], line.month)
        }
        let others = report.assets.filter { $0 != report.asset }.map { book.symbol(of: $0) }
        let sections: [[Line]] = [
            missing, table([book.symbol(of: report.asset)], "treasury and budgets", summary),
            budgets, table(["income", "spending"], "month", months),
            others.isEmpty
                ? [] : [.sentence("other assets (--asset): " + others.joined(separator: ", "))],
            [
                .sentence(
                    "for the entries: althing account history treasury --consolidated "
                        + "--csv consolidated.csv"
                ).hint
            ],
        ]
        return Array(sections.filter { !$0.isEmpty }.joined(separator: [Line.gap]))
    }

    private var budgets: [Line] {
        let hasGaps = report.budgets.contains { $0.unrecorded.value != 0 }
        let hasReceipts = report.budgets.contains { $0.otherReceipts != nil }
        let rows = report.budgets.map { line -> Row in
            var amounts: [Int128] = [line.opening.value, line.funding.value]
            if hasReceipts { amounts.append(line.otherReceipts?.value ?? 0) }
            amounts += [line.spending.value, line.returned.value]
            if hasGaps { amounts.append(line.unrecorded.value) }
            amounts.append(line.closing.value)
            return (amounts, line.name)
        }
        var headings = ["opening", "funded"]
        if hasReceipts { headings.append("other receipts") }
        headings += ["spent", "returned"]
        if hasGaps { headings.append("unrecorded") }
        headings.append("closing")
        var lines = table(headings, "budget", rows)
        if hasReceipts {
            lines.append(
                .sentence("Other receipts, such as refunds, do not restore a budget's allowance."))
            lines.append(.sentence("Spending is shown before refunds."))
        }
        return lines
    }

    private func row(_ name: String, _ position: StatementPositionJSON) -> Row {
        let time = position.time.map { "at \($0.text)" } ?? "after block \(position.height)"
        return ([position.balance.value], "\(name) balance \(time)")
    }

    /// Aligns the decimal points. Names come last, because titles can be long.
    private func table(_ headings: [String], _ subject: String, _ rows: [Row]) -> [Line] {
        guard !rows.isEmpty else { return [] }
        let columns = headings.indices.map { column -> [String] in
            let numbers = rows.map { book.signedNumber($0.amounts[column], of: report.asset) }
            let widths = numbers.map { number in number.prefix { $0 != "." }.count }
            let widest = widths.max() ?? 0
            return zip(numbers, widths).map { String(repeating: " ", count: widest - $1) + $0 }
        }
        let cells = rows.indices.map { row in columns.map { $0[row] } + [printable(rows[row].name)]
        }
        // Wrapping would lose the alignment of the decimal points.
        return TextTable(headings + [subject], rows: cells).lines.map(Line.verbatim)
    }
}
