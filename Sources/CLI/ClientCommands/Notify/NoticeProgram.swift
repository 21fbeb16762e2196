import Foundation
import Terminal

/// A shell command that reads each notice from its standard input, and so never interprets it.
struct NoticeProgram: NoticeDestination {
    private static let patience = Duration.seconds(120)

    let command: String

    /// Only the program, because its arguments may hold a secret.
    var name: String {
        let word = command.split(whereSeparator: \.isWhitespace).first ?? ""
        return word.contains("=") ? "the command" : String(word)
    }
    var identity: String { "command:" + command }

    func deliver(_ notice: ChainNotice) async throws -> [DeferredMail] {
        let text = ChainNotice.defused(notice.text) + (notice.url.map { "\n" + $0 } ?? "") + "\n"
        let (child, deadline) = (try spawn(reading: text), ContinuousClock.now + Self.patience)
        var status: Int32 = 0
        while waitpid(child, &status, WNOHANG) == 0 {
            if .now > deadline { kill(-child, SIGKILL) }
            try await Task.sleep(for: .milliseconds(20))
        }
        let (signal, code) = (status & 0x7F, status >> 8 & 0xFF)
        guard signal == 0 else {
            let isLate = .now > deadline
            throw failure(isLate ? "did not finish in two minutes" : "was killed", mayRecover: true)
        }
        guard code != 0 else { return [] }
        // The shell's codes for a program that it cannot find or run.
        throw failure("exited with code \(code)", mayRecover: code != 126 && code != 127)
    }

    /// Foundation's `Process` would also wait for any daemon that the program leaves behind.
    private func spawn(reading text: String) throws -> pid_t {
        // A notice fits the pipe's buffer, so a program that never reads it blocks nothing.
        let input = Pipe()
        try input.fileHandleForWriting.write(contentsOf: Data(text.utf8))
        try input.fileHandleForWriting.close()
        defer { try? input.fileHandleForReading.close() }
        var (actions, attributes) = (posix_spawn_file_actions_t(), posix_spawnattr_t())
        posix_spawn_file_actions_init(&actions)
        posix_spawnattr_init(&attributes)
        let arguments = ["sh", "-c", command].map { (word: String) in strdup(word) } + [nil]
        defer {
            posix_spawn_file_actions_destroy(&actions)
            posix_spawnattr_destroy(&attributes)
            for argument in arguments { free(argument) }
        }
        let source = input.fileHandleForReading.fileDescriptor
        posix_spawn_file_actions_adddup2(&actions, source, STDIN_FILENO)
        posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO)
        // Its own process group, and none of the signals that Dispatch blocks on this thread.
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK))
        var child: pid_t = 0
        guard posix_spawn(&child, "/bin/sh", &actions, &attributes, arguments, environ) == 0 else {
            throw failure("cannot be started", mayRecover: true)
        }
        return child
    }

    private func failure(_ cause: String, mayRecover: Bool) -> DeliveryFailure {
        DeliveryFailure(
            error: CommandError("notify.command", "\(printable(name)) \(cause)"),
            retrySeconds: mayRecover ? 0 : nil)
    }
}
