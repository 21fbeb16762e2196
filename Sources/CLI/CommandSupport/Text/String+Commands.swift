import Foundation
import HomeDirectory
import Terminal

extension String {
    /// Both sides of the first `=`.
    ///
    /// - Parameter form: what the person should have written, like `NAME=VALUE`.
    package func pair(like form: String, code: String) throws -> (name: String, value: String) {
        let parts = split(separator: "=", maxSplits: 1).map(String.init)
        guard parts.count == 2 else {
            throw CommandError(code, "`\(self)` is not \(form)", exit: .usage)
        }
        return (parts[0], parts[1])
    }

    /// Replaces a file at one moment.
    package func save(as file: String, access: FileAccess = .shared) throws {
        do {
            try DurableFile.replace(file, with: Array(utf8), access: access)
        } catch {
            throw CommandError(
                "file.write", "cannot write \(file): \(error)",
                hint: "use a file name in an existing, writable directory with free space")
        }
    }

    /// The value of `NAME=VALUE`; empty without the sign.
    package var afterEqualSign: String { String(drop { $0 != "=" }.dropFirst()) }
}

/// A size of memory or of a disk as people read it.
package func sizeText(bytes: some BinaryInteger) -> String {
    guard bytes >= 1 << 20 else { return "\(bytes >> 10) KiB" }
    return bytes >= (10 << 30 as Int64) ? "\(bytes >> 30) GiB" : "\(bytes >> 20) MiB"
}
