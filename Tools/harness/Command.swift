import Foundation

/// A program that is run to its end.
public enum Command {
    public struct Result: Sendable {
        public let status: Int32
        public let output: String
        public let errors: String
    }

    /// Held while a process starts. A child that starts at the same moment could inherit the socket
    /// by which Foundation sees the other end, which would then seem to run as long as that child.
    static let launching = NSLock()

    /// Requires success, and returns the trimmed standard output.
    @discardableResult
    public static func output(
        _ program: String, _ arguments: [String], environment: [String: String] = [:]
    ) async throws -> String {
        let result = try await run(program, arguments, environment: environment)
        guard result.status == 0 else {
            let line = ([program] + arguments).joined(separator: " ")
            throw Failure("`\(line)` ended with \(result.status): \(result.errors)")
        }
        return result.output.trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// The output goes into files and the system is asked for the end, so that neither depends on
    /// who else holds a pipe or a socket, as they do with Foundation's `Process`.
    ///
    /// - Parameter seconds: after which it is killed, and its status says so.
    public static func run(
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

    /// A cancelled task rests too: a process is not to outlive the call that waits for it.
    static func rest() async {
        await withCheckedContinuation { waiting in
            DispatchQueue.global().asyncAfter(deadline: .now() + .milliseconds(10)) {
                waiting.resume()
            }
        }
    }
}
