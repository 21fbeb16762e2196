import Foundation

/// Files that only their owner may read, written whole or not at all.
public enum PrivateFile {
    public enum Failure: Error, Equatable {
        case exists
        case system(step: String, code: Int32)
    }

    /// Writes a new file, mode 0600: a temporary file beside it, synced, then linked to its name.
    /// A link, unlike a rename, never takes the place of a file that is there.
    ///
    /// - Throws: `Failure.exists` if there is such a file; it is left as it is.
    public static func create(_ path: String, bytes: [UInt8]) throws(Failure) {
        // Safe because the system reads both names before it returns.
        try create(path, bytes: bytes) { unsafe link($0, $1) }
    }

    /// - Parameter link: the system's call, which a test replaces by that of another file system.
    static func create(
        _ path: String, bytes: [UInt8], link: (String, String) -> Int32
    ) throws(Failure) {
        let temporary = try writeTemporary(beside: path, bytes: bytes)
        defer { unlink(temporary) }
        if link(temporary, path) != 0 {
            guard errno != EEXIST else { throw .exists }
            // USB sticks and some shares have no links.
            try claim(path)
            guard rename(temporary, path) == 0 else {
                let code = errno
                unlink(path)
                throw .system(step: "rename", code: code)
            }
        }
        do {
            try syncFolder(of: path)
        } catch {
            // A caller that is told of a failure does not expect a key to lie there.
            unlink(path)
            throw error
        }
    }

    /// Makes an empty file where there is none, for the whole one to take its place.
    private static func claim(_ path: String) throws(Failure) {
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else {
            let code = errno
            throw code == EEXIST ? .exists : .system(step: "open", code: code)
        }
        close(file)
    }

    /// Writes a file, mode 0600, in place of the one that may be there.
    public static func replace(_ path: String, bytes: [UInt8]) throws(Failure) {
        let temporary = try writeTemporary(beside: path, bytes: bytes)
        guard rename(temporary, path) == 0 else {
            let code = errno
            unlink(temporary)
            throw .system(step: "rename", code: code)
        }
        try syncFolder(of: path)
    }

    /// Deletes the temporary copies that killed processes left, which hold the same secrets.
    /// No other process may be writing the file.
    package static func removeLeftovers(beside path: String) {
        let file = URL(fileURLWithPath: path)
        let directory = file.deletingLastPathComponent().path
        for name in (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        where name.wholeMatch(of: /(.+)\.[0-9]+\.tmp/)?.1 == file.lastPathComponent[...] {
            unlink(directory + "/" + name)
        }
    }

    private static func writeTemporary(
        beside path: String, bytes: [UInt8]
    ) throws(Failure) -> String {
        let temporary = "\(path).\(getpid()).tmp"
        // What a killed process left behind under the same id.
        unlink(temporary)
        let file = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw .system(step: "open", code: errno) }
        defer { close(file) }
        do {
            try writeAll(bytes, to: file)
        } catch {
            unlink(temporary)
            throw error
        }
        return temporary
    }

    private static func writeAll(_ bytes: [UInt8], to file: Int32) throws(Failure) {
        var rest = bytes[...]
        while !rest.isEmpty {
            // Safe because the pointer is used within the call only.
            let count = unsafe rest.withUnsafeBytes { unsafe write(file, $0.baseAddress, $0.count) }
            guard count > 0 else { throw .system(step: "write", code: errno) }
            rest = rest.dropFirst(count)
        }
        guard fsync(file) == 0 else { throw .system(step: "sync", code: errno) }
    }

    private static func syncFolder(of path: String) throws(Failure) {
        let name = NSString(string: path).deletingLastPathComponent
        let folder = open(name.isEmpty ? "." : name, O_RDONLY | O_CLOEXEC)
        guard folder >= 0 else { throw .system(step: "open the directory", code: errno) }
        defer { close(folder) }
        guard fsync(folder) == 0 else { throw .system(step: "sync the directory", code: errno) }
    }
}

extension PrivateFile.Failure: CustomStringConvertible {
    public var description: String {
        switch self {
        case .exists: "the file exists"
        case .system(let step, let code):
            unsafe "\(step): \(String(cString: strerror(code)))"
        }
    }
}
