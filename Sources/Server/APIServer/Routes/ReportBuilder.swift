import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree
import Texts

/// The statement that a report is reading, and its position in that statement.
struct ReportCursor {
    /// 0 for the consolidated statement.
    var stream: UInt64
    var position: AccountStatement.Cursor

    var text: String { "\(position.text).\(stream)" }
}

extension ReportCursor {
    init(_ text: String) throws(Problem) {
        guard let dot = text.lastIndex(of: "."),
            let stream = UInt64(decimal: String(text[dot...].dropFirst()))
        else { throw .badCursor }
        self.init(stream: stream, position: try AccountStatement.Cursor(String(text[..<dot])))
    }
}

/// Sums one page of the treasury report.
///
/// It reads the consolidated statement, and then each stream's own, because only that shows the
/// stream's funding and returns. All statements open and close at the same blocks.
struct ReportBuilder {
    private let labels: LabelRoute
    private let state: any StateReader
    private var report: TreasuryReportJSON
    private var entriesLeft: Int
    private var names: [ReportCategory: String] = [:]
    private var node: NodeAccess { labels.node }

    init(_ period: StatementJSON, entriesMax: Int, _ labels: LabelRoute, state: any StateReader) {
        (report, entriesLeft) = (TreasuryReportJSON(period), entriesMax)
        (self.labels, self.state) = (labels, state)
    }

    mutating func page(from resumed: ReportCursor?) throws -> TreasuryReportJSON {
        guard let opening = report.opening?.height, let closing = report.closing?.height else {
            return report
        }
        let start = AccountStatement.Cursor(
            opening: opening, closing: closing, height: opening, skip: 0)
        let last = State(over: state).read(.streams(.lastStream), as: StreamID.self)?.value ?? 0
        var cursor = resumed ?? ReportCursor(stream: 0, position: start)
        repeat {
            if let next = try cursor.stream == 0 ? addEntries(at: cursor) : addBudget(at: cursor) {
                cursor.position = next
            } else {
                guard cursor.stream < last else { return report }
                cursor = ReportCursor(stream: cursor.stream + 1, position: start)
            }
        } while entriesLeft > 0 && !WorkMeter.isPageFull
        report.next = cursor.text
        return report
    }

    private mutating func addEntries(at cursor: ReportCursor) throws -> AccountStatement.Cursor? {
        let page = try read(ModuleAccounts.treasury, at: cursor)
        for entry in page.entries {
            let category = ReportCategory(entry, labels, over: state)
            let line = ReportCategoryJSON(
                category.key, name: name(of: category), amount: entry.amount, at: entry.time)
            report.categories.accumulate(line)
            var month = ReportMonthJSON(String(TimeText.print(entry.time).prefix(7)))
            switch category {
            case .income, .receipt: month.income.add(entry.amount)
            case .stream, .proposal, .otherSpending: month.spending.add(entry.amount)
            case .unrecorded: month.unrecorded.add(entry.amount)
            }
            report.months.accumulate(month)
        }
        return page.next
    }

    private mutating func addBudget(at cursor: ReportCursor) throws -> AccountStatement.Cursor? {
        let id = StreamID(cursor.stream)
        WorkMeter.charge(1, .item)
        guard isInternal(id.account) else { return nil }
        let page = try read(id.account, at: cursor)
        guard let opening = page.opening?.balance, let closing = page.closing?.balance,
            opening != 0 || !page.entries.isEmpty
        else { return page.next }
        var line = ReportBudgetJSON(
            id, name: name(of: .stream(id)), opening: opening, closing: closing, node.chain)
        for entry in page.entries {
            if entry.kind == .unrecorded {
                line.unrecorded.add(entry.amount)
            } else if entry.amount > 0 {
                // Anyone can send to the account, but only the treasury's funding can be spent.
                if entry.counterparty == ModuleAccounts.treasury {
                    line.funding.add(entry.amount)
                } else {
                    line.addReceipt(entry.amount)
                }
            } else if let payee = entry.counterparty, isInternal(payee) {
                line.returned.add(entry.amount)
            } else {
                line.spending.add(entry.amount)
            }
        }
        report.budgets.accumulate(line)
        return page.next
    }

    private mutating func read(_ account: Address, at cursor: ReportCursor) throws
        -> AccountStatement
    {
        var request = AccountStatement.Request(
            account: account, asset: report.asset, period: Timestamp(0)..<Timestamp(.max),
            cursor: cursor.position, limit: entriesLeft)
        request.isConsolidated = cursor.stream == 0
        let page = try node.books.statement(request)
        entriesLeft -= page.entries.count
        WorkMeter.charge(page.entries.count, .item)
        return page
    }

    private mutating func name(of category: ReportCategory) -> String {
        let name = names[category] ?? category.name(labels, over: state)
        names[category] = name
        return name
    }

    private func isInternal(_ account: Address) -> Bool {
        account == ModuleAccounts.treasury || node.books.funding(account) != nil
    }
}
