import Glibc

/// A file that holds disk space for `db prune`, which must write before it can free anything.
public struct DiskReserve {
    private static let bytes = 2 * Database.openingBytesMin

    private let directory: String
    private var path: String { directory + "/reserve" }

    public init(in directory: String) { self.directory = directory }

    /// Does nothing if space is short, because the node needs it more.
    public func create() {
        guard !FileSystem.exists(path), let free = FileSystem.diskBytes(at: directory)?.free,
            free >= 4 * Self.bytes,
            let file = try? FileSystem.descriptor(of: path, O_WRONLY | O_CREAT)
        else { return }
        defer { close(file) }
        if posix_fallocate(file, 0, off_t(Self.bytes)) != 0 { release() }
    }

    public func release() { try? FileSystem.remove(path) }
}
