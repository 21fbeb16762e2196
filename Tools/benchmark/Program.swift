import Chain
import Foundation
import Terminal

/// An `althing` binary, or a script that executes one, and the protocol version of its chains.
struct Program: Hashable {
    let path: String
    let revision: Revision

    /// Tries the home's database, because a version number does not identify the data format.
    func supportsDatabase(in home: String) throws -> Bool {
        let (process, pipe) = (Process(), Pipe())
        process.executableURL = URL(fileURLWithPath: path)
        process.arguments = ["db", "stats", "--home", home]
        process.standardOutput = pipe
        process.standardError = pipe
        try process.run()
        let output = String(
            decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        process.waitUntilExit()
        guard process.terminationStatus == 0 || output.contains("newer") else {
            throw CommandError(
                "benchmark.unsupported", "\(path) cannot open the benchmark's home:\n\(output)",
                hint: "pass --protocol with a version that this release knows")
        }
        return process.terminationStatus == 0
    }
}
