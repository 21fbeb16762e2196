import Chain
import Codec
import Cryptography
import Foundation
import KeyTool
import Terminal

/// A transaction whose outcome a command could not learn, kept for `tx wait` and `tx status`.
///
/// From its hash alone, no node can tell a lost transaction from a pruned one.
package struct UnconfirmedTransaction {
    private let directory: String
    private let hash: Digest

    private var path: String { "\(directory)/\(hash.hex)" }

    package init(_ hash: Digest, home: String?) {
        (directory, self.hash) = (Home.path(home) + "/unconfirmed", hash)
    }

    /// Runs `step`, and keeps the transaction if an error leaves its outcome open.
    static func keeping<Value>(
        _ signed: SignedTransaction, home: String?, _ step: () async throws -> Value
    ) async throws -> Value {
        do {
            return try await step()
        } catch let error as CommandError where error.exit == .timedOut || error.isOutage {
            let kept = Self(signed.id, home: home)
            // If this fails, the user still has the hash.
            try? FileManager.default.createDirectory(
                atPath: kept.directory, withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700])
            try? PrivateFile.replace(kept.path, bytes: signed.encoded())
            throw error
        }
    }

    package var signed: SignedTransaction? {
        let bytes = try? GivenText.bytes(file: path, atMost: GivenText.smallBytesMax)
        return bytes.flatMap { try? SignedTransaction(decoding: $0) }.flatMap {
            $0.id == hash ? $0 : nil
        }
    }

    package func remove() { unlink(path) }
}

extension CommandError {
    /// Whether a request got no response from the node itself, so that it may have had an effect.
    var isOutage: Bool {
        code.hasPrefix("http.5") || ["node.unreachable", "node.answer"].contains(code)
    }
}
