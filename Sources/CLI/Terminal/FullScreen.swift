import Foundation

/// A part of a line with how it stands out; without colour all look the same, so that words have to
/// say what matters.
public struct Span: Equatable, Sendable {
    public enum Style: String, Sendable {
        case plain = ""
        case strong = "1"
        case good = "32"
        case caution = "33"
        case bad = "1;31"
        case faint = "2"
        /// Light on dark, or dark on light: the other way round than the rest.
        case title = "7"

        func applied(to text: String) -> String {
            self == .plain ? text : "\u{1B}[\(rawValue)m\(text)\u{1B}[0m"
        }
    }

    public let text: String
    public let style: Style

    public init(_ text: String, _ style: Style = .plain) {
        self.text = text
        self.style = style
    }
}

/// The whole of a person's terminal, drawn again and again, and given back as it was.
///
/// It is written to in as few bytes as possible, for lines that are slow: only rows that changed.
public struct FullScreen: ~Copyable {
    public struct Size: Equatable, Sendable {
        public let columns: Int
        public let rows: Int

        public init(columns: Int, rows: Int) {
            self.columns = columns
            self.rows = rows
        }
    }

    // Source: https://invisible-island.net/xterm/ctlseqs/ctlseqs.html
    /// Another screen than the one with the person's earlier lines; no cursor; no line goes on in
    /// the next row.
    private static let enter = "\u{1B}[?1049h\u{1B}[?25l\u{1B}[?7l"
    private static let leave = "\u{1B}[0m\u{1B}[?7h\u{1B}[?25h\u{1B}[?1049l"

    private let before: termios
    private let hasColour: Bool
    private let keeper: TerminalKeeper
    private var shown: [String] = []
    private var size = Size(columns: 0, rows: 0)
    private var isEntered = false

    /// Whether both input and output are a terminal that can move its cursor.
    public static var isThere: Bool { Console.canMoveCursor && Console.isInputTerminal }

    public init() {
        hasColour = Console.allowsColour
        var settings = termios()
        tcgetattr(STDIN_FILENO, &settings)
        before = settings
        keeper = TerminalKeeper(restoring: settings, writing: FullScreen.leave)
    }

    /// Takes the terminal. Keys arrive one by one and unseen, Ctrl-C and Ctrl-Z among them.
    public mutating func take() {
        guard !isEntered else { return }
        isEntered = true
        var settings = before
        settings.c_lflag &= ~tcflag_t(ICANON | ECHO | ISIG)
        tcsetattr(STDIN_FILENO, TCSADRAIN, &settings)
        Console.control(FullScreen.enter)
        forget()
    }

    /// Gives it back: before the end, and before a stop.
    public mutating func giveBack() {
        guard isEntered else { return }
        isEntered = false
        Console.control(FullScreen.leave)
        var settings = before
        tcsetattr(STDIN_FILENO, TCSADRAIN, &settings)
    }

    deinit {
        keeper.dismiss()
    }

    /// Draws everything anew next time: who knows what is on the screen.
    public mutating func forget() { shown = [] }

    public static var size: Size {
        var size = winsize()
        guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0, size.ws_row > 0
        else { return Size(columns: 80, rows: 24) }
        return Size(columns: Int(size.ws_col), rows: Int(size.ws_row))
    }

    /// Shows these lines, each cut where the screen ends.
    public mutating func draw(_ lines: [[Span]], on size: Size) {
        guard isEntered else { return }
        if size != self.size {
            self.size = size
            forget()
        }
        let rows = lines.prefix(size.rows).map {
            FullScreen.row($0, columns: size.columns, hasColour: hasColour)
        }
        var text = shown.isEmpty ? "\u{1B}[2J" : ""
        for index in 0..<max(rows.count, shown.count) {
            let row = index < rows.count ? rows[index] : ""
            guard index >= shown.count ? !row.isEmpty : row != shown[index] else { continue }
            text += "\u{1B}[\(index + 1);1H\(row)\u{1B}[K"
        }
        shown = rows
        if !text.isEmpty { Console.control(text) }
    }

    /// A row of at most so many columns, with nothing in it that could steer the terminal but its
    /// colours.
    static func row(_ spans: [Span], columns: Int, hasColour: Bool) -> String {
        var left = columns
        var row = ""
        for span in spans where left > 0 {
            let text = printable(span.text).cut(to: left)
            left -= text.columnCount
            row += hasColour ? span.style.applied(to: text) : text
        }
        return row
    }
}

extension String {
    /// The beginning that has room in so many columns; with `…` where something is missing.
    public func cut(to columns: Int) -> String {
        guard columnCount > columns else { return self }
        var text = ""
        var count = 0
        for character in self {
            let width = String(character).columnCount
            guard count + width < columns else { break }
            text.append(character)
            count += width
        }
        return columns > 0 ? text + "…" : ""
    }
}

extension Console {
    static var canMoveCursor: Bool {
        isOutputTerminal && ProcessInfo.processInfo.environment["TERM"] != "dumb"
    }

    /// Writes to the terminal what is no line of a result.
    static func control(_ text: String) {
        guard writeAll(text, to: STDOUT_FILENO) == 0 else { return }
    }
}
