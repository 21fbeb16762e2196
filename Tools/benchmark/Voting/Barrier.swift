import Foundation
import Harness
import Terminal

/// Starts the runs of two benchmark processes together, however long each takes to prepare.
struct Barrier {
    let path: String

    /// Each arrival appends a byte to the file. The first of a pair waits for the second.
    func wait() async throws {
        let file = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        defer { close(file) }
        guard write(file, ".", 1) == 1 else {
            throw CommandError("file.write", "\(path) cannot be written")
        }
        let (arrival, watch) = (lseek(file, 0, SEEK_CUR), Stopwatch())
        while lseek(file, 0, SEEK_END) < arrival + arrival % 2 {
            guard watch.seconds < 3_600 else {
                throw CommandError(
                    "benchmark.unpaired", "the other benchmark did not arrive within an hour",
                    hint: "run both with the same parts and a new --pair file")
            }
            try await Task.sleep(for: .milliseconds(50))
        }
    }
}
