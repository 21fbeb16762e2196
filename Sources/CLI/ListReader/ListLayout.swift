import Terminal

/// The columns of a list: by name if it has a header, otherwise by their content.
struct ListLayout {
    typealias Row = DelimitedText.Record

    /// What shows that the separator is the right one, weakest first.
    enum Evidence: Comparable {
        case weak, shape, words, oneTitle, addresses, titles
    }

    private static let preambleMax = 20
    private static let columnsMax = 1_024
    private static let booleans = ["true", "false", "True", "False", "TRUE", "FALSE", "Yes", "No"]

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
        } else if !scores.contains(1), let byPosition = Self(unknownTitles: records, separator) {
            self = byPosition
        } else {
            return nil
        }
    }

    private init(_ records: [Row], header: Int, _ evidence: Evidence) {
        titles = records[header].cells
        columns = titles.map { ListTitle($0).meaning }
        (hasHeader, start, self.evidence) = (true, header + 1, evidence)
    }

    /// A header without a known title is the widest row above the data.
    private init?(unknownTitles records: [Row], _ separator: DelimitedText.Separator) {
        let end = records.firstIndex { !$0.isComment(separator) && $0.hasData }
        let widths = records.prefix(end ?? 1).map { row in
            row.cells.count { !$0.isEmpty && !$0.hasPrefix("#") && !$0.hasPrefix("//") }
        }
        guard !separator.isPadding, let header = widths.firstIndex(of: max(1, widths.max() ?? 0)),
            records[header].cells.count > 1 || separator == .comma
        else { return nil }
        let cells = end.map { records[$0].cells } ?? []
        if cells.contains(where: \.resemblesAddress) {
            self.init(records, header: header, .addresses)
        } else if !records[header][cells.firstIndex(where: \.isEmail)].isEmpty {
            self.init(records, header: header, .oneTitle)
        } else if records[header].cells.contains(where: { $0.words.contains("name") }) {
            self.init(records, header: header, .weak)
        } else {
            // The row could be the first member.
            return nil
        }
    }

    private init?(headerless records: [Row], _ separator: DelimitedText.Separator) {
        let rows = records.drop { row in
            row.isComment(separator) || row.cells.count { !$0.isEmpty } == 1 && !row.hasData
        }
        guard let first = rows.first?.cells else { return nil }
        let found = first.firstIndex(where: \.resemblesAddress)
        let address = found ?? 0
        let isAmount = { $0 != address && ListAmount(first[$0]) != nil }
        // A number before the address may be a row number.
        let amount =
            first.indices[address...].first(where: isAmount)
            ?? first.indices.last(where: { isAmount($0) && rows.first?[address + 1] == "" })
        guard !first[address].isEmpty, amount != nil || found != nil else { return nil }
        titles = first.indices.map { "column \($0 + 1)" }
        columns = first.indices.map { index in
            if index == address || first[index].isAddress { return .address }
            if index == amount { return .amount }
            let cell = rows.lazy.map { $0[index] }.first { !$0.isEmpty } ?? ""
            if cell.isEmail || Self.booleans.contains(cell) { return .other }
            let isWord =
                cell.first.map { $0.isASCII && $0.isLetter } == true
                && !cell.contains { " +".contains($0) }
            if isWord, index - 1 == amount || cell == cell.uppercased() { return .asset }
            return cell.isEmpty
                || cell.prefix(index < address ? 1 : .max).contains(where: \.isDigit)
                ? .unclear : .other
        }
        (hasHeader, start) = (false, rows.startIndex)
        evidence = amount == nil ? .weak : found == nil ? .shape : .addresses
    }

    func fits(_ row: Row, _ separator: DelimitedText.Separator) -> Bool {
        guard row.cells.count <= columns.count else { return false }
        guard separator.isPadding else { return true }
        return !row[self[.address]].contains(" ")
            && (row.cells.count == columns.count || ListAmount(row[self[.amount]]) != nil)
    }

    /// The columns that a flag's value can mean, by title and then by number.
    func indices(of choice: String) -> [Int] {
        let choice = choice.trimmingInvisible.lowercased()
        let titled = titles.indices.filter { name(of: $0).lowercased() == choice }
        let numbered = titles.indices.filter { ["\($0 + 1)", "column \($0 + 1)"].contains(choice) }
        return titled + numbered.filter { !titled.contains($0) }
    }

    /// A flag's value that means only this column.
    func choice(for index: Int) -> String {
        let title = titles[index]
        let isHandy = hasHeader && title.count <= 30 && title.first?.isLetter == true
        return ((isHandy ? [printable(title)] : []) + ["\(index + 1)"])
            .first { indices(of: $0) == [index] } ?? "column \(index + 1)"
    }

    subscript(column: ListColumn) -> Int? { columns.firstIndex(of: column) }

    /// The title, or the position of a column that has none.
    func place(of index: Int) -> String {
        titles[index].isEmpty ? "column \(index + 1)" : "the column \"\(titles[index])\""
    }

    func name(of index: Int) -> String {
        titles[index].isEmpty ? "column \(index + 1)" : titles[index]
    }
}

extension DelimitedText.Record {
    var firstCell: String { cells.first { !$0.isEmpty } ?? "" }

    fileprivate var hasData: Bool {
        cells.contains {
            $0.isEmail || !$0.addresses.isEmpty || ListAmount($0)?.unit.contains(" ") == false
        }
    }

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
