import Foundation

/// File operations that happen completely or not at all, and survive a power cut once they return.
public enum DurableFile {
    /// Writes a file in place of any existing one. After an error, it has the old or the new bytes.
    ///
    /// - Parameters:
    ///   - sync: false only for a cache whose reader tolerates a damaged file.
    ///   - temporary: a fixed name for a sole writer, so that crashes leave at most one copy.
    public static func replace(
        _ path: String, with bytes: [UInt8], access: FileAccess = .owner, sync: Bool = true,
        temporary: String? = nil
    ) throws(FileError) {
        var old = stat()
        let isShared = access == .shared
        let keepsMode = isShared && stat(path, &old) == 0
        // Renaming would replace a device such as /dev/null.
        if keepsMode, old.st_mode & S_IFMT != S_IFREG {
            return try write(bytes, to: openFile(path, O_WRONLY), path, sync: false)
        }
        let temporary = temporary ?? temporaryName(for: path)
        unlink(temporary)
        defer { unlink(temporary) }
        let file = try openFile(
            temporary, exclusively, mode: isShared && !keepsMode ? 0o666 : 0o600)
        if keepsMode {
            // Otherwise root's edit could leave a file that its owner cannot read.
            _ = fchown(file, old.st_uid, old.st_gid)
            fchmod(file, old.st_mode & 0o777)
        }
        try write(bytes, to: file, temporary, sync: sync)
        do {
            try FileStep.rename.run(path) { rename(temporary, path) }
            if sync { try syncName(path, isRequired: !isShared) }
        } catch  where isShared && error.code == EBUSY {
            // A file that is mounted into a container can only be overwritten.
            try write(bytes, to: openFile(path, O_WRONLY | O_TRUNC), path, sync: sync)
        }
    }

    /// Writes a new private file. After an error, whatever had that name is unchanged.
    public static func create(_ path: String, with bytes: [UInt8]) throws(FileError) {
        let temporary = temporaryName(for: path)
        defer { unlink(temporary) }
        try write(bytes, to: openFile(temporary, exclusively), temporary, sync: true)
        // Unlike a rename, a link never replaces a file. USB sticks and some shares have no links,
        // so there an empty file claims the name.
        let isLinked = (try? FileStep.link.run(path) { link(temporary, path) }) != nil
        if !isLinked { close(try openFile(path, exclusively)) }
        do {
            if !isLinked { try FileStep.rename.run(path) { rename(temporary, path) } }
            try sync(parent(of: path))
        } catch {
            unlink(path)
            throw error
        }
    }

    /// Renames a file or directory within one file system, replacing any file at `path`.
    public static func move(_ source: String, to path: String) throws(FileError) {
        try FileStep.rename.run(path) { rename(source, path) }
        try syncName(path)
        if parent(of: source) != parent(of: path) { try syncName(source) }
    }

    /// Like `move`, for a file or directory tree whose content may not be on the disk yet.
    public static func publish(_ source: String, as path: String) throws(FileError) {
        let names = FileManager.default.enumerator(atPath: source)?.compactMap { $0 as? String }
        for name in names ?? [] { try sync("\(source)/\(name)") }
        try sync(source)
        try move(source, to: path)
    }

    /// Also creates missing parents. Each is synced, because a file is lost with its directory.
    public static func createDirectory(
        _ path: String, access: FileAccess = .owner
    ) throws(FileError) {
        guard !isDirectory(path) else { return }
        if parent(of: path) != path { try createDirectory(parent(of: path), access: access) }
        do {
            try FileStep.createDirectory.run(path) {
                mkdir(path, access == .shared ? 0o755 : 0o700)
            }
        } catch  where isDirectory(path) {
            // Another process created it, and may not have synced it yet.
        }
        try syncName(path)
    }

    /// Makes a file's content, or a directory's names, durable.
    public static func sync(_ path: String) throws(FileError) {
        let file = try openFile(path, O_RDONLY)
        defer { close(file) }
        try FileStep.sync.run(path) { fsync(file) }
    }

    /// Deletes the temporary copies that killed processes left, which hold the same secrets.
    /// No other process may be writing the file.
    public static func removeLeftovers(beside path: String) {
        let (directory, file) = (parent(of: path), NSString(string: path).lastPathComponent)
        for name in (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        where name.wholeMatch(of: /(.+)\.[0-9]+\.tmp/)?.1 == file[...] {
            unlink(directory + "/" + name)
        }
    }

    private static let exclusively = O_WRONLY | O_CREAT | O_EXCL

    /// Users also save files to shares and drop boxes, whose directories cannot be synced.
    private static func syncName(_ path: String, isRequired: Bool = false) throws(FileError) {
        do {
            try sync(parent(of: path))
        } catch  where !isRequired && [EINVAL, EACCES].contains(error.code) {}
    }

    private static func temporaryName(for path: String) -> String {
        let isLong = NSString(string: path).lastPathComponent.utf8.count > 200
        return "\(isLong ? parent(of: path) + "/" : path).\(UInt32.random(in: 0 ... .max)).tmp"
    }

    private static func isDirectory(_ path: String) -> Bool {
        var facts = stat()
        return stat(path, &facts) == 0 && facts.st_mode & S_IFMT == S_IFDIR
    }

    /// Closes `file`.
    private static func write(
        _ bytes: [UInt8], to file: Int32, _ path: String, sync: Bool
    ) throws(FileError) {
        var isOpen = true
        defer { if isOpen { close(file) } }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = try FileStep.write.run(path) {
                rest.withUnsafeBytes { Glibc.write(file, $0.baseAddress, $0.count) }
            }
            rest = rest.dropFirst(count)
        }
        if sync { try FileStep.sync.run(path) { fsync(file) } }
        isOpen = false
        // NFS may report a failed write only now.
        guard close(file) == 0 else { throw FileError(step: .write, path: path, code: errno) }
    }
}
