/// CSV (RFC 4180) with any separator and any line ending.
public enum DelimitedText {
    public struct Record: Sendable {
        /// Where the record starts, counted from 1.
        public let line: Int
        public let cells: [String]

        public subscript(column: Int?) -> String {
            column.flatMap { $0 < cells.count ? cells[$0] : nil } ?? ""
        }
    }

    /// The records that are not blank, with trimmed cells.
    public static func records(in text: String, separator: Unicode.Scalar) throws(ListProblem)
        -> [Record]
    {
        var records: [Record] = []
        var (cells, cell) = ([String](), "")
        var (line, start, isQuoted, wasQuoted) = (1, 1, false, false)
        var previous: Unicode.Scalar = "\n"
        for scalar in (text + "\n").unicodeScalars {
            defer { previous = scalar }
            if scalar == "\n", previous == "\r" { continue }
            let isNewline = scalar == "\n" || scalar == "\r"
            if isNewline { line += 1 }
            if scalar == "\"", wasQuoted || cell.utf8.reversed().allSatisfy({ $0 == 0x20 }) {
                if !isQuoted, wasQuoted, previous == "\"" { cell += "\"" }
                (isQuoted, wasQuoted) = (!isQuoted, true)
            } else if isQuoted || !isNewline && scalar != separator {
                cell.unicodeScalars.append(isNewline ? "\n" : scalar)
            } else {
                cells.append(cell.trimmingInvisible)
                (cell, wasQuoted) = ("", false)
                guard isNewline else { continue }
                if !cells.allSatisfy(\.isEmpty) {
                    records.append(Record(line: start, cells: cells))
                }
                (cells, start) = ([], line)
            }
        }
        guard !isQuoted else { throw ListProblem("the closing quote is missing", line: start) }
        return records
    }

    /// One CSV line, in which no cell can become a spreadsheet formula.
    public static func line(_ cells: [String]) -> String {
        cells.map { cell in
            let isFormula = cell.utf8.first.map("=+-@\t\r".utf8.contains) ?? false
            let text = isFormula ? "'" + cell : cell
            guard text.utf8.contains(where: "\",;\t\r\n".utf8.contains) else { return text }
            return "\"" + text.unicodeScalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined()
                + "\""
        }.joined(separator: ",")
    }
}

/// Why a list, or one of its rows, is rejected.
public struct ListProblem: Error, Sendable {
    public let message: String
    public let line: Int?

    public init(_ message: String, line: Int? = nil) {
        self.message = message
        self.line = line
    }
}
