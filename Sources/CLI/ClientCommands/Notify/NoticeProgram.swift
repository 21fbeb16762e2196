import Foundation
import Terminal

/// A shell command that reads each notice from its standard input, and so never interprets it.
struct NoticeProgram: NoticeDestination {
    private static let patience = Duration.seconds(120)

    let command: String

    /// Only the program, because its arguments may hold a secret.
    var name: String {
        String(command.split(whereSeparator: \.isWhitespace).first { !$0.contains("=") } ?? "sh")
    }
    var identity: String { "command:" + command }

    func deliver(_ notice: ChainNotice) async throws -> [DeferredMail] {
        let (process, input) = (Process(), Pipe())
        process.executableURL = URL(fileURLWithPath: "/bin/sh")
        process.arguments = ["-c", command]
        (process.standardInput, process.standardOutput) = (input, FileHandle.standardError)
        // A notice fits the pipe's buffer, so a program that never reads it blocks nothing.
        let text = ChainNotice.defused(notice.text) + (notice.url.map { "\n" + $0 } ?? "") + "\n"
        try input.fileHandleForWriting.write(contentsOf: Data(text.utf8))
        try process.run()
        try? input.fileHandleForWriting.close()
        let deadline = ContinuousClock.now + Self.patience
        while process.isRunning {
            guard .now < deadline else {
                // Foundation starts it in a process group of its own.
                kill(-process.processIdentifier, SIGKILL)
                throw failure("did not finish in two minutes", mayRecover: true)
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        let code = process.terminationStatus
        guard code != 0 else { return [] }
        // The shell's codes for a program that it cannot find or run.
        throw failure("exited with code \(code)", mayRecover: code != 126 && code != 127)
    }

    private func failure(_ cause: String, mayRecover: Bool) -> DeliveryFailure {
        DeliveryFailure(
            error: CommandError("notify.command", "\(printable(name)) \(cause)"),
            retrySeconds: mayRecover ? 0 : nil)
    }
}
