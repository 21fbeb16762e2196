import Foundation
import Harness

/// A program that is run to its end.
enum Command {
    struct Result: Sendable {
        let status: Int32
        let output: String
        let errors: String
    }

    /// Every command of a scenario has a shorter timeout of its own.
    private static let patienceSeconds: Int64 = 180
    private static let launching = NSLock()

    /// - Throws: `Failure` if the program does not end by itself.
    /// - Note: each output has at most 64 KiB, what a pipe holds.
    static func run(
        _ program: String, _ arguments: [String], environment: [String: String] = [:]
    ) async throws -> Result {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: program)
        process.arguments = arguments
        process.environment = ProcessInfo.processInfo.environment.merging(environment) { $1 }
        process.standardInput = FileHandle.nullDevice
        let (output, errors) = try launch(process) {
            let pipes = (Pipe(), Pipe())
            process.standardOutput = pipes.0
            process.standardError = pipes.1
            return pipes
        }
        guard let status = await wait(for: process, seconds: patienceSeconds) else {
            throw Failure(
                "\(program) \(arguments.joined(separator: " ")) has not ended after "
                    + "\(patienceSeconds) s")
        }
        return Result(status: status, output: text(of: output), errors: text(of: errors))
    }

    /// Starts a process while no other thread does, and has `Cleanup` end it with `signal`.
    ///
    /// Foundation closes in a child only the files that were open a moment before it began. So a
    /// validator could inherit the pipes of a command that starts beside it, or the socket by which
    /// Foundation sees that command end, and the command would seem to run as long as it does.
    ///
    /// - Parameter prepare: makes the pipes of the process.
    static func launch<Pipes>(
        _ process: Process, endedBy signal: Int32 = SIGKILL, prepare: () -> Pipes = {}
    ) throws -> Pipes {
        launching.lock()
        defer { launching.unlock() }
        let pipes = prepare()
        try process.run()
        Cleanup.shared.add(process: process.processIdentifier, signal: signal)
        return pipes
    }

    /// Waits for the end of a process, also in a cancelled task: it is not to outlive the call.
    ///
    /// - Returns: its exit code, or 128 and the signal that ended it; nil if it had to be killed.
    static func wait(for process: Process, seconds: Int64 = .max) async -> Int32? {
        defer { Cleanup.shared.remove(process: process.processIdentifier) }
        let watch = Stopwatch()
        while process.isRunning {
            guard watch.seconds < seconds else {
                kill(process.processIdentifier, SIGKILL)
                return nil
            }
            await withCheckedContinuation { waiting in
                DispatchQueue.global().asyncAfter(deadline: .now() + .milliseconds(10)) {
                    waiting.resume()
                }
            }
        }
        let isSignal = process.terminationReason == .uncaughtSignal
        return process.terminationStatus + (isSignal ? 128 : 0)
    }

    private static func text(of pipe: Pipe) -> String {
        String(decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    }
}

/// A program of the system that a scenario needs.
enum Tool: String, CaseIterable {
    case ip, mount, umount, nsenter, unshare

    /// Where it is; nil if it is nowhere.
    var path: String? {
        ["/usr/sbin", "/sbin", "/usr/bin", "/bin"].map { "\($0)/\(rawValue)" }
            .first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    func run(_ arguments: String...) async throws {
        guard let path else { throw Skip("this system has no \(rawValue)") }
        let result = try await Command.run(path, arguments)
        guard result.status == 0 else {
            throw Failure("\(rawValue) \(arguments.joined(separator: " ")): \(result.errors)")
        }
    }
}
