import Foundation

/// Text for a terminal that breaks between words.
///
/// A number stays with its unit. An address, a hash or a hint's command stays on one line, because
/// it could not be pasted otherwise; a terminal rejoins a line that it wrapped itself.
public enum FittedText {
    /// Continuation lines keep the first line's indentation.
    ///
    /// - Parameters:
    ///   - width: the columns of the terminal; nil for no limit.
    ///   - isHint: whether it is the program's own advice. No other text contains commands.
    public static func lines(_ line: String, width: Int?, isHint: Bool = false) -> [String] {
        guard let width, line.columnCount > width else { return [line] }
        return line.split(separator: "\n", omittingEmptySubsequences: false).flatMap { part in
            let margin = String(
                repeating: " ", count: min(width / 2, part.prefix { $0 == " " }.count))
            return lines(
                String(part.dropFirst(margin.count)), after: margin, indent: margin.count,
                width: width, isHint: isHint)
        }
    }

    /// Text that starts after `label`, and continues at `indent`.
    static func lines(
        _ text: String, after label: String, indent: Int, width: Int?, isHint: Bool
    ) -> [String] {
        let width = width ?? .max
        var rows = text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { part in
            let room = width - max(indent, label.columnCount)
            return part.columnCount <= room
                ? [String(part)] : wrapped(String(part), width: room, isHint: isHint)
        }[...]
        // A row that cannot break moves left as far as it must, but never up to the labels.
        func margin(for row: String) -> Int {
            let spare = width - row.columnCount
            return spare >= indent || spare < min(indent, 4) ? indent : spare
        }
        let isMoved = rows.first.map { margin(for: $0) < indent } ?? false
        let first =
            isMoved
            ? String(label.reversed().drop { $0 == " " }.reversed())
            : label + (rows.popFirst() ?? "")
        return (isMoved && first.isEmpty ? [] : [first])
            + rows.map { String(repeating: " ", count: margin(for: $0)) + $0 }
    }

