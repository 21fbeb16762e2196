import Foundation

/// Standard output for results, standard error for everything else.
///
/// No line can steer a terminal, even if a stranger wrote the words in it.
public enum Console {
    public static var isOutputTerminal: Bool { isatty(STDOUT_FILENO) == 1 }
    public static var isInputTerminal: Bool { isatty(STDIN_FILENO) == 1 }
    public static var isErrorTerminal: Bool { isatty(STDERR_FILENO) == 1 }

    /// Writes a line of a result at once, so that the reader of a pipe sees it now.
    ///
    /// A result that cannot be written ends the command with an error that repeats a short line, so
    /// that no hash is lost. A reader that left ends it without a word.
    public static func write(_ line: String) {
        writeRendered(printable(line, keeping: ["\n", "\t"]))
    }

    static func writeRendered(_ line: String) {
        do throws(CommandError) {
            try deliverRendered(line)
        } catch {
            guard error.exit != .readerLeft else { end(error) }
            let lost = line.utf8.count <= 200 ? "; the result was: \(line)" : ""
            end(CommandError(error.code, error.message + lost, hint: error.hint, exit: error.exit))
        }
    }

    /// Writes a line of a result that must not appear elsewhere, or must not be lost: the caller is
    /// told of a failure and can undo what the line tells.
    ///
    /// - Throws: `output.write`; with the exit code `readerLeft` if nobody reads any more.
    public static func deliver(_ line: String) throws(CommandError) {
        try deliverRendered(printable(line, keeping: ["\n", "\t"]))
    }

    static func deliverRendered(_ line: String) throws(CommandError) {
        let code = writeAll(line + "\n", to: STDOUT_FILENO)
        guard code != 0 else { return }
        guard code != EPIPE else { throw readerLeft }
        throw CommandError(
            "output.write",
            "cannot write the result: \(unsafe String(cString: strerror(code)))",
            exit: .storage)
    }

    /// Call before printing a secret: a shell creates the file after `>` readable by everyone.
    public static func makeOutputPrivate() throws(CommandError) {
        var status = stat()
        // Safe because the record lives as long as the call.
        guard unsafe fstat(STDOUT_FILENO, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            status.st_mode & 0o077 != 0, fchmod(STDOUT_FILENO, status.st_mode & 0o700) != 0
        else { return }
        throw CommandError(
            "output.not_private",
            "cannot make the output file private, so no secret was written to it",
            hint: "redirect the output to a file that only its owner can read", exit: .refused)
    }

    /// Ends the command if the reader of its output has left: one that waits for news would not
    /// notice before the next line.
    public static func checkReader() {
        var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
        // Safe because the record lives as long as the call.
        guard unsafe poll(&output, 1, 0) > 0, output.revents & Int16(POLLERR | POLLHUP) != 0
        else { return }
        end(readerLeft)
    }

    /// Writes a line for the person, not for the program that reads the result; over several if it
    /// is wider than the terminal. It counts as a hint, so show a user's text as a `Line` instead.
    public static func note(_ line: String) {
        FittedText.lines(line, width: errorWidth, isHint: true).forEach(log)
    }

    /// Writes a line of a log, which stays one line.
    public static func log(_ line: String) {
        _ = writeAll(printable(line, keeping: ["\n", "\t"]) + "\n", to: STDERR_FILENO)
    }

    /// Shows a line on a terminal in the place of the one that was shown so before; an empty one
    /// makes room for others.
    public static func showInPlace(_ line: String) {
        guard isErrorTerminal else { return }
        let fitted = printable(line).prefix(max(1, errorWidth ?? 80) - 1)
        _ = writeAll("\r\u{1B}[K\(fitted)", to: STDERR_FILENO)
    }

    /// Writes `error[code]: message` and the hint.
    public static func report(_ error: CommandError) {
        // Who closed its end knows why, and wants no more.
        guard error.exit != .readerLeft else { return }
        FittedText.lines(CommandError(error.code, error.message).description, width: errorWidth)
            .forEach(log)
        if let hint = error.hint { note("hint: " + hint) }
    }

    /// Writes a question without ending its line.
    package static func prompt(_ question: String) {
        _ = writeAll(question, to: STDERR_FILENO)
    }

    private static let readerLeft = CommandError(
        "output.reader_left", "standard output was closed", exit: .readerLeft)

    /// Ends the process as `Althing` does: without the destructors of globals that other threads
    /// use.
    public static func end(_ error: CommandError) -> Never {
        report(error)
        fflush(nil)
        _exit(error.exit.rawValue)
    }
}

/// - Returns: 0, or the system's code for what went wrong.
func writeAll(_ text: String, to file: Int32) -> Int32 {
    let isLegacy = LegacyTerminal.isInLocale && isatty(file) == 1
    var rest = Array((isLegacy ? LegacyTerminal.ascii(text) : text).utf8)[...]
    while !rest.isEmpty {
        // Safe because the pointer is used within the call only.
        let count = unsafe rest.withUnsafeBytes { unsafe write(file, $0.baseAddress, $0.count) }
        if count > 0 {
            rest = rest.dropFirst(count)
        } else if errno == EAGAIN {
            // Somebody else has made the terminal or the pipe one that does not wait.
            var output = pollfd(fd: file, events: Int16(POLLOUT), revents: 0)
            _ = unsafe poll(&output, 1, -1)
        } else if errno != EINTR {
            return errno
        }
    }
    return 0
}
