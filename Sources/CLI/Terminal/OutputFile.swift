import ArgumentParser
import Foundation

/// Keeps a mistyped output path from destroying a key or another unrelated file.
package enum OutputFile {
    /// For an `--output` that names a file, since in most commands it names a format.
    package static func refuseFormat(_ output: String?) throws {
        guard let output, OutputFormat(rawValue: output.lowercased()) != nil else { return }
        throw ValidationError(
            "here --output names a file, not a format; for a file with that name, pass ./\(output)")
    }

    /// Accepts a new or empty file, a device, or an earlier output, which `read` accepts.
    package static func check<Content>(
        _ file: String?, holds kind: String, read: (String) throws -> Content
    ) throws {
        var status = stat()
        guard let file, stat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            status.st_size > 0, (try? read(file)) == nil
        else { return }
        throw CommandError(
            "file.exists", "\(file) already exists and is not \(kind)",
            hint: "choose another file name", exit: .refused)
    }
}
