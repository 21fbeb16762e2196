import Chain
import Cryptography

/// Why a data directory cannot be opened. Each says what to do about it and where.
public enum StorageError: Error, Equatable, Sendable, CustomStringConvertible {
    /// Another process (or this one) has the directory in use.
    case locked(path: String)
    /// The bytes on disk are not what was written.
    case corrupt(path: String, detail: String)
    /// A later version of the program wrote it.
    case newerFormat(path: String, found: UInt32, supported: UInt32)
    /// A bad record of a log that no crash explains.
    case corruptLog(path: String, offset: Int, detail: String)
    /// The file should be there and is not.
    case missing(path: String)
    case io(path: String, detail: String)

    public var description: String {
        switch self {
        case .locked(let path):
            "\(path) is in use by another process"
        case .corrupt(let path, let detail):
            "\(path): the database is corrupt: \(detail)"
        case .newerFormat(let path, let found, let supported):
            "\(path): format \(found) is from a newer release; this binary supports up to "
                + "\(supported)"
        case .corruptLog(let path, let offset, let detail):
            "\(path): the log is corrupt at byte \(offset): \(detail)"
        case .missing(let path):
            "\(path): the file is missing"
        case .io(let path, let detail):
            "\(path): \(detail)"
        }
    }
}

extension StorageError {
    init(_ error: LogFrameError, path: String) {
        switch error {
        case .corrupt(let offset):
            self = .corruptLog(
                path: path, offset: offset,
                detail: "an invalid record that is not a torn final write")
        case .outOfOrder(let offset, let expected, let found):
            self = .corruptLog(
                path: path, offset: offset,
                detail: "found record \(found), expected \(expected)")
        }
    }
}
