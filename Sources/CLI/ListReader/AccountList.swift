import Chain
import Cryptography
import Terminal

/// A spreadsheet export of accounts and amounts (<doc:ListFiles>).
///
/// Every cell that could change who receives how much of what is understood, or the list is
/// refused. Problems are collected, so that one error reports them all. The web app's
/// `client/lists` follows the same rules.
public final class AccountList {
    public typealias Row = DelimitedText.Record

    /// One row, or the sum of several for the same account.
    public struct Entry {
        public let row: Row
        public let account: Address
        public var funds: AssetBalance
    }

    private static let zero = "the amount is 0"

    public internal(set) var table: ListTable
    /// The rows that pay or invite someone.
    public internal(set) var rows: [Row] = []
    /// Whether `otherColumns` are copied to a links file, rather than ignored.
    package var hasLinksFile = false
    /// Includes the answers that the user gave in a terminal.
    public internal(set) var options: ListOptions
    let used: [ListColumn]
    var skipped: [(reason: String, line: Int)] = []
    var problems: [ListProblem] = []
    /// The possible amount columns that would need each option.
    private var needs: [String: Set<Int>] = [:]
    /// The lines whose cells are not worth reading.
    private var malformed: Set<Int> = []
    private let isInteractive: Bool
    private(set) var decimalMark: DecimalMark?
    /// From a title such as `All amounts in GOLD`.
    private var statedUnits: Set<String> = []
    private let name: String
    /// Stands in for the amount column.
    private var equalAmount: String?
    let headings: [ListTitle]

    var layout: ListLayout { table.layout }

    /// - Parameters:
    ///   - file: `-` is standard input.
    ///   - options: in a terminal, the user is asked for those that are missing.
    ///   - extras: the columns that the command reads besides account, amount and asset.
    ///   - required: the roles that need a column.
    public convenience init(
        file: String, _ options: ListOptions, extras: [ListColumn] = [],
        required: [ListColumn] = [.address, .amount]
    ) throws {
        try self.init(
            text: ListFile.text(at: file), name: file, options, extras: extras, required: required,
            isInteractive: file != "-" && Console.isInputTerminal && Console.isErrorTerminal)
    }

    public init(
        text: String, name: String, _ options: ListOptions, extras: [ListColumn] = [],
        required: [ListColumn] = [.address, .amount], isInteractive: Bool = false
    ) throws(CommandError) {
        var options = options
        var table: ListTable
        do {
            let detected = try ListTable(text: text)
            table = try detected.assigningColumns(options, required: required)
            if isInteractive, !table.undecided.isEmpty {
                table.askForColumns(&options)
                table = try detected.assigningColumns(options, required: required)
            }
        } catch {
            throw CommandError(list: name, [error])
        }
        (self.name, self.options, self.table) = (name, options, table)
        self.isInteractive = isInteractive
        used = [.address, .amount, .asset, .tokenType] + extras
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
        decimalMark = mark(of: candidates.compactMap { ListAmount(cell(.amount, of: $0)) })
        let totals = sortOutTotals(in: candidates)
        problems = (table.undecided.isEmpty ? totals : []) + shapeProblems()
        malformed = Set(problems.compactMap(\.line))
        guard !rows.isEmpty || !problems.isEmpty else {
            throw CommandError(list: name, [ListProblem("the list has no rows")])
        }
        for (role, likely) in table.undecided {
            guard role != .amount || !likely.isEmpty || !required.contains(role) else {
                problems.append(ListProblem("the list has no amounts; add a column for them"))
                continue
            }
            let menu = table.menu(of: likely.isEmpty ? Array(table.titles.indices) : likely)
            let none = role == .address ? likely.isEmpty : !required.contains(role)
            problems.append(
                ListProblem(
                    "choose the \(role) column with --\(role)-column: \(menu)"
                        + (none ? ", or none if you invite people without an \(role)" : "")))
        }
    }

    private func mark(of amounts: [ListAmount]) -> DecimalMark? {
        let marks = Set(amounts.compactMap(\.decimalMark))
        return options.decimalMark ?? (marks.count == 1 ? marks.first : nil)
    }

