import Foundation

/// What a person at the keyboard is asked.
extension Console {
    /// Asks a question that only `y` or `yes` answers with yes.
    public static func confirm(_ question: String) -> Bool {
        note(question + " [y/N]")
        return isAnswerYes()
    }

    /// The same, with the answer on the line of the question.
    public static func confirmOnLine(_ question: String) -> Bool {
        prompt(question + " [y/N] ")
        return isAnswerYes()
    }

    /// Nil without a terminal, and at the end of input. Repeats until the answer is UTF-8.
    package static func ask(_ question: String) -> String? {
        guard isInputTerminal else { return nil }
        while true {
            prompt(question + " ")
            guard let answer = readLine() else { return nil }
            guard answer.hasLostBytes else { return answer.trimmingInvisible }
            note("the answer is not UTF-8 text; set your terminal's encoding to UTF-8")
        }
    }

    private static func isAnswerYes() -> Bool {
        ["y", "yes"].contains(readLine()?.lowercased() ?? "")
    }

    /// A line that is typed without being shown.
    public static func readSecret(_ question: String) throws(CommandError) -> String {
        guard isInputTerminal else {
            throw CommandError(
                "keys.password_needed", "a password is required, but no terminal is available",
                hint: "use --password-file, --password-fd or ALTHING_PASSWORD", exit: .usage)
        }
        var settings = termios()
        guard tcgetattr(STDIN_FILENO, &settings) == 0 else {
            throw CommandError("keys.terminal", "cannot read from the terminal")
        }
        var silent = settings
        silent.c_lflag &= ~tcflag_t(ECHO)
        prompt(question)
        tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent)
        defer {
            tcsetattr(STDIN_FILENO, TCSAFLUSH, &settings)
            note("")
        }
        return readLine() ?? ""
    }
}
