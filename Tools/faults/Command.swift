import Foundation
import Harness

/// A program that is run to its end.
enum Command {
    struct Result: Sendable {
        let status: Int32
        let output: String
        let errors: String
    }

    private static let launching = NSLock()

    /// The output goes into files and the system is asked for the end, so that neither depends on
    /// who else holds a pipe or a socket, as they do with Foundation's `Process`.
    ///
    /// - Parameter seconds: after which it is killed, and its status says so.
    static func run(
        _ program: String, _ arguments: [String], environment: [String: String] = [:],
        seconds: Int64 = 180
    ) async throws -> Result {
        let files = ["out", "err"].map { NSTemporaryDirectory() + "althing-\(UUID()).\($0)" }
        defer { for file in files { unlink(file) } }
        let settings = ProcessInfo.processInfo.environment.merging(environment) { $1 }
        let id = try spawn([program] + arguments, settings.map { "\($0)=\($1)" }, into: files)
        Cleanup.shared.add(process: id)
        defer { Cleanup.shared.remove(process: id) }
        let watch = Stopwatch()
        var status: Int32 = 0
        while case let ended = waitpid(id, &status, WNOHANG), ended != id {
            guard ended == 0 else { throw Failure("the end of \(program) is not known") }
            if watch.seconds >= seconds { kill(id, SIGKILL) }
            await rest()
        }
        let texts = files.map {
            String(decoding: FileManager.default.contents(atPath: $0) ?? Data(), as: UTF8.self)
        }
        let signal = status & 0x7F
        return Result(
            status: signal == 0 ? status >> 8 & 0xFF : 128 + signal, output: texts[0],
            errors: texts[1])
    }

    private static func spawn(
        _ words: [String], _ environment: [String], into files: [String]
    ) throws -> Int32 {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0)
        for (file, number) in zip(files, [STDOUT_FILENO, STDERR_FILENO]) {
            posix_spawn_file_actions_addopen(&actions, number, file, O_WRONLY | O_CREAT, 0o600)
        }
        let lists = [words, environment].map { $0.map { strdup($0) } + [nil] }
        defer { for text in lists.joined() { free(text) } }
        var id: pid_t = 0
        let error = launching.withLock {
            posix_spawn(&id, words[0], &actions, nil, lists[0], lists[1])
        }
        guard error == 0 else { throw Failure("\(words[0]) does not start: error \(error)") }
        return id
    }

    /// Starts a process while no other thread does, and has `Cleanup` end it with `signal`.
    ///
    /// A child that begins at the same moment could inherit the socket by which Foundation sees
    /// this one end, and this one would seem to run as long as that child does.
    static func launch(_ process: Process, endedBy signal: Int32 = SIGKILL) throws {
        try launching.withLock { try process.run() }
        Cleanup.shared.add(process: process.processIdentifier, signal: signal)
    }

    /// - Returns: the exit code of a process, or 128 and the signal that ended it.
    static func wait(for process: Process) async -> Int32 {
        defer { Cleanup.shared.remove(process: process.processIdentifier) }
        while process.isRunning { await rest() }
        let isSignal = process.terminationReason == .uncaughtSignal
        return process.terminationStatus + (isSignal ? 128 : 0)
    }

    /// A cancelled task rests too: a process is not to outlive the call that waits for it.
    private static func rest() async {
        await withCheckedContinuation { waiting in
            DispatchQueue.global().asyncAfter(deadline: .now() + .milliseconds(10)) {
                waiting.resume()
            }
        }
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