    package func isUndecided(_ role: ListColumn) -> Bool {
        table.undecided.contains { $0.role == role }
    }

    /// Nothing is asked once the list is certain to be refused.
    func agrees(_ question: String) -> Bool {
        isInteractive && problems.isEmpty && Console.confirmOnLine(question)
    }

    // MARK: Cells

    public func has(_ column: ListColumn) -> Bool {
        layout[column] != nil || column == .amount && equalAmount != nil
    }

    /// Whether no column could hold amounts, or the user has said so.
    package var lacksAmounts: Bool {
        table.undecided.map(\.role) == [.amount]
            && (options.amountColumn == "none" || table.undecided[0].candidates.isEmpty)
    }

    /// Gives every row of a list without amounts the same one.
    package func give(each amount: Amount, of asset: Asset) throws {
        guard amount > .zero else {
            throw CommandError("amount.invalid", "the amount must be above 0", exit: .usage)
        }
        // An exponent needs no decimal mark, which the list's options might contradict.
        equalAmount = "\(amount.value)e-\(asset.decimals)"
    }

    /// Whether any column has an address, including the ignored columns.
    package var containsAddresses: Bool { rows.contains { $0.cells.contains(where: \.isAddress) } }

    public func cell(_ column: ListColumn, of row: Row) -> String {
        (column == .amount ? equalAmount : nil) ?? row[layout[column]]
    }

    /// The unit in a column's title, such as the `days` of `Cliff (days)`.
    public func unit(of column: ListColumn) -> String {
        layout[column].map { headings[$0].unit } ?? ""
    }

    /// The columns that have no meaning on the chain.
    private var otherColumns: [(index: Int, title: String)] {
        layout.columns.indices.filter { [.other, .ignored].contains(layout.columns[$0]) }
            .map { ($0, layout.name(of: $0)) }
    }

    /// A row's cells for a links file.
    package func personalCells(of row: Row) -> [(title: String, text: String)] {
        let cells = otherColumns.map { (title: $0.title, text: row[$0.index]) }
        guard options.nameColumn != nil else { return cells }
        return [(title: ListTable.chosenNameTitle, text: row[table.chosenNameColumn])] + cells
    }

    /// The title of the amounts in lower case, if it has no unit and so may be one, like `USDC`.
    package var bareAmountTitle: String? {
        // Anyone can create a token, which must not take over a usual title such as `Value`.
        guard layout.hasHeader, let index = layout[.amount], unit(of: .amount).isEmpty,
            headings[index].meaning != .amount
        else { return nil }
        return table.titles[index].lowercased()
    }

    /// Every row then names this asset.
    package func assume(unit: String) { statedUnits.insert(unit) }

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
        let place = layout[column].map { " in \(layout.place(of: $0))" } ?? ""
        guard !text.isEmpty else { throw ListProblem("the amount is missing" + place) }
        guard let amount = ListAmount(text) else {
            throw ListProblem("`\(text)`\(place) is not an amount")
        }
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

    /// Converts rows, and reports their problems together with all earlier ones.
    public func map<Item, Value>(
        _ items: [Item], row: (Item) -> Row, _ convert: (Item) throws -> Value
    ) throws -> [Value] {
        let values = try items.compactMap { item in try attempt(row(item)) { try convert(item) } }
        try finish()
        return values
    }

    /// Records a row's problem for `finish`.
    public func attempt<Value>(_ row: Row, _ read: () throws -> Value) throws -> Value? {
        do {
            return try read()
        } catch let problem as ListProblem {
            problems.append(ListProblem(problem.message, line: row.line))
        } catch let error as CommandError {
            var problem = ListProblem(error.message, line: row.line)
            problem.code = error.code
            problems.append(problem)
        }
        return nil
    }

