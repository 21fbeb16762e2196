import Foundation
import HomeDirectory
import Synchronization

/// Records the system calls of durable writes, and can fail one of them.
public final class FileFaults: Sendable {
    private let seen = Mutex<[FileStep]>([])

    public init() {}

    public var steps: [FileStep] { seen.withLock { $0 } }

    /// - Parameters:
    ///   - index: the call that fails, counted from 0.
    ///   - inspect: runs before every call, and so sees what a crash at that point would leave.
    /// - Returns: whether `body` succeeded.
    public func run(
        failing index: Int?, inspect: @escaping @Sendable () -> Void, _ body: () throws -> Void
    ) -> Bool {
        let fault: @Sendable (FileStep, String) -> Int32? = { step, _ in
            inspect()
            self.seen.withLock { $0.append(step) }
            return self.steps.count - 1 == index ? EIO : nil
        }
        defer { inspect() }
        return (try? FileStep.fault.withValue(fault, operation: body)) != nil
    }
}

/// A directory that is deleted after `body`.
public func withScratchDirectory(_ body: (String) throws -> Void) throws {
    let path = NSTemporaryDirectory() + "althing-\(UUID().uuidString)"
    try DurableFile.createDirectory(path)
    defer { try? FileManager.default.removeItem(atPath: path) }
    try body(path)
}
