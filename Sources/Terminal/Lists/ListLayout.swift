/// What a list's column means.
public enum ListColumn: Sendable {
    case address, amount, asset, tokenType, stake, validator, vesting, cliff, vestingAmount
    /// Has no effect on the chain, such as a name or an e-mail address.
    case other
    /// Looks like a schedule or another asset, so ignoring it could pay the wrong thing.
    case suspect

    private static let titles: [(ListColumn, [String])] = [
        (.address, ["address", "account", "recipient", "receiver", "wallet", "to", "addr"]),
        (.address, ["recipient address", "receiver address", "wallet address", "account address"]),
        (.amount, ["amount", "value", "balance", "tokens", "allocation", "token amount"]),
        (.asset, ["asset", "token", "symbol", "denom", "currency", "unit"]),
        (.tokenType, ["token type"]), (.stake, ["stake", "staked", "stake amount"]),
        (.validator, ["validator"]),
        (.vesting, ["vesting", "vesting period", "vesting duration", "over"]),
        (.cliff, ["cliff", "vesting cliff"]), (.vestingAmount, ["vesting amount", "locked"]),
    ]
    private static let suspectWords: Set<Substring> = [
        "vest", "vested", "vesting", "cliff", "lock", "locked", "lockup", "unlock", "start", "end",
        "duration", "schedule", "token", "asset", "amount", "currency", "denom",
    ]

    /// A unit in parentheses, as in `Amount (ALT)`, is not part of the name.
    init(title: String) {
        let words = title.prefix { $0 != "(" }.lowercased().split { !$0.isLetter && !$0.isNumber }
        let name = words.joined(separator: " ")
        self =
            Self.titles.first { $1.contains(name) }?.0
            ?? (words.contains(where: Self.suspectWords.contains) ? .suspect : .other)
    }
}

/// The columns of a list: by name if it has a header, otherwise by the content of its first row.
struct ListLayout {
    private static let preambleMax = 20

    private(set) var columns: [ListColumn]
    let titles: [String]
    /// Its position among the records; nil without a header.
    let header: Int?

    /// Nil if the records do not look like a list, as happens with the wrong separator.
    init?(_ records: [DelimitedText.Record]) {
        let preamble = records.prefix(Self.preambleMax)
            .prefix { !$0.cells.contains(where: Self.isAddress) }
        let scores = preamble.map { $0.cells.count(where: Self.isTitle) }
        header = scores.firstIndex { $0 > 1 } ?? scores.firstIndex { $0 == 1 }
        if let header {
            titles = records[header].cells
            columns = titles.map(ListColumn.init)
            return
        }
        guard let cells = records.first?.cells else { return nil }
        let address = cells.firstIndex(where: Self.isAddress) ?? 0
        let isAmount = { $0 != address && ListAmount(cells[$0]) != nil }
        // A number before the address may be a row number.
        guard
            let amount = cells.indices[address...].first(where: isAmount)
                ?? cells.indices.last(where: isAmount)
        else { return nil }
        titles = cells.indices.map { "column \($0 + 1)" }
        columns = cells.indices.map { index in
            if index == address { return .address }
            if index == amount { return .amount }
            let cell = cells[index]
            if cell.contains("@") { return .other }
            let isWord = cell.first?.isLetter == true && !cell.contains { " +".contains($0) }
            if isWord, index == amount + 1 || cell == cell.uppercased() { return .asset }
            return cell.isEmpty || cell.contains(where: \.isDigit) ? .suspect : .other
        }
    }

    /// Ignores the named columns, then checks that no meaning appears twice.
    mutating func ignore(_ names: [String]) throws(ListProblem) {
        for name in names {
            guard let index = titles.firstIndex(where: { $0.lowercased() == name.lowercased() })
            else { throw ListProblem("--ignore-column: there is no column `\(name)`") }
            columns[index] = .other
        }
        for (index, column) in columns.enumerated() where column != .other && column != .suspect {
            guard let first = self[column], first != index else { continue }
            throw ListProblem(
                "the columns `\(titles[first])` and `\(titles[index])` mean the same; pass one "
                    + "to --ignore-column")
        }
    }

    subscript(column: ListColumn) -> Int? { columns.firstIndex(of: column) }

    /// The `alt` of `Amount (ALT)`.
    func unit(of column: ListColumn) -> String {
        let title = self[column].map { titles[$0] } ?? ""
        if title.contains("%") { return "%" }
        return title.drop { $0 != "(" }.dropFirst().prefix { $0 != ")" }.lowercased()
    }

    private static func isTitle(_ cell: String) -> Bool {
        [.address, .amount].contains(ListColumn(title: cell))
            || ["name", "email", "emailaddress"].contains(cell.lowercased().filter(\.isLetter))
    }

    static func isAddress(_ cell: String) -> Bool {
        cell.utf8.count >= 40 && cell.allSatisfy { $0.isLetter || $0.isDigit }
    }
}