    private func finish() throws(CommandError) {
        for (option, indices) in needs.sorted(by: { $0.key < $1.key }) {
            let names = indices.sorted().map { "`\(layout.name(of: $0))`" }.joined(
                separator: " or ")
            problems.append(ListProblem("also pass \(option) if you choose \(names)"))
        }
        if !problems.isEmpty, !layout.hasHeader, let index = layout[.asset] {
            problems.append(
                ListProblem(
                    "column \(index + 1) is read as the asset; if it is something else, pass "
                        + "--ignore-column \(index + 1)"))
        }
        if rows.isEmpty, skipped.last?.reason == Self.zero {
            problems.append(ListProblem("every amount is 0"))
        }
        guard problems.isEmpty else { throw CommandError(list: name, problems) }
    }

    /// Checks the columns of some rows, and skips those whose amount is 0.
    ///
    /// - Returns: the rows that remain to be read.
    private func prepare(_ rows: [Row], asset: (Row) throws -> Asset) -> [Row] {
        let rows = rows.filter { !malformed.contains($0.line) }
        checkUnreadColumns(of: rows)
        let assets = rows.map { try? asset($0) }
        func needsRounding(_ index: Int?, _ mark: DecimalMark?) -> Bool {
            guard !options.round else { return false }
            return zip(rows, assets).contains { row, asset in
                guard let asset, let amount = ListAmount(row[index]) else { return false }
                return amount.needsRounding(decimals: asset.decimals, fileMark: mark)
            }
        }
        // The first error also names the options that each possible amount column needs.
        for index in table.undecided.first(where: { $0.role == .amount })?.candidates ?? [] {
            let amounts = self.rows.compactMap { ListAmount($0[index]) }
            let mark = mark(of: amounts)
            if needsRounding(index, mark) { needs["--round", default: []].insert(index) }
            if mark == nil, amounts.contains(where: \.isAmbiguous) {
                needs["--decimal-mark point or comma", default: []].insert(index)
            }
        }
        if isInteractive, needsRounding(layout[.amount], decimalMark) {
            options.round = agrees("Some amounts have too many decimals. Round down (--round)?")
        }
        var zeros: Set<Int> = []
        for case (let row, let asset?) in zip(rows, assets)
        where (try? amount(.amount, of: row, in: asset)) == .zero {
            // The amount includes these, so such a row is an error.
            let hasParts = [ListColumn.stake, .vestingAmount].filter(used.contains).contains {
                (try? amount($0, of: row, in: asset)) ?? .zero > .zero
            }
            if !hasParts { zeros.insert(row.line) }
        }
        skip(because: Self.zero) { zeros.contains($0.line) }
        return rows.filter { !zeros.contains($0.line) }
    }

    /// Positive amounts for distinct accounts and assets, in the order of the file.
    ///
    /// With `beforeGuests`, problems are left for `guests` to report. With `keepsRepeats`, every
    /// row is an entry of its own.
    public func entries(
        of rows: [Row], beforeGuests: Bool = false, keepsRepeats: Bool = false,
        account: (String) throws -> Address,
        asset: (Row) throws -> (AssetID, Asset)
    ) throws -> [Entry] {
        var entries: [Entry] = []
        var positions: [AssetID: [Address: Int]] = [:]
        for row in prepare(rows, asset: { try asset($0).1 }) {
            let address =
                isUndecided(.address)
                ? nil
                : try attempt(row) { () -> Address in
                    let text = cell(.address, of: row)
                    guard !text.isEmpty else { throw ListProblem("the address is missing") }
                    return try account(text)
                }
            guard let (id, unit) = try attempt(row, { try asset(row) }) else { continue }
            let sum =
                has(.amount) ? try attempt(row) { try amount(.amount, of: row, in: unit) } : nil
            if sum == nil { malformed.insert(row.line) }
            guard let address else { continue }
            guard !keepsRepeats, let index = positions[id]?[address] else {
                positions[id, default: [:]][address] = entries.count
                let funds = AssetBalance(asset: id, amount: sum ?? .zero)
                entries.append(Entry(row: row, account: address, funds: funds))
                continue
            }
            try attempt(row) { try checkSummable(row, with: entries[index].row) }
            let total = entries[index].funds.amount.advanced(by: sum?.value ?? 0)
            entries[index].funds = AssetBalance(asset: id, amount: total)
        }
        if !beforeGuests { try finish() }
        return entries.filter { !malformed.contains($0.row.line) }
    }

