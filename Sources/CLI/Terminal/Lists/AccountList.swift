import Chain
import Cryptography

/// A spreadsheet export of accounts and amounts (<doc:ListFiles>).
///
/// Every cell that could change who receives how much of what is understood, or the list is
/// refused. The web app's `client/lists` follows the same rules.
public struct AccountList {
    public typealias Row = DelimitedText.Record

    /// One row, or the sum of several for the same account.
    public struct Entry {
        public let row: Row
        public let account: Address
        public var funds: AssetBalance
    }

    public let table: ListTable
    /// The rows that pay or invite someone.
    public internal(set) var rows: [Row] = []
    /// Whether `otherColumns` are copied to a links file, rather than ignored.
    package var hasLinksFile = false
    let options: ListOptions
    let used: [ListColumn]
    var skipped: [(reason: String, line: Int)] = []
    private(set) var decimalMark: DecimalMark?
    /// From a title such as `All amounts in GOLD`.
    private var statedUnits: Set<String> = []
    private let name: String
    let headings: [ListTitle]

    var layout: ListLayout { table.layout }

    /// - Parameter extras: the columns that the command reads besides account, amount and asset.
    public init(file: String, _ options: ListOptions, extras: [ListColumn] = []) throws {
        try self.init(text: ListFile.text(at: file), name: file, options, extras: extras)
    }

    public init(text: String, name: String, _ options: ListOptions, extras: [ListColumn] = [])
        throws(CommandError)
    {
        (self.name, self.options) = (name, options)
        used = [.address, .amount, .asset, .tokenType] + extras
        do {
            var table = try ListTable(text: text)
            try table.layout.ignore(options.ignoreColumn)
            self.table = table
        } catch {
            throw CommandError(list: name, [error])
        }
        headings = table.titles.map(ListTitle.init)
        let candidates = sortOutText()
        statedUnits = Set(
            remarks.compactMap {
                $0.cells.joined(separator: " ").lowercased()
                    .firstMatch(
                        of: /(?:amounts?|values|beträge|montants) (?:are )?(?:in|en) ([\w-]+)/)
            }.map { String($0.1) })
        // Two already conflict, and every row is compared with them.
        statedUnits = Set(statedUnits.sorted().prefix(2))
        let marks = Set(candidates.compactMap { ListAmount(cell(.amount, of: $0))?.decimalMark })
        decimalMark = options.decimalMark ?? (marks.count == 1 ? marks.first : nil)
        let problems = sortOutTotals(in: candidates) + shapeProblems()
        guard problems.isEmpty else {
            throw CommandError(list: name, problems.sorted { $0.line ?? 0 < $1.line ?? 0 })
        }
        guard !rows.isEmpty else {
            throw CommandError(list: name, [ListProblem("the list has no rows")])
        }
    }

    // MARK: Cells

    public func has(_ column: ListColumn) -> Bool { layout[column] != nil }

    public func cell(_ column: ListColumn, of row: Row) -> String { row[layout[column]] }

    /// The unit in a column's title, such as the `days` of `Cliff (days)`.
    public func unit(of column: ListColumn) -> String {
        layout[column].map { headings[$0].unit } ?? ""
    }

    /// The columns that have no meaning on the chain.
    public var otherColumns: [(index: Int, title: String)] {
        layout.columns.indices.filter { [.other, .ignored].contains(layout.columns[$0]) }
            .map { ($0, layout.name(of: $0)) }
    }

    /// The asset symbol that a row names, in lower case.
    public func symbol(of row: Row, native: String) throws(ListProblem) -> String? {
        let type = cell(.tokenType, of: row).lowercased()
        let symbols = Set([
            ListAmount(cell(.amount, of: row))?.unit ?? "", cell(.asset, of: row).lowercased(),
            unit(of: .amount), type == "native" ? native : type,
        ]).union(statedUnits).subtracting([""]).sorted()
        guard symbols.count <= 1 else {
            throw ListProblem("conflicting assets: \(symbols.joined(separator: " and "))")
        }
        return symbols.first
    }

    public func amount(_ column: ListColumn, of row: Row, in asset: Asset) throws(ListProblem)
        -> Amount
    {
        let text = cell(column, of: row)
        guard !text.isEmpty else { throw ListProblem("the amount is missing") }
        guard let amount = ListAmount(text) else { throw ListProblem("`\(text)` is not an amount") }
        try require(asset, in: row, or: [amount.unit, unit(of: column)])
        if let mark = options.decimalMark, amount.decimalMark == mark.other {
            throw ListProblem("`\(text)` contradicts --decimal-mark \(mark.rawValue)")
        }
        return try amount.baseUnits(
            decimals: asset.decimals, fileMark: decimalMark, rounds: options.round)
    }

    /// Fails if the row, or one of `units`, names another asset.
    public func require(_ asset: Asset, in row: Row, or units: [String] = []) throws(ListProblem) {
        let named = try symbol(of: row, native: asset.symbol) ?? ""
        for unit in units + [named] where !["", asset.symbol].contains(unit) {
            throw ListProblem("expected the asset \(asset.symbol), found `\(unit)`")
        }
    }

    // MARK: Rows

