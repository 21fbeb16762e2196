#if canImport(Glibc)
    import Glibc
#endif

/// A read, write or sync that failed after opening. Nothing that follows could be trusted: the
/// kernel may drop the pages of a failed sync and report the next one as good.
public struct StorageFailure: Sendable, CustomStringConvertible {
    public let operation: String
    public let path: String
    public let cause: String

    public var description: String {
        let text = "storage failure: \(operation) \(path): \(cause)"
        if cause.contains("Too many open files") {
            return text + "\nhint: raise `LimitNOFILE` or `ulimit -Hn`; the data is intact"
        }
        // A table that is damaged is found when it is read; if that was beside the writes, in the
        // background, at the next write.
        guard operation == "read" || cause.contains("Corruption:") else { return text }
        return text
            + "\nhint: check the disk; if this happens again, move \(path) aside and restart to "
            + "sync from peers"
    }
}

/// Ends the process at a storage failure.
public struct StorageFailureHandler: Sendable {
    /// The exit code at a storage failure (EX_IOERR of sysexits.h).
    public static let exitCode: Int32 = 74

    private let body: @Sendable (StorageFailure) -> Never

    public init(_ body: @escaping @Sendable (StorageFailure) -> Never) {
        self.body = body
    }

    /// One line on standard error, then exit without running anything else.
    public static let exit = StorageFailureHandler { failure in
        let line = Array("\(failure)\n".utf8)
        // Safe because the pointer is used within the call only.
        _ = unsafe line.withUnsafeBytes { unsafe write(STDERR_FILENO, $0.baseAddress, $0.count) }
        _exit(exitCode)
    }

    /// The same for a copy by hard links, whose damage the operator must mend in the original.
    public func naming(_ original: String) -> StorageFailureHandler {
        StorageFailureHandler { fail($0.operation, original, $0.cause) }
    }

    func fail(_ operation: String, _ path: String, _ cause: String) -> Never {
        body(StorageFailure(operation: operation, path: path, cause: cause))
    }
}

/// The text of the last failed system call.
func systemError() -> String {
    let code = errno
    // Safe because the text that strerror returns ends with a zero.
    return unsafe strerror(code).map { unsafe String(cString: $0) } ?? "error \(code)"
}
