import Foundation

/// Serialises commands that read, change and rewrite a file, so that none loses another's update.
///
/// The file itself is replaced on every write, so the lock is held on a temporary one beside it.
public struct EditLock {
    private let path: String
    private let descriptor: Int32

    /// Waits for other editors. Nil where no lock is possible: the write will then report a missing
    /// or read-only directory, and file systems without locks keep working.
    public init?(_ file: String) {
        let url = URL(fileURLWithPath: file)
        path = url.deletingLastPathComponent().path + "/.\(url.lastPathComponent).lock"
        guard let locked = Self.acquire(path) else { return nil }
        descriptor = locked
    }

    public func release() {
        unlink(path)
        flock(descriptor, LOCK_UN)
        close(descriptor)
    }

    private static func acquire(_ path: String) -> Int32? {
        while true {
            let file = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o666)
            guard file >= 0 else { return nil }
            var (held, named) = (stat(), stat())
            guard flock(file, LOCK_EX) == 0, fstat(file, &held) == 0 else {
                close(file)
                return nil
            }
            // The previous holder removes the file, and a third editor may have created it again.
            if stat(path, &named) == 0, named.st_ino == held.st_ino { return file }
            close(file)
        }
    }
}
