import ArgumentParser
import Chain
import Cryptography

/// The flags of every command that reads a list.
public struct ListOptions: ParsableArguments {
    @Flag(help: "Round down list amounts that have too many decimals.")
    public var round = false

    @Flag(help: "Add up list rows that have the same account.")
    public var sumDuplicates = false

    @Option(help: "Ignore the list column with this name. Repeatable.")
    public var ignoreColumn: [String] = []

    public init() {}
}

/// A spreadsheet export of accounts and amounts (<doc:RunADAO#List-files>).
public struct AccountList {
    public typealias Row = DelimitedText.Record

    /// One row, or the sum of several for the same account.
    public struct Entry {
        public let row: Row
        public let account: Address
        public var funds: AssetBalance
    }

    private static let problemsShownMax = 20
    private static let totalWords: Set<Substring> = ["total", "totals", "subtotal"]

    public private(set) var rows: [Row] = []
    /// What was ignored, for the user to see.
    public private(set) var notes: [String] = []
    private let name: String
    private let layout: ListLayout
    private let options: ListOptions
    private let used: [ListColumn]
    private let separator: Unicode.Scalar
    /// The line of a last row that looks like a total by its amount alone.
    private var unlabelledTotal: Int?
    private var decimalMarks: Set<Character> = []

    /// - Parameter extras: the columns that the command reads besides account, amount and asset.
    public init(file: String, _ options: ListOptions, extras: [ListColumn] = []) throws {
        guard ![".xlsx", ".xls", ".ods", ".numbers"].contains(where: file.lowercased().hasSuffix)
        else { throw Self.error(file, [ListProblem("export the spreadsheet as CSV (UTF-8)")]) }
        let text = try GivenText.read(fileOrInput: file, atMost: 64 << 20)
        try self.init(text: text, name: file, options, extras: extras)
    }

    public init(text: String, name: String, _ options: ListOptions, extras: [ListColumn] = [])
        throws(CommandError)
    {
        (self.name, self.options) = (name, options)
        used = [.address, .amount, .asset, .tokenType] + extras
        let records: [Row]
        do {
            var found = try Self.table(in: text)
            try found.layout.ignore(options.ignoreColumn)
            (records, layout, separator) = found
        } catch {
            throw Self.error(name, [error])
        }
        notes = records.prefix(layout.header ?? 0).map {
            "ignored line \($0.line), above the header"
        }
        for row in records.dropFirst(layout.header.map { $0 + 1 } ?? 0) {
            if isTotal(row) {
                notes.append("ignored line \(row.line), a total")
            } else {
                rows.append(row)
            }
        }
        guard !rows.isEmpty else { throw Self.error(name, [ListProblem("the list has no rows")]) }
        decimalMarks = Set(rows.compactMap { ListAmount(cell(.amount, of: $0))?.decimalMark })
        if endsWithSum { unlabelledTotal = rows.last?.line }
        let ignored = zip(layout.titles, layout.columns).filter { !used.contains($1) && $0 != "" }
        if !ignored.isEmpty {
            notes.append("ignored columns: " + printable(ignored.map(\.0).joined(separator: ", ")))
        }
    }

    // MARK: Cells

    public func has(_ column: ListColumn) -> Bool { layout[column] != nil }

    public func cell(_ column: ListColumn, of row: Row) -> String { row[layout[column]] }

    /// The unit in a column's title, such as the `days` of `Cliff (days)`.
    public func unit(of column: ListColumn) -> String { layout.unit(of: column) }

    /// The columns that have no meaning on the chain.
    public var otherColumns: [(index: Int, title: String)] {
        layout.titles.enumerated().filter { layout.columns[$0.offset] == .other }.map { ($0, $1) }
    }

    /// The asset symbol that a row names, in lower case.
    public func symbol(of row: Row, native: String) throws(ListProblem) -> String? {
        let type = cell(.tokenType, of: row).lowercased()
        let symbols = Set([
            ListAmount(cell(.amount, of: row))?.unit ?? "", cell(.asset, of: row).lowercased(),
            unit(of: .amount), type == "native" ? native : type,
        ]).subtracting([""]).sorted()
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
        let named = try symbol(of: row, native: asset.symbol) ?? ""
        for unit in [amount.unit, unit(of: column), named] where !["", asset.symbol].contains(unit)
        {
            throw ListProblem("expected the asset \(asset.symbol), found `\(unit)`")
        }
        return try amount.baseUnits(
            decimals: asset.decimals, fileMark: decimalMarks.count == 1 ? decimalMarks.first : nil,
            assumesPoint: separator == "," && decimalMarks.isEmpty, rounds: options.round)
    }

    // MARK: Rows

