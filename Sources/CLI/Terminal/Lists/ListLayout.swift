/// The columns of a list: by name if it has a header, otherwise by their content.
struct ListLayout {
    typealias Row = DelimitedText.Record

    /// What shows that the separator is the right one, weakest first.
    enum Evidence: Comparable {
        case shape, words, oneTitle, addresses, titles
    }

    private static let preambleMax = 20
    private static let columnsMax = 1_024

    let titles: [String]
    var columns: [ListColumn]
    let hasHeader: Bool
    /// The number of records before the rows, including the header.
    let start: Int
    var evidence: Evidence

    /// Nil if the records do not look like a list, as happens with the wrong separator.
    init?(_ records: [Row], _ separator: DelimitedText.Separator) {
        guard records.allSatisfy({ $0.cells.count <= Self.columnsMax }) else { return nil }
        let preamble = records.prefix(Self.preambleMax)
            .prefix { !$0.cells.contains(where: \.resemblesAddress) }
        let scores = preamble.enumerated().map { index, row in
            // `#` is a title if it has a column of its own.
            let next = records.dropFirst(index + 1).first
            let isRemark = row.isComment(separator) && row.cells.count != next?.cells.count
            return separator.isPadding && isRemark
                ? 0 : row.cells.count { ListTitle($0).marksHeader }
        }
        let byContent = Self(headerless: records, separator)
        if let header = scores.firstIndex(where: { $0 > 1 }) {
            // Spaces also make two titles of a sentence, or of `Email address`.
            self.init(records, header: header, separator == .spaces ? .words : .titles)
        } else if let header = scores.firstIndex(of: 1), !separator.isPadding,
            records[header].cells.count(where: { !$0.isEmpty }) > 1
                || (separator == .comma || records[header].cells.count > 1)
                    && byContent?.evidence != .addresses
        {
            self.init(records, header: header, .oneTitle)
        } else if let byContent {
            self = byContent
        } else {
            return nil
        }
    }

    private init(_ records: [Row], header: Int, _ evidence: Evidence) {
        titles = records[header].cells
        columns = titles.map { ListTitle($0).meaning }
        (hasHeader, start, self.evidence) = (true, header + 1, evidence)
    }

    private init?(headerless records: [Row], _ separator: DelimitedText.Separator) {
        let rows = records.drop { row in
            row.isComment(separator)
                || row.cells.count { !$0.isEmpty } == 1
                    && ListAmount(row.firstCell)?.unit.contains(" ") != false
                    && !row.firstCell.isEmail && row.firstCell.addresses.isEmpty
        }
        guard let first = rows.first?.cells else { return nil }
        let found = first.firstIndex(where: \.resemblesAddress)
        let address = found ?? 0
        let isAmount = { $0 != address && ListAmount(first[$0]) != nil }
        // A number before the address may be a row number.
        guard !first[address].isEmpty,
            let amount = first.indices[address...].first(where: isAmount)
                ?? first.indices.last(where: { isAmount($0) && rows.first?[address + 1] == "" })
        else { return nil }
        titles = first.indices.map { "column \($0 + 1)" }
        columns = first.indices.map { index in
            if index == address { return .address }
            if index == amount { return .amount }
            let cell = rows.lazy.map { $0[index] }.first { !$0.isEmpty } ?? ""
            if cell.isEmail { return .other }
            let isWord =
                cell.first.map { $0.isASCII && $0.isLetter } == true
                && !cell.contains { " +".contains($0) }
            if isWord, index == amount + 1 || cell == cell.uppercased() { return .asset }
            return cell.isEmpty
                || cell.prefix(index < address ? 1 : .max).contains(where: \.isDigit)
                ? .suspect : .other
        }
        (hasHeader, start, evidence) = (false, rows.startIndex, found == nil ? .shape : .addresses)
    }

    func fits(_ row: Row, _ separator: DelimitedText.Separator) -> Bool {
        guard row.cells.count <= columns.count else { return false }
        guard separator.isPadding else { return true }
        return !row[self[.address]].contains(" ")
            && (row.cells.count == columns.count || ListAmount(row[self[.amount]]) != nil)
    }

    /// Ignores the named columns, then checks that no meaning appears twice.
    mutating func ignore(_ names: [String]) throws(ListProblem) {
        for name in names {
            let index = titles.indices.first { self.name(of: $0).lowercased() == name.lowercased() }
            guard let index
            else { throw ListProblem("--ignore-column: there is no column `\(name)`") }
            columns[index] = .ignored
        }
        for (index, column) in columns.enumerated()
        where ![.other, .suspect, .ignored].contains(column) {
            guard let first = self[column], first != index else { continue }
            throw ListProblem(
                "the columns `\(titles[first])` and `\(titles[index])` mean the same; pass one "
                    + "to --ignore-column")
        }
    }

    subscript(column: ListColumn) -> Int? { columns.firstIndex(of: column) }

    /// The title, or the position of a column that has none.
    func name(of index: Int) -> String {
        titles[index].isEmpty ? "column \(index + 1)" : titles[index]
    }
}

extension DelimitedText.Record {
    var firstCell: String { cells.first { !$0.isEmpty } ?? "" }

    var hasCommentMark: Bool { firstCell.hasPrefix("#") || firstCell.hasPrefix("//") }

    /// Whether it has a comment mark, and can be neither a member's row nor `#N/A` or `#12`.
    func isComment(_ separator: DelimitedText.Separator) -> Bool {
        guard hasCommentMark else { return false }
        if separator.isPadding, firstCell == "#" { return true }
        let code = firstCell.dropFirst()
        let isError =
            firstCell.first == "#" && !code.isEmpty
            && code.allSatisfy { $0.isUppercase || $0.isDigit || "/!?".contains($0) }
        return !isError
            && !cells.drop(while: \.isEmpty).dropFirst().contains {
                $0.resemblesAddress || $0.isEmail || !$0.addresses.isEmpty
            }
    }
}
