import Chain
import Codec
import Cryptography
import Foundation
import HomeDirectory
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
        (directory, self.hash) = (HomeEntry.unconfirmed.path(in: Home.path(home)), hash)
    }

    /// Keeps the transaction during `step`, and afterwards if an error leaves its outcome open.
    static func keeping<Value>(
        _ signed: SignedTransaction, _ builder: TransactionBuilder, _ step: () async throws -> Value
    ) async throws -> Value {
        let kept = Self(signed.id, home: builder.options.client.home)
        // If this fails, the user still has the hash.
        try? HomeEntry.unconfirmed.createDirectory(in: Home.path(builder.options.client.home))
        try? DurableFile.replace(
            kept.path, with: builder.chain.genesisHash.bytes + signed.encoded())
        var isOpen = false
        defer { if !isOpen { kept.remove() } }
        do {
            return try await step()
        } catch let error as CommandError
            where error.exit == .timedOut || error.isOutage || builder.client.isChecked
        {
            isOpen = true
            throw error
        }
    }

    /// Nil on another chain, whose node would report that it was never executed.
    package func signed(on client: Client) async throws -> SignedTransaction? {
        guard let bytes = try? GivenText.bytes(file: path, atMost: GivenText.smallBytesMax),
            let signed = try? SignedTransaction(decoding: Array(bytes.dropFirst(32))),
            signed.id == hash,
            try await bytes.starts(with: ChainInfo(client).genesisHash.bytes)
        else { return nil }
        return signed
    }

    package func remove() { unlink(path) }
}

extension CommandError {
    /// Whether a request got no response from the node itself, so that it may have had an effect.
    var isOutage: Bool {
        code.hasPrefix("http.5") || ["node.unreachable", "node.answer"].contains(code)
    }
}
