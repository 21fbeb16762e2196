import Foundation

/// A shell in the background that gives a terminal back for a process that had no time to do so,
/// such as one that was killed. It sees that by the end of a pipe.
struct TerminalKeeper {
    private let process = Process()
    private let pipe = Pipe()

    /// - Parameters:
    ///   - settings: of the terminal, as they were.
    ///   - text: what ends the full screen.
    init(restoring settings: termios, writing text: String) {
        // A line says that all is well; an end without one, that nobody has cleaned up.
        let script = """
            trap '' INT TERM HUP QUIT TSTP TTOU
            read -r line || { stty "$1" </dev/tty; printf %s "$2" >/dev/tty; }
            """
        process.executableURL = URL(fileURLWithPath: "/bin/sh")
        process.arguments = ["-c", script, "sh", TerminalKeeper.text(of: settings), text]
        process.standardInput = pipe
        // Without it all goes as well, as long as nobody kills the program.
        try? process.run()
    }

    /// The terminal is as it was.
    func dismiss() {
        guard process.isRunning else { return }
        try? pipe.fileHandleForWriting.write(contentsOf: Data("\n".utf8))
        process.waitUntilExit()
    }

    /// As `stty -g` prints them, and reads them back.
    private static func text(of settings: termios) -> String {
        let flags = [settings.c_iflag, settings.c_oflag, settings.c_cflag, settings.c_lflag]
        // Safe because the bytes are read within the call only.
        let characters = unsafe withUnsafeBytes(of: settings.c_cc) { unsafe Array($0) }
        return (flags.map { String($0, radix: 16) } + characters.map { String($0, radix: 16) })
            .joined(separator: ":")
    }
}
