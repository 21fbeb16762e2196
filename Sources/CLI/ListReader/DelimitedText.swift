import Terminal

/// CSV (RFC 4180) with any separator and any line ending.
public enum DelimitedText {
    /// In order of preference, where several fit a file equally well.
    public enum Separator: CaseIterable, Sendable {
        case tab, semicolon, comma, equals
        /// Tabs, or at least two spaces.
        case alignment
        case spaces

        /// Whether repeated separators count as one, so that an empty cell leaves no trace.
        var isPadding: Bool { self == .alignment || self == .spaces }

        var byte: UInt8 {
            switch self {
            case .tab: 0x09
            case .semicolon: UInt8(ascii: ";")
            case .comma: UInt8(ascii: ",")
            case .equals: UInt8(ascii: "=")
            case .alignment, .spaces: 0x20
            }
        }

        fileprivate func matches(_ byte: UInt8, before next: UInt8) -> Bool {
            switch self {
            case .tab, .semicolon, .comma, .equals: byte == self.byte
            case .alignment: byte == 0x09 || byte == 0x20 && (next == 0x20 || next == 0x09)
            case .spaces: byte == 0x09 || byte == 0x20
            }
        }
    }

    public struct Record: Sendable {
        /// Where the record starts, counted from 1.
        public let line: Int
        public let cells: [String]
        /// The cells that contain line breaks, before trimming.
        let multilineCells: [String]

        public subscript(column: Int?) -> String {
            column.flatMap { $0 < cells.count ? cells[$0] : nil } ?? ""
        }
    }

    /// Spreadsheets have 16,384 columns and 32,767 characters per cell. The other limits leave
    /// twice the space that the largest genesis needs.
    private static let (columnsMax, cellBytesMax) = (16_384, 1 << 16)
    private static let linesMax = 250_000
    static let cellsMax = 4_000_000

    /// The records that are not blank, with trimmed cells.
    ///
    /// - Parameter limit: the number of records after which to stop.
    public static func records(in text: [UInt8], separator: Separator, limit: Int = .max)
        throws(ListProblem) -> [Record]
    {
        var reader = Reader(text: text, separator: separator)
        var (records, cells) = ([Record](), 0)
        while reader.offset < text.count, records.count < limit {
            let record = try reader.record()
            cells += record.cells.count
            guard reader.line <= linesMax, cells <= cellsMax else {
                throw ListProblem("a list has at most \(linesMax) lines and \(cellsMax) cells")
            }
            if !record.cells.allSatisfy(\.isEmpty) { records.append(record) }
        }
        return records
    }

    private struct Reader {
        private static let (quote, newline) = (UInt8(ascii: "\""), UInt8(ascii: "\n"))

        let text: [UInt8]
        let separator: Separator
        var offset = 0
        var line = 1

        private var next: UInt8 { offset < text.count ? text[offset] : Self.newline }

        mutating func record() throws(ListProblem) -> Record {
            let start = line
            var (cells, multiline) = ([String](), [String]())
            for _ in 0..<columnsMax {
                let first = line
                let (bytes, wasQuoted, endsRecord) = try cell(ofRecordAt: start)
                let raw = bytes.isEmpty ? "" : String(decoding: bytes, as: UTF8.self)
                let cell = raw.isEmpty ? "" : raw.trimmingInvisible
                if !cell.isEmpty || wasQuoted || !separator.isPadding { cells.append(cell) }
                if line > first { multiline.append(raw) }
                guard endsRecord else { continue }
                line += 1
                return Record(line: start, cells: cells, multilineCells: multiline)
            }
            throw ListProblem("the row has more than \(columnsMax) cells", line: start)
        }

        private mutating func cell(ofRecordAt start: Int) throws(ListProblem)
            -> (bytes: [UInt8], wasQuoted: Bool, endsRecord: Bool)
        {
            var (bytes, isBlank, isQuoted, wasQuoted) = ([UInt8](), true, false, false)
            var (length, hidesSeparator) = (0, false)
            while length <= cellBytesMax, offset < text.count || !isQuoted {
                let byte = take()
                length += 1
                if byte == Self.quote, isQuoted, next == Self.quote {
                    bytes.append(take())
                } else if byte == Self.quote, isQuoted || isBlank && !wasQuoted {
                    (isQuoted, wasQuoted) = (!isQuoted, true)
                } else if !isQuoted, byte == Self.newline || separator.matches(byte, before: next) {
                    return (bytes, wasQuoted, byte == Self.newline)
                } else {
                    // The quote that seemed to close this cell may have opened another.
                    if wasQuoted, !isQuoted, byte != 0x20, !separator.isPadding, hidesSeparator {
                        throw ListProblem("a stray quote hides other cells or rows", line: start)
                    }
                    hidesSeparator = hidesSeparator || byte == separator.byte
                    bytes.append(byte)
                    isBlank = isBlank && byte == 0x20
                    if byte == Self.newline { line += 1 }
                }
            }
            throw ListProblem(
                isQuoted ? "the closing quote is missing" : "a cell is too long", line: start)
        }

        /// Every line ending, and the end of the text, reads as one line feed.
        private mutating func take() -> UInt8 {
            let byte = next
            offset += 1
            guard byte == UInt8(ascii: "\r") else { return byte }
            if next == Self.newline { offset += 1 }
            return Self.newline
        }
    }

    /// One comma-separated line, in which no cell can become a spreadsheet formula.
    public static func line(_ cells: [String]) -> String {
        cells.map { cell in
            cell.unicodeScalars.allSatisfy { !"\",;".unicodeScalars.contains($0) && $0 >= " " }
                ? defused(cell) : quoted(cell)
        }.joined(separator: ",")
    }

    public static func quoted(_ text: String) -> String {
        let scalars = defused(text).unicodeScalars
        return "\"" + scalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined() + "\""
    }

    /// A spreadsheet that splits lines at another separator ignores the quotes, so a cell can also
    /// start after a comma, semicolon, tab or line break. Control characters become spaces.
    private static func defused(_ text: String) -> String {
        var (cell, mayStartCell) = ("", true)
        for given in text.unicodeScalars {
            let isUnsafe =
                given.properties.generalCategory == .control || given.properties.isBidiControl
                || Character(given).isNewline
            let scalar = isUnsafe ? " " : given
            if mayStartCell, "=+-@".unicodeScalars.contains(scalar) { cell += "'" }
            cell.unicodeScalars.append(scalar)
            mayStartCell =
                scalar == ";" || scalar == "," || mayStartCell && (scalar == " " || scalar == "\"")
        }
        return cell
    }
}