    /// Rows of whole words. Only what users paste may be wider than a row.
    static func wrapped(_ text: String, width: Int, isHint: Bool = false) -> [String] {
        var rows: [String] = []
        var row = ""
        // A user's blank characters must not indent a row, so that it looks like a field.
        let spaced = String(text.map { $0.isBlank ? " " : $0 })
        let pieces = words(of: spaced, isHint: isHint).flatMap { word in
            word.columnCount <= width || isPasted(word) ? [word] : broken(word, width: width)
        }
        for word in pieces {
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

    /// Rows that never exceed the width in any terminal, broken at spaces where possible.
    static func broken(_ text: String, width: Int) -> [String] {
        var (rows, rest) = ([String](), text[...])
        repeat {
            var count = 0
            var row = rest.prefix {
                let isFirst = count == 0
                count += $0.columnCountMax
                return count <= width || isFirst
            }
            let space = row.endIndex < rest.endIndex ? row.lastIndex(of: " ") : nil
            if let space { row = row[..<space] }
            rows.append(String(row))
            rest = rest[row.endIndex...].dropFirst(space == nil ? 0 : 1)
        } while !rest.isEmpty
        return rows
    }

    /// Shows each further blank of a run, because a wide gap could imitate a field wherever a
    /// terminal or a pager wraps the line.
    static func markingGaps(_ text: String) -> String {
        var (marked, isInGap) = ("".unicodeScalars, false)
        for scalar in text.unicodeScalars {
            marked.append(scalar.isBlank ? (isInGap ? "␣" : " ") : scalar)
            isInGap = scalar.isBlank || isInGap && scalar.isInvisible
        }
        return String(marked)
    }

    /// A command, or one word such as an address, a hash, a path or a URL.
    private static func isPasted(_ word: String) -> Bool {
        guard word.contains(where: \.isWhitespace) else {
            // No real word has so many letters, and an address or a hash also has digits.
            let isFiller = word.count > 45 && word.allSatisfy(\.isLetter)
            return word.contains("/") || word.allSatisfy(\.isASCII) && !isFiller
        }
        let isCommand = isProgram(String(word.drop { "(`".contains($0) }.prefix { $0 != " " }))
        // Only a user's text has wide gaps, which could imitate a field where the terminal wraps.
        return isCommand && !word.contains(/\s\s/)
    }

    /// The programs that hints name.
    private static func isProgram(_ word: String) -> Bool {
        ["althing", Shell.program, "chmod", "chown", "mv", "rm", "timedatectl"].contains(word)
    }

    /// What must not be broken: words, numbers with what follows them, and a hint's commands, which
    /// stand in back-ticks or go on to the end of the line.
    static func words(of text: String, isHint: Bool = false) -> [String] {
        /// A date with its time has three parts; a row of many numbers may be broken.
        let numberPartsMax = 3
        var words: [String] = []
        var numberParts = 0
        var isQuoted = false
        var isCommand = false
        var isInName = false
        for part in text.split(separator: " ", omittingEmptySubsequences: false).map(String.init) {
            // A hint puts a user's name in double quotes.
            let isOwn = isHint && !isInName && !part.contains("\"")
            if part.count(where: { $0 == "\"" }) % 2 == 1 { isInName.toggle() }
            if isQuoted || isCommand || (1..<numberPartsMax).contains(numberParts) {
                words[words.count - 1] += " " + part
            } else {
                words.append(part)
                isCommand = isOwn && isProgram(part)
                numberParts = 0
            }
            if isOwn || isQuoted, part.count(where: { $0 == "`" }) % 2 == 1 { isQuoted.toggle() }
            let isNumber = part.first?.isNumber == true && part.last?.isPunctuation == false
            // A group of digits continues its number.
            let isGroup = numberParts > 0 && part.prefix(while: \.isDigit).count == 3
            numberParts = isNumber ? numberParts + (isGroup ? 0 : 1) : 0
        }
        return words
    }
}

extension Unicode.Scalar {
    /// Whitespace, the Braille blank, the Hangul fillers and the null notehead.
    fileprivate var isBlank: Bool {
        properties.isWhitespace
            || [0x2800, 0x115F, 0x1160, 0x3164, 0xFFA0, 0x1D159].contains(value)
    }

    fileprivate var isInvisible: Bool { !isSpacing || properties.isDefaultIgnorableCodePoint }

    /// Whether it takes a column of its own.
    fileprivate var isSpacing: Bool {
        switch properties.generalCategory {
        case .nonspacingMark, .enclosingMark: false
        case .format: !properties.isDefaultIgnorableCodePoint
        default: true
        }
    }
}

extension Character {
    fileprivate var isBlank: Bool { isWhitespace || spacingScalars.allSatisfy(\.isBlank) }

    /// Terminals disagree about much outside ASCII, and many draw each part of a cluster.
    var columnCountMax: Int {
        isASCII ? 1 : Swift.max(2, spacingScalars.reduce(0) { $0 + ($1.isASCII ? 1 : 2) })
    }

    /// The first scalar, and the others that take columns of their own.
    fileprivate var spacingScalars: [Unicode.Scalar] {
        unicodeScalars.prefix(1) + unicodeScalars.dropFirst().filter(\.isSpacing)
    }
}

extension StringProtocol {
    /// How many columns of a terminal the text takes: East Asian characters and emoji take two.
    public var columnCount: Int {
        reduce(0) { sum, character in
            guard !character.isASCII else { return sum + 1 }
            let scalars = character.spacingScalars
            let isEmoji =
                scalars.allSatisfy(\.properties.isEmoji)
                && (scalars[0].properties.isEmojiPresentation
                    || character.unicodeScalars.contains("\u{FE0F}"))
            guard !isEmoji else { return sum + 2 }
            return scalars.reduce(sum) { sum, scalar in
                sum + (wideBlocks.contains { $0.contains(scalar.value) } ? 2 : 1)
            }
        }
    }
}

/// The blocks that UAX 11 calls wide, as far as people write with them.
private let wideBlocks: [ClosedRange<UInt32>] = [
    0x1100...0x115F, 0x2E80...0x303E, 0x3041...0xA4CF, 0xAC00...0xD7A3, 0xF900...0xFAFF,
    0xFE30...0xFE6F, 0xFF00...0xFF60, 0xFFE0...0xFFE6, 0x20000...0x3FFFD,
]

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

    /// A terminal that reports no usable size is taken for a standard one.
    private static func width(of descriptor: Int32) -> Int {
        var size = winsize()
        guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col >= 20 else { return 80 }
        return Int(size.ws_col)
    }
}
