import Foundation

/// A program that runs in the background, and does not outlive this one.
public struct ChildProcess {
    public enum Ending: Equatable, CustomStringConvertible {
        case exited(Int32)
        case signalled(Int32)

        public var description: String {
            switch self {
            case .exited(let code): "ended with \(code)"
            case .signalled(let number): "was ended by signal \(number)"
            }
        }
    }

    private let process = Process()

    /// - Parameters:
    ///   - output: receives standard output and standard error; nil inherits them.
    ///   - signal: what `Cleanup` sends.
    public init(
        _ command: [String], environment: [String: String] = [:], output: FileHandle? = nil,
        endedBy signal: Int32 = SIGKILL
    ) throws {
        process.executableURL = URL(fileURLWithPath: command[0])
        process.arguments = Array(command.dropFirst())
        process.environment = ProcessInfo.processInfo.environment.merging(environment) { $1 }
        process.standardInput = FileHandle.nullDevice
        if let output { (process.standardOutput, process.standardError) = (output, output) }
        try Command.launching.withLock { try process.run() }
        Cleanup.shared.add(process: id, signal: signal)
    }

    public var id: Int32 { process.processIdentifier }

    /// nil while the process runs.
    public var ending: Ending? {
        guard !process.isRunning else { return nil }
        let status = process.terminationStatus
        return process.terminationReason == .exit ? .exited(status) : .signalled(status)
    }

    public func signal(_ number: Int32) {
        if process.isRunning { kill(id, number) }
    }

    /// - Parameter seconds: after which the process is killed.
    @discardableResult
    public func wait(seconds: Int64 = .max) async -> Ending {
        // The ID may become another process's.
        defer { Cleanup.shared.remove(process: id) }
        let watch = Stopwatch()
        while true {
            if let ending { return ending }
            if watch.seconds >= seconds { signal(SIGKILL) }
            await Command.rest()
        }
    }
}