    private func checkSummable(_ row: Row, with first: Row) throws(ListProblem) {
        let repeated = "the account is already on line \(first.line)"
        if !options.sumDuplicates {
            options.sumDuplicates = agrees(
                "line \(row.line): \(repeated)\nAdd up all repeated accounts (--sum-duplicates)?")
        }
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
    public func guests<Value>(in asset: Asset, _ convert: (Row) throws -> Value) throws -> [Value] {
        let guests = prepare(rows.filter { cell(.address, of: $0).isEmpty }) { _ in asset }
        var lines: [String: Int] = [:]
        let emails = rows.filter { $0[table.emailColumn].isEmail }
        for row in emails where !cell(.address, of: row).isEmpty {
            lines[table.person(in: row)] = row.line
        }
        let hasNames = rows.contains { !table.person(in: $0).isEmpty }
        func checkPerson(in row: Row) throws {
            let (email, person) = (row[table.emailColumn], table.person(in: row))
            guard email.isEmpty || email.isEmail else {
                throw ListProblem("`\(email)` is not an e-mail address")
            }
            guard !hasNames || !person.isEmpty else {
                throw ListProblem("the row has no name or e-mail address")
            }
            guard
                emails.isEmpty || !email.isEmpty || !cell(.amount, of: row).isEmpty
                    || isUndecided(.amount)
            else {
                throw ListProblem("the row may be a note; give it an e-mail address or an amount")
            }
            if !person.isEmpty, let first = lines.updateValue(row.line, forKey: person) {
                throw ListProblem(
                    email.isEmpty
                        ? "this name is already on line \(first); make the names distinct, or "
                            + "pass --name-column"
                        : "this e-mail address is already on line \(first)")
            }
        }
        for row in guests where !isUndecided(.address) {
            try attempt(row) { try checkPerson(in: row) }
        }
        return try map(table.undecided.isEmpty ? guests : [], row: \.self, convert)
    }

    // MARK: Summary

    /// Removes rows that the command has no use for, and reports them in the summary.
    public func skip(because reason: String, where isUnused: (Row) -> Bool) {
        skipped += rows.filter(isUnused).map { (reason, $0.line) }
        rows = rows.filter { !isUnused($0) }
    }

    /// Accounts for every row and column.
    public var summary: [String] { summary(usesNames: false) }

    package func summary(usesNames: Bool) -> [String] {
        let count = rows.count + skipped.count
        var reasons: [String] = []
        for (reason, _) in skipped where !reasons.contains(reason) { reasons.append(reason) }
        let unread = layout.columns.indices.filter { index in
            !used.contains(layout.columns[index]) && index != table.chosenNameColumn
                && !(usesNames && table.chosenNameColumn == nil
                    && table.nameColumns.contains(index))
                && rows.contains { !$0[index].isEmpty }
        }
        let copied = Set(hasLinksFile ? otherColumns.map(\.index) : [])
        // A column that its title does not explain was detected or chosen, and may be wrong.
        let untitled = [ListColumn.address, .amount].map { role -> (String, [Int]) in
            let index = layout[role].map { [$0] } ?? []
            return (
                "\(role) column", index.filter { layout.hasHeader && headings[$0].meaning != role }
            )
        }
        let unused = [
            ("ignored columns", unread.filter { !copied.contains($0) }),
            ("columns for the links file only", unread.filter(copied.contains)),
        ]
        let columns = (untitled + unused).filter { !$1.isEmpty }.map { label, indices in
            "\(label): " + printable(indices.map(layout.name).joined(separator: ", "))
        }
        return ["read \(count) \(count == 1 ? "row" : "rows"), skipped \(skipped.count)"]
            + reasons.map { reason in
                let lines = skipped.filter { $0.reason == reason }.map(\.line)
                return "skipped \(linesText(lines)): \(reason)"
            } + columns
    }
}