    /// Converts rows, and reports the problems of all of them together.
    public func map<Item, Value>(
        _ items: [Item], row: (Item) -> Row, _ convert: (Item) throws -> Value
    ) throws -> [Value] {
        var (values, problems) = ([Value](), [ListProblem]())
        for item in items {
            do {
                values.append(try convert(item))
            } catch let problem as ListProblem {
                problems.append(ListProblem(problem.message, line: row(item).line))
            } catch let error as CommandError {
                problems.append(ListProblem(error.message, line: row(item).line))
            }
        }
        guard problems.isEmpty else { throw CommandError(list: name, problems) }
        return values
    }

    /// Positive amounts for distinct accounts and assets, in the order of the file.
    public func entries(
        of rows: [Row], account: (String) throws -> Address,
        asset: (Row) throws -> (AssetID, Asset)
    ) throws -> [Entry] {
        for (column, title) in [(ListColumn.address, "address"), (.amount, "amount")]
        where !has(column) {
            throw CommandError(
                list: name, [ListProblem("no column is named `\(title)`; rename one")])
        }
        var entries: [Entry] = []
        var positions: [AssetID: [Address: Int]] = [:]
        _ = try map(rows, row: \.self) { row in
            try checkUnreadCells(of: row)
            let text = cell(.address, of: row)
            guard !text.isEmpty else { throw ListProblem("the address is missing") }
            let (address, (id, unit)) = (try account(text), try asset(row))
            let sum = try amount(.amount, of: row, in: unit)
            guard sum > .zero else { throw ListProblem("the amount is 0") }
            guard let index = positions[id]?[address] else {
                positions[id, default: [:]][address] = entries.count
                let funds = AssetBalance(asset: id, amount: sum)
                return entries.append(Entry(row: row, account: address, funds: funds))
            }
            try checkSummable(row, with: entries[index].row)
            let total = entries[index].funds.amount.advanced(by: sum.value)
            entries[index].funds = AssetBalance(asset: id, amount: total)
        }
        return entries
    }

    private func checkSummable(_ row: Row, with first: Row) throws(ListProblem) {
        let repeated = "the account is already on line \(first.line)"
        guard options.sumDuplicates else {
            throw ListProblem("\(repeated); pass --sum-duplicates to add the amounts")
        }
        let terms = [ListColumn.stake, .validator, .vesting, .cliff, .vestingAmount]
        for column in terms.filter(used.contains)
        where cell(column, of: row) + cell(column, of: first) != "" {
            throw ListProblem("\(repeated), and rows with stake or vesting cannot be added up")
        }
    }

    /// Converts the rows without an address, each of which must be a different person.
    public func guests<Value>(_ convert: (Row) throws -> Value) throws -> [Value] {
        var lines: [String: Int] = [:]
        let emails = rows.filter { $0[table.emailColumn].isEmail }
        for row in emails where !cell(.address, of: row).isEmpty {
            lines[table.person(in: row)] = row.line
        }
        let hasNames = rows.contains { !table.person(in: $0).isEmpty }
        return try map(rows.filter { cell(.address, of: $0).isEmpty }, row: \.self) { row in
            try checkUnreadCells(of: row)
            let (email, person) = (row[table.emailColumn], table.person(in: row))
            guard email.isEmpty || email.isEmail else {
                throw ListProblem("`\(email)` is not an e-mail address")
            }
            guard !hasNames || !person.isEmpty else {
                throw ListProblem("the row has no name or e-mail address")
            }
            guard emails.isEmpty || !email.isEmpty || !cell(.amount, of: row).isEmpty else {
                throw ListProblem("the row may be a note; give it an e-mail address or an amount")
            }
            if !person.isEmpty, let first = lines.updateValue(row.line, forKey: person) {
                throw ListProblem(
                    email.isEmpty
                        ? "this name is already on line \(first); make the names distinct"
                        : "this e-mail address is already on line \(first)")
            }
            return try convert(row)
        }
    }

    // MARK: Summary

    /// Removes rows that the command has no use for, and reports them in the summary.
    public mutating func skip(because reason: String, where isUnused: (Row) -> Bool) {
        skipped += rows.filter(isUnused).map { (reason, $0.line) }
        rows.removeAll(where: isUnused)
    }

    /// Accounts for every row and column.
    public var summary: [String] {
        let count = rows.count + skipped.count
        var reasons: [String] = []
        for (reason, _) in skipped where !reasons.contains(reason) { reasons.append(reason) }
        let unread = layout.columns.indices.filter { index in
            !used.contains(layout.columns[index]) && rows.contains { !$0[index].isEmpty }
        }
        let copied = Set(hasLinksFile ? otherColumns.map(\.index) : [])
        let columns = [
            ("ignored columns", unread.filter { !copied.contains($0) }),
            ("columns for the links file only", unread.filter(copied.contains)),
        ].filter { !$1.isEmpty }.map { label, indices in
            "\(label): " + printable(indices.map(layout.name).joined(separator: ", "))
        }
        return ["read \(count) \(count == 1 ? "row" : "rows"), skipped \(skipped.count)"]
            + reasons.map { reason in
                let lines = skipped.filter { $0.reason == reason }.map(\.line)
                return "skipped \(linesText(lines)): \(reason)"
            } + columns
    }
}

extension [Amount] {
    public var clampedSum: Amount { reduce(.zero) { $0.advanced(by: $1.value) } }

    /// Extreme amounts reveal a misplaced decimal mark.
    public func extremes(_ text: (Amount) -> String) -> [String] {
        guard count > 1, let least = self.min(), let most = self.max() else { return [] }
        return ["smallest \(text(least)), largest \(text(most))"]
    }
}
