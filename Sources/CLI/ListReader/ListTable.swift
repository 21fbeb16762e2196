/// A file's rows and columns, with the separator that fits it best.
public struct ListTable {
    public typealias Row = DelimitedText.Record

    /// The column in which a links file keeps the names that `--name-column` chose.
    package static let chosenNameTitle = "invited as"
    /// The separator is chosen from this many records.
    private static let sampleMax = 60

    var layout: ListLayout
    let separator: DelimitedText.Separator
    let records: [Row]
    /// The roles for which the user must choose a column, and the likely columns.
    var undecided: [(role: ListColumn, candidates: [Int])] = []
    var chosenNameColumn: Int?
    private(set) var emailColumn: Int?
    private(set) var nameColumns: [Int] = []

    public init(
        text: String, separators: [DelimitedText.Separator] = DelimitedText.Separator.allCases
    ) throws(ListProblem) {
        let bytes = Array(text.utf8)
        (layout, separator) = try Self.dialect(of: bytes, among: separators)
        records = try DelimitedText.records(in: bytes, separator: separator)
        // Short rows cost as much to check as full ones.
        guard records.count * layout.columns.count <= DelimitedText.cellsMax else {
            throw ListProblem("a list has at most \(DelimitedText.cellsMax) cells")
        }
        findPeople(in: layout.columns.indices.filter { layout.columns[$0] == .other })
    }

    mutating func findPeople(in columns: [Int]) {
        let (rows, words) = (body, layout.titles.map(\.words))
        let recorded = titles.firstIndex(of: Self.chosenNameTitle)
        chosenNameColumn = chosenNameColumn ?? recorded
        let others = columns.filter { $0 != recorded }
        let withEmails = others.filter { index in
            let isTitled = words[index].contains { $0.hasSuffix("mail") || $0 == "courriel" }
            return rows.contains { isTitled ? $0[index].contains("@") : $0[index].isEmail }
        }
        emailColumn =
            withEmails.first { words[$0].contains { $0.hasSuffix("mail") } } ?? withEmails.first
        let named = others.filter { index in
            words[index].contains { $0.hasSuffix("name") || $0.hasSuffix("nom") || $0 == "member" }
        }
        // A form's export starts with a timestamp, and other sheets with a row number.
        let firstText = others.first { index in
            !withEmails.contains(index) && words[index] != ["link"]
                && rows.contains { $0[index].first?.isLetter == true }
        }
        nameColumns = named.isEmpty ? firstText.map { [$0] } ?? [] : named
    }

    private static func dialect(of text: [UInt8], among separators: [DelimitedText.Separator])
        throws(ListProblem)
        -> (ListLayout, DelimitedText.Separator)
    {
        var problem: ListProblem?
        var best: (layout: ListLayout, separator: DelimitedText.Separator, misfits: Int)?
        for separator in separators {
            do {
                let rows = try DelimitedText.records(
                    in: text, separator: separator, limit: sampleMax)
                guard var layout = ListLayout(rows, separator) else { continue }
                // The same header is the same evidence, however it was split.
                if layout.hasHeader, let best, best.layout.titles == layout.titles {
                    layout.evidence = best.layout.evidence
                }
                let misfits = rows[layout.start...].count { !layout.fits($0, separator) }
                if best.map({ (layout.evidence, -misfits) > ($0.layout.evidence, -$0.misfits) })
                    ?? true
                {
                    best = (layout, separator, misfits)
                }
            } catch {
                problem = problem ?? error
            }
        }
        guard let best, problem == nil || best.layout.evidence > .words else {
            throw problem
                ?? ListProblem(
                    "expected CSV with a header such as `address,amount` or `name,email`")
        }
        return (best.layout, best.separator)
    }

    public var titles: [String] { layout.titles }

    /// The records after the header.
    public var body: ArraySlice<Row> { records[layout.start...] }

    /// What to call the person in a row; empty if it has no name or e-mail address.
    public func label(of row: Row) -> String {
        let name = name(in: row)
        return name.isEmpty ? row[emailColumn] : name
    }

    /// Identifies the person in a row, also after a spreadsheet has saved it again: the e-mail
    /// address, or else the name. Empty if the row has neither.
    public func person(in row: Row) -> String { identity(in: row).folded }

    /// `person(in:)` as it is written.
    package func identity(in row: Row) -> String {
        row[emailColumn].isEmpty ? name(in: row) : row[emailColumn]
    }

    private func name(in row: Row) -> String {
        // A links file can have rows from before the column was chosen.
        let isOlder = chosenNameColumn.map { titles[$0] == Self.chosenNameTitle && row[$0].isEmpty }
        return isOlder == false ? row[chosenNameColumn] : detectedName(in: row)
    }

    func detectedName(in row: Row) -> String {
        nameColumns.map { row[$0] }.filter { !$0.isEmpty }.joined(separator: " ")
    }
}
