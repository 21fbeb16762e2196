import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// A transaction whose outcome a command could not learn, because its signature may still execute.
///
/// `tx wait`, `tx status` and `tx cancel` find it by its hash, and repeating it causes a warning.
package struct UnconfirmedTransaction {
    /// An entry is deleted once this many later sequences of its lane are proven used.
    private static let sequencesKept: UInt64 = 64

    private let directory: String
    private let hash: Digest

    private var path: String { "\(directory)/\(hash.hex)" }

    package init(_ hash: Digest, home: String?) {
        (directory, self.hash) = (HomeEntry.unconfirmed.path(in: Home.path(home)), hash)
    }

    /// Keeps the transaction during `step`, and afterwards if an error leaves its outcome open.
    ///
    /// - Parameter isLast: false if a later step learns the outcome.
    static func keeping<Value>(
        _ signed: SignedTransaction, _ builder: TransactionBuilder, isLast: Bool = true,
        _ step: () async throws -> Value
    ) async throws -> Value {
        let kept = Self(signed.id, home: builder.options.client.home)
        // If this fails, the user still has the hash.
        try? HomeEntry.unconfirmed.createDirectory(in: Home.path(builder.options.client.home))
        try? DurableFile.replace(
            kept.path, with: builder.chain.genesisHash.bytes + signed.encoded())
        var isOpen = false
        defer { if !isOpen { kept.remove() } }
        do {
            let value = try await step()
            isOpen = !isLast
            return value
        } catch let error as CommandError
            where error.exit == .timedOut || error.isOutage || builder.client.isChecked
        {
            isOpen = true
            throw error
        }
    }

    /// Nil on another chain, whose node would report that it was never executed.
    package func signed(on client: Client) async throws -> SignedTransaction? {
        guard let stored, try await stored.genesisHash == ChainInfo(client).genesisHash.bytes
        else { return nil }
        return stored.signed
    }

    private var stored: (genesisHash: [UInt8], signed: SignedTransaction)? {
        guard let bytes = try? GivenText.bytes(file: path, atMost: GivenText.smallBytesMax),
            let signed = try? SignedTransaction(decoding: Array(bytes.dropFirst(32))),
            signed.id == hash
        else { return nil }
        return (Array(bytes.prefix(32)), signed)
    }

    /// The kept transactions of one sender on the builder's chain.
    package static func all(of sender: Address, _ builder: TransactionBuilder)
        -> [SignedTransaction]
    {
        let home = builder.options.client.home
        let names = try? FileManager.default.contentsOfDirectory(
            atPath: HomeEntry.unconfirmed.path(in: Home.path(home)))
        return (names ?? []).sorted().compactMap { Digest(hex: $0) }
            .compactMap { Self($0, home: home).stored }
            .filter { $0.genesisHash == builder.chain.genesisHash.bytes }
            .map(\.signed).filter { $0.transaction.sender == sender }
    }

    /// The kept transactions that do the same as a plan, and may have an effect.
    static func repeated(by plan: TransactionPlan, _ builder: TransactionBuilder) async throws
        -> [(kept: Self, warning: String, hasSucceeded: Bool)]
    {
        let (client, chain, home) = (builder.client, builder.chain, builder.options.client.home)
        let new = plan.transaction
        var found: [(kept: Self, warning: String, hasSucceeded: Bool)] = []
        for signed in all(of: new.sender, builder) {
            let (hash, old) = (signed.id, signed.transaction)
            let kept = Self(hash, home: home)
            guard (old.actions, old.memo) == (new.actions, new.memo) else {
                let end = old.sequence.advanced(clampingBy: sequencesKept)
                if old.lane == new.lane, end < plan.provenSequence ?? 0 { kept.remove() }
                continue
            }
            let status = try? await client.status(of: signed).unmarked(.checkedLocally).value
            if let status, [.failed, .expired, .replaced].contains(status.status),
                status.mayRevive != true, try await client.isRuledOut(old, status, chain)
            {
                kept.remove()
            } else if let status, status.status == .succeeded,
                try await client.hasSucceeded(old, status, chain)
            {
                found.append(
                    (kept, "the identical transaction \(hash) has already succeeded", true))
            } else {
                let check = NextCommand.text(["tx", "status", hash.hex])
                let warning =
                    "the identical transaction \(hash) may execute too; check it: \(check)"
                found.append((kept, warning, false))
            }
        }
        return found
    }

    package func remove() { unlink(path) }
}

extension CommandError {
    /// Whether a request got no response from the node itself, so that it may have had an effect.
    var isOutage: Bool {
        code.hasPrefix("http.5") || ["node.unreachable", "node.answer"].contains(code)
    }
}
