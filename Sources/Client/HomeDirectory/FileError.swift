import Foundation

/// A failed system call.
public struct FileError: Error, Equatable, CustomStringConvertible {
    public let step: FileStep
    public let path: String
    public let code: Int32

    public var isMissing: Bool { code == ENOENT }
    public var alreadyExists: Bool { code == EEXIST }
    public var isLocked: Bool { step == .lock && (code == EWOULDBLOCK || code == EACCES) }

    public var description: String { String(cString: strerror(code)) }
}

/// The system calls of durable writes and locks.
public enum FileStep: Sendable {
    case open, write, sync, link, rename, createDirectory, lock

    /// Lets a test observe each call, and fail it by returning an error number.
    package static let fault = TaskLocal<(@Sendable (FileStep, _ path: String) -> Int32?)?>(
        wrappedValue: nil)

    @discardableResult
    func run<Result: SignedInteger>(
        _ path: String, _ call: () -> Result
    ) throws(FileError) -> Result {
        if let code = Self.fault.get()?(self, path) {
            throw FileError(step: self, path: path, code: code)
        }
        while true {
            let result = call()
            let code = errno
            if result >= 0 { return result }
            guard code == EINTR else { throw FileError(step: self, path: path, code: code) }
        }
    }
}

func openFile(_ path: String, _ flags: Int32, mode: mode_t = 0o600) throws(FileError) -> Int32 {
    try FileStep.open.run(path) { open(path, flags | O_CLOEXEC, mode) }
}

func parent(of path: String) -> String {
    // Foundation's `deletingLastPathComponent` traps on a one-character name.
    var bytes = Array(path.utf8)[...]
    let slash = UInt8(ascii: "/")
    while bytes.count > 1, bytes.last == slash { bytes.removeLast() }
    guard let end = bytes.lastIndex(of: slash) else { return "." }
    return String(decoding: bytes[..<max(end, 1)], as: UTF8.self)
}
