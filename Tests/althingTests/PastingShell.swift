import Foundation
import Terminal

/// A shell into which commands are pasted one after the other, as a person does it: in a home of
/// its own, with the program of this build. What one sets the next ones know.
///
/// It and all that comes from it, daemons too, are one group of processes, which ends with it. They
/// read nothing and write into files, so that none waits for a pipe that nobody empties.
final class PastingShell {
    struct Result {
        /// nil if it did not end in time.
        let code: Int32?
        let output: String
    }

    private let folder: ScratchFolder
    private let ports: PortRange
    private let shell = Process()
    private let input = Pipe()
    private var count = 0

    init() throws {
        folder = try ScratchFolder()
        ports = try PortRange()
        for name in ["home", "project", "steps"] {
            try FileManager.default.createDirectory(
                atPath: "\(folder.path)/\(name)", withIntermediateDirectories: false)
        }
        for name in ["Genesis", "Tools"] {
            try FileManager.default.createSymbolicLink(
                atPath: "\(folder.path)/project/\(name)",
                withDestinationPath: DocumentedExample.root.appendingPathComponent(name).path)
        }
        shell.executableURL = URL(fileURLWithPath: "/bin/bash")
        shell.arguments = ["--noprofile", "--norc"]
        shell.environment = try environment()
        shell.currentDirectoryURL = URL(fileURLWithPath: folder.path + "/project")
        shell.standardInput = input
        shell.standardOutput = FileHandle.nullDevice
        shell.standardError = FileHandle.nullDevice
        // A shell that has ended is an error here, not the end of all tests.
        signal(SIGPIPE, SIG_IGN)
        try shell.run()
        // Its input ends with this process, however that ends.
        try write("trap 'kill -9 0' EXIT\n")
        let clock = DocumentedExample.root.path + "/Tests/althingTests/Examples/clock.sh"
        try write(". \(Shell.quoted(clock))\n")
    }

    deinit {
        let group = -shell.processIdentifier
        kill(group, SIGKILL)
        // Until they are gone they may still write into the folder.
        for _ in 0..<1_000 where kill(group, 0) == 0 { usleep(2_000) }
    }

    private func environment() throws -> [String: String] {
        var environment = ProcessInfo.processInfo.environment.filter {
            !$0.key.hasPrefix("ALTHING")
        }
        let program = try PastingShell.program()
        let folders = program.deletingLastPathComponent().path + ":"
        environment["PATH"] = folders + (environment["PATH"] ?? "/usr/bin:/bin")
        environment["HOME"] = folder.path + "/home"
        environment["PROGRAM"] = program.path
        environment["PORT"] = String(ports.first)
        environment["ALTHING_PASSWORD"] = "a password"
        environment["ALTHING_SKIP_BUILD"] = "1"
        return environment
    }

    /// The program that was built with these tests: it lies beside their bundle.
    private static func program() throws -> URL {
        for argument in CommandLine.arguments {
            let bundle = URL(fileURLWithPath: argument)
            let program = bundle.deletingLastPathComponent().appendingPathComponent("althing")
            if FileManager.default.isExecutableFile(atPath: program.path) { return program }
        }
        throw CommandError("program.missing", "there is no althing beside the tests")
    }

    private func write(_ text: String) throws {
        try input.fileHandleForWriting.write(contentsOf: Data(text.utf8))
    }

    /// Runs a line to its end; one for the background only starts.
    func run(_ line: String, inBackground: Bool = false, seconds: Int) async throws -> Result {
        count += 1
        let step = "\(folder.path)/steps/\(count)"
        try (line + (inBackground ? " &" : "") + "\n")
            .write(toFile: step, atomically: true, encoding: .utf8)
        try write(
            """
            . '\(step)' </dev/null >'\(step).output' 2>&1
            echo $? >'\(step).part'; mv '\(step).part' '\(step).code'

            """)
        let clock = ContinuousClock()
        let start = clock.now
        let end = start.advanced(by: .seconds(seconds))
        var code: Int32?
        while code == nil, clock.now < end {
            // Each poll costs CPU time, so a long step is polled less often.
            let pause: Duration = .milliseconds(15) + (clock.now - start) / 8
            try await Task.sleep(for: min(pause, .milliseconds(250)))
            code = (try? String(contentsOfFile: step + ".code", encoding: .utf8))
                .flatMap { Int32($0.dropLast()) }
        }
        let output = FileManager.default.contents(atPath: step + ".output") ?? Data()
        return Result(code: code, output: String(decoding: output, as: UTF8.self))
    }
}
