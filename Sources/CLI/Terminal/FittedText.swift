import Foundation

/// Text for a terminal that breaks between words, never within one.
///
/// A number stays with its unit, and a command whole on its line: a command that was broken could
/// not be pasted, and a terminal puts one together again that it broke itself.
public enum FittedText {
    /// A line as several that fit, the later ones below where its text began: behind its label if
    /// it has one.
    ///
    /// - Parameter width: the columns of the terminal; nil for no limit.
    public static func lines(_ line: String, width: Int?) -> [String] {
        guard let width, line.columnCount > width else { return [line] }
        let parts = line.split(separator: "\n", omittingEmptySubsequences: false)
        guard parts.count == 1 else { return parts.flatMap { lines(String($0), width: width) } }
        let indent = indentation(of: line, most: width / 2)
        let start = line.index(line.startIndex, offsetBy: indent)
        let rows = wrapped(String(line[start...]), width: width - indent)
        let gap = String(repeating: " ", count: indent)
        return rows.enumerated().map { index, row in
            (index == 0 ? String(line[..<start]) : gap) + row
        }
    }

    /// Where the text of a line begins: behind its first gap of two spaces or more.
    private static func indentation(of line: String, most: Int) -> Int {
        let characters = Array(line.prefix(most + 1))
        let label = characters.firstIndex { $0 != " " } ?? 0
        for index in label..<characters.count
        where index + 1 < characters.count && characters[index] == " "
            && characters[index + 1] == " "
        {
            return characters[index...].firstIndex { $0 != " " } ?? label
        }
        return label
    }

    /// Rows of whole words; one that is wider than a row stands alone.
    static func wrapped(_ text: String, width: Int) -> [String] {
        var rows: [String] = []
        var row = ""
        for word in words(of: text) {
            if row.isEmpty {
                row = word
            } else if row.columnCount + 1 + word.columnCount <= width {
                row += " " + word
            } else {
                rows.append(row)
                row = word
            }
        }
        return rows + [row]
    }

    /// What must not be broken: words, numbers with what follows them, and commands, which stand in
    /// back-ticks or go on to the end of the line.
    static func words(of text: String) -> [String] {
        /// A date with its time has three parts; a row of many numbers may be broken.
        let numberPartsMax = 3
        var words: [String] = []
        var numberParts = 0
        var isQuoted = false
        var isCommand = false
        for part in text.split(separator: " ", omittingEmptySubsequences: false).map(String.init) {
            if isQuoted || isCommand || (1..<numberPartsMax).contains(numberParts) {
                words[words.count - 1] += " " + part
            } else {
                words.append(part)
                isCommand = part == "althing" || part == Shell.program
                numberParts = 0
            }
            if part.count(where: { $0 == "`" }) % 2 == 1 { isQuoted.toggle() }
            let isNumber = part.first?.isNumber == true && part.last?.isPunctuation == false
            numberParts = isNumber ? numberParts + 1 : 0
        }
        return words
    }
}

extension String {
    /// How many columns of a terminal the text takes: East Asian characters and emoji take two.
    public var columnCount: Int {
        reduce(0) { sum, character in
            guard let scalar = character.unicodeScalars.first else { return sum }
            let isWide =
                scalar.properties.isEmojiPresentation
                || character.unicodeScalars.contains("\u{FE0F}")
                || String.wide.contains { $0.contains(scalar.value) }
            return sum + (isWide ? 2 : 1)
        }
    }

    /// The blocks that UAX 11 calls wide, as far as people write with them.
    private static let wide: [ClosedRange<UInt32>] = [
        0x1100...0x115F, 0x2E80...0x303E, 0x3041...0xA4CF, 0xAC00...0xD7A3, 0xF900...0xFAFF,
        0xFE30...0xFE6F, 0xFF00...0xFF60, 0xFFE0...0xFFE6, 0x20000...0x3FFFD,
    ]
}

extension Console {
    /// How wide standard output is; nil if it is no terminal: a script that searches lines finds
    /// them whole.
    public static var outputWidth: Int? { isOutputTerminal ? width(of: STDOUT_FILENO) : nil }
    public static var errorWidth: Int? { isErrorTerminal ? width(of: STDERR_FILENO) : nil }

    /// How wide a table may be. In a file or a pipe nobody puts its columns together again, so
    /// that there it is as wide as `$COLUMNS` says, or as most terminals are.
    public static var tableWidth: Int {
        outputWidth ?? tableWidth(columns: ProcessInfo.processInfo.environment["COLUMNS"])
    }

    static func tableWidth(columns: String?) -> Int {
        columns.flatMap { Int($0) }.flatMap { $0 >= 20 ? $0 : nil } ?? 80
    }

    private static func width(of descriptor: Int32) -> Int? {
        var size = winsize()
        guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col >= 20 else { return nil }
        return Int(size.ws_col)
    }
}