    /// Converts rows, and reports the problems of all of them together.
    public func map<Item, Value>(
        _ items: [Item], row: (Item) -> Row, _ convert: (Item) throws -> Value
    ) throws -> [Value] {
        var (values, problems) = ([Value](), [ListProblem]())
        for item in items {
            let row = row(item)
            do {
                try checkShape(of: row)
                values.append(try convert(item))
            } catch let problem as ListProblem {
                problems.append(ListProblem(problem.message, line: row.line))
            } catch let error as CommandError {
                problems.append(ListProblem(error.message, line: row.line))
            }
        }
        guard problems.isEmpty else { throw Self.error(name, problems) }
        return values
    }

    /// Positive amounts for distinct accounts and assets, in the order of the file.
    public func entries(
        of rows: [Row], account: (String) throws -> Address,
        asset: (Row) throws -> (AssetID, Asset)
    ) throws -> [Entry] {
        for (column, title) in [(ListColumn.address, "address"), (.amount, "amount")]
        where !has(column) {
            throw Self.error(name, [ListProblem("no column is named `\(title)`; rename one")])
        }
        var entries: [Entry] = []
        var positions: [AssetID: [Address: Int]] = [:]
        _ = try map(rows, row: \.self) { row in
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

    private func checkShape(of row: Row) throws(ListProblem) {
        let extra = row.cells.dropFirst(layout.columns.count)
        let mayBeSplit = row[layout[.amount].map { $0 + 1 }].first?.isDigit == true
        guard extra.isEmpty || !mayBeSplit && extra.allSatisfy(\.isEmpty) else {
            throw ListProblem("the row has too many cells; quote values that contain the separator")
        }
        if separator == ",", let next = layout[.amount].map({ $0 + 1 }),
            next < layout.columns.count,
            layout.columns[next] == .other, options.ignoreColumn.isEmpty,
            case let group = row[next].prefix(while: { $0 != "." }), group.count == 3,
            row[next - 1].count <= 3, (row[next - 1] + group).allSatisfy(\.isDigit)
        {
            throw ListProblem(
                "`\(row[next - 1]),\(row[next])` may be one amount; quote it, or pass "
                    + "--ignore-column \(Shell.quoted(layout.titles[next]))")
        }
        if cell(.address, of: row).isEmpty, row.cells.contains(where: ListLayout.isAddress) {
            throw ListProblem("the address must be in a column named `address`")
        }
        if row.line == unlabelledTotal {
            throw ListProblem(
                "this row looks like a total; remove it, or move it up if it is a member")
        }
        for (index, column) in layout.columns.enumerated()
        where !row[index].isEmpty && !used.contains(column)
            && ![.other, .stake, .validator].contains(column)
        {
            let title = layout.titles[index]
            throw ListProblem(
                "`\(title)` looks like vesting or another asset, in a form that is not supported; "
                    + "to disregard it, pass --ignore-column \(Shell.quoted(title))")
        }
    }

    private var endsWithSum: Bool {
        guard rows.count > 2, let last = rows.last, cell(.address, of: last).isEmpty,
            !last.cells.contains(where: { $0.contains("@") })
        else { return false }
        let amounts = rows.map {
            try? ListAmount(cell(.amount, of: $0))?.baseUnits(
                decimals: 6, fileMark: decimalMarks.min() ?? ".", assumesPoint: true, rounds: true)
        }
        let sum = amounts.dropLast().reduce(Amount.zero) { $0.advanced(by: $1?.value ?? 0) }
        return sum > .zero && amounts.last == sum
    }

    private func isTotal(_ row: Row) -> Bool {
        let labels = row.cells.filter { !$0.isEmpty && ListAmount($0) == nil }
        let words = labels.first?.lowercased().split { !$0.isLetter } ?? []
        return labels.count == 1
            && words.contains(where: Self.totalWords.contains) && !labels[0].contains("@")
            && !ListLayout.isAddress(labels[0])
    }

    // MARK: Files

    private static func table(in text: String) throws(ListProblem) -> (
        records: [Row], layout: ListLayout, separator: Unicode.Scalar
    ) {
        var problem = ListProblem(
            "expected CSV with a header such as `address,amount` or `name,email`")
        for separator: Unicode.Scalar in ["\t", ";", ",", " "]
        where separator == "," || text.unicodeScalars.contains(separator) {
            do {
                let records = try DelimitedText.records(in: text, separator: separator)
                guard let layout = ListLayout(records) else { continue }
                if layout.columns.count > 1 || separator == "," {
                    return (records, layout, separator)
                }
            } catch {
                problem = error
            }
        }
        throw problem
    }

    private static func error(_ name: String, _ problems: [ListProblem]) -> CommandError {
        var lines = problems.prefix(problemsShownMax).map {
            ($0.line.map { "line \($0): " } ?? "") + printable(String($0.message.prefix(300)))
        }
        if problems.count > lines.count {
            lines.append("… and \(problems.count - lines.count) more")
        }
        return CommandError(
            "list.invalid", "cannot use \(printable(name)):\n  " + lines.joined(separator: "\n  "),
            hint: "fix the list and try again; nothing was written or sent", exit: .usage)
    }
}
