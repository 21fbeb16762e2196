import Foundation
import Harness

/// A program of the system that a scenario needs.
enum Tool: String, CaseIterable {
    case ip, mount, umount, nsenter, unshare

    /// Where it is; nil if it is nowhere.
    var path: String? {
        ["/usr/sbin", "/sbin", "/usr/bin", "/bin"].map { "\($0)/\(rawValue)" }
            .first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    func run(_ arguments: String...) async throws {
        guard let path else { throw Skip("this system has no \(rawValue)") }
        try await Command.output(path, arguments)
    }
}
