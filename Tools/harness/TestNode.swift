import Foundation

/// One node: a home, and its process when it runs.
public final class TestNode {
    /// From 1, as in the names of the homes.
    public let number: Int
    public let home: String
    /// The base URL of the API.
    public var address: String
    /// The binary that the next start runs.
    public var program: String
    /// Settings of this process beside those in its home.
    public var environment: [String: String] = [:]
    /// Flags of every start.
    public var arguments: [String] = []
    /// Flags of the next start only.
    public var extraArguments: [String] = []
    /// What starts the program: `nsenter` with its arguments, or nothing.
    public var launcher: [String] = []
    /// nil once the process has been stopped or waited for.
    public private(set) var process: ChildProcess?

    public init(_ number: Int, in folder: String, program: String, apiPort: Int) {
        self.number = number
        self.program = program
        home = "\(folder)/validator\(number)"
        address = "http://127.0.0.1:\(apiPort)"
    }

    public var name: String { "validator\(number)" }
    public var logFile: String { home + "/log" }

    /// What every process of this home printed, without its first bytes; what is no text in it is
    /// shown as such.
    public func log(after count: Int = 0) throws -> String {
        String(decoding: try logBytes().dropFirst(count), as: UTF8.self)
    }

    public func logSize() throws -> Int { try logBytes().count }

    private func logBytes() throws -> Data {
        guard let data = FileManager.default.contents(atPath: logFile) else {
            throw Failure("\(logFile) cannot be read")
        }
        return data
    }

    public var isRunning: Bool { process != nil && ending == nil }

    /// How the process that was started last ended; nil while it runs.
    public var ending: ChildProcess.Ending? { process?.ending }

    public func start() throws {
        precondition(!isRunning, "\(name) runs already")
        let log = open(logFile, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard log >= 0 else { throw Failure("\(logFile) cannot be written") }
        defer { close(log) }
        let command = launcher + [program, "node", "start", "--home", home]
        process = try ChildProcess(
            command + arguments + extraArguments, environment: environment,
            output: FileHandle(fileDescriptor: log))
        extraArguments = []
    }

    public func signal(_ number: Int32) { process?.signal(number) }

    /// Ends the process; returns when it is gone. Nothing happens if none runs.
    public func stop(by number: Int32 = SIGTERM) async throws {
        guard process != nil else { return }
        signal(number)
        guard try await ending(within: 60_000) == nil else { return }
        signal(SIGKILL)
        throw Failure("\(name) does not end at signal \(number)")
    }

    /// Waits for the process to end.
    ///
    /// - Returns: nil if the process still runs after `milliseconds`.
    public func ending(within milliseconds: Int64) async throws -> ChildProcess.Ending? {
        let watch = Stopwatch()
        while ending == nil, watch.milliseconds < milliseconds {
            try await pause(milliseconds: 2)
        }
        return ending == nil ? nil : await process.take()?.wait()
    }

    /// - Throws: with the end of the log if the process ended though nobody ended it.
    public func checkRunning() throws {
        guard let ending else { return }
        let end = try lastWords().joined(separator: "\n    ")
        throw Failure("\(name) \(ending), unasked:\n    \(end)\n")
    }

    /// The runtime reports a crash with all threads and registers, which would hide both the last
    /// lines of the node and the thread that crashed.
    private func lastWords() throws -> ArraySlice<Substring> {
        let lines = try log().split(separator: "\n")
        guard let report = lines.lastIndex(where: { $0.hasPrefix("*** Signal") }),
            let thread = lines[report...].firstIndex(where: { $0.hasSuffix(" crashed:") })
        else { return lines.suffix(6) }
        return lines[..<report].suffix(6) + lines[report...].prefix(2) + lines[thread...].prefix(16)
    }

    /// Repeats `probe` until it returns a value.
    ///
    /// - Parameter interval: in milliseconds. A node permits 50 requests a second, except on
    ///   loopback.
    /// - Throws: if the node exits, or `seconds` have passed on `watch`.
    @discardableResult
    public func wait<Value>(
        within seconds: Int64, on watch: Stopwatch = Stopwatch(),
        every interval: @autoclosure () -> Int = 25, else problem: @autoclosure () -> String,
        _ probe: () async -> Value?
    ) async throws -> Value {
        while true {
            try checkRunning()
            if let value = await probe() { return value }
            guard watch.seconds < seconds else {
                throw Failure("\(name) \(problem()) after \(seconds) s")
            }
            try await pause(milliseconds: interval())
        }
    }
}

extension [TestNode] {
    /// Waits until every node has the block at `target`.
    ///
    /// - Parameter height: a node's finalized height, or nil while it does not respond.
    public func reach(
        _ target: UInt64, within seconds: Int64, height: (TestNode) async -> UInt64?
    ) async throws {
        let watch = Stopwatch()
        for node in self {
            var found: UInt64?
            try await node.wait(
                within: seconds, on: watch,
                else: "has \(found?.description ?? "no answer") instead of height \(target)"
            ) { () async -> UInt64? in
                found = await height(node)
                return found.flatMap { $0 >= target ? $0 : nil }
            }
        }
    }

    /// Kills the nodes, and deletes the directory that holds their homes.
    public func remove(with folder: String) async {
        for node in self { try? await node.stop(by: SIGKILL) }
        Cleanup.remove(folder)
    }
}
