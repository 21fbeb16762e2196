import Foundation

/// The programs that come with the `swiftc` on the path.
struct Toolchain {
    private struct TargetInfo: Decodable {
        struct Paths: Decodable { let runtimeResourcePath: String }

        let compilerVersion: String
        let paths: Paths
    }

    /// The first line of `swiftc --version`.
    let version: String
    private let programs: URL

    /// Asks the compiler where it lives: the path may hold only a proxy of it, beside a `clang` of
    /// the system that would make another image.
    init() throws(KitError) {
        let env = URL(fileURLWithPath: "/usr/bin/env")
        let output = try Running(env, ["swiftc", "-print-target-info"], in: nil).finish().output
        let json = Data(output.drop { $0 != "{" }.utf8)
        guard let info = try? JSONDecoder().decode(TargetInfo.self, from: json) else {
            throw .toolMissing(name: "swiftc")
        }
        version = info.compilerVersion
        programs = URL(fileURLWithPath: info.paths.runtimeResourcePath + "/../../bin").standardized
    }

    func start(_ name: String, _ arguments: [String], in folder: String? = nil) throws(KitError)
        -> Running
    {
        try Running(programs.appendingPathComponent(name), arguments, in: folder)
    }

    /// A program that was started.
    struct Running {
        private let process = Process()
        private let pipe = Pipe()
        /// `waitUntilExit` polls, and would add its interval to each of the builder's steps.
        private let end = DispatchSemaphore(value: 0)

        fileprivate init(_ program: URL, _ arguments: [String], in folder: String?) throws(KitError)
        {
            process.executableURL = program
            process.arguments = arguments
            if let folder { process.currentDirectoryURL = URL(fileURLWithPath: folder) }
            process.standardInput = FileHandle.nullDevice
            process.standardOutput = pipe
            process.standardError = pipe
            process.terminationHandler = { [end] _ in end.signal() }
            do {
                try process.run()
            } catch {
                throw .toolMissing(name: program.path)
            }
        }

        func finish() -> (isSuccess: Bool, output: String) {
            let output = String(
                decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
            end.wait()
            return (process.terminationStatus == 0, output.trimmingCharacters(in: .newlines))
        }
    }
}
