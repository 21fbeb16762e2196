import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// The transactions that a home has sent and not yet settled, in one file each.
///
/// A file is named after its transaction's hash, and holds the genesis hash and the signed bytes.
package struct TransactionJournal {
    package struct Entry {
        package let signed: SignedTransaction
        fileprivate let genesisHash: [UInt8]
        let state: State

        package var transaction: Transaction { signed.transaction }
    }

    /// The suffix of an entry's file name.
    enum State: String, CaseIterable {
        case sent = ""
        /// Its command succeeded without waiting, or it was replaced, so no retry can pay twice.
        case accepted = ".accepted"
        /// The node said no, but has the signature. Its sender may now correct it, so another
        /// transaction can only replace it.
        case refused = ".refused"
    }

    private let home: String
    private var directory: String { HomeEntry.unconfirmed.path(in: home) }

    package init(home: String?) {
        self.home = Home.path(home)
    }

    /// Syncs a transaction to disk. Call this before it leaves the process.
    package func record(_ signed: SignedTransaction, on chain: ChainInfo) throws {
        do {
            try HomeEntry.unconfirmed.createDirectory(in: home)
            // A retry does not undo a refusal; only the node's acceptance does.
            let isRefused = FileManager.default.fileExists(atPath: path(signed.id, .refused))
            try DurableFile.replace(
                path(signed.id, isRefused ? .refused : .sent),
                with: chain.genesisHash.bytes + signed.encoded())
        } catch {
            throw CommandError(
                "file.write", "cannot record the transaction in \(directory): \(error)",
                hint: "it was not sent. Free some disk space, or make the directory writable",
                exit: .storage)
        }
        unlink(path(signed.id, .accepted))
    }

    /// If this fails, the entry stays in its stricter state.
    package func accept(_ hash: Digest) {
        for state in [State.sent, .refused] { move(hash, from: state, to: .accepted) }
    }

    /// Undoes `accept` before a wait, whose timeout would again invite a retry.
    package func reopen(_ hash: Digest) { move(hash, from: .accepted, to: .sent) }

    /// Does nothing after a timeout or an outage, which claim no refusal.
    package func markRefused(_ hash: Digest, by error: CommandError) {
        // `tx.unconfirmed` is a node's unproven claim that the transaction has ended.
        guard error.exit != .timedOut && !error.isOutage || error.code == "tx.unconfirmed" else {
            return
        }
        move(hash, from: .sent, to: .refused)
    }

    /// Settles what a finalized transaction has replaced, because a node may prune the proof. The
    /// entries stay for `tx status`.
    func settleReplaced(by final: Transaction, at height: Height, on chain: ChainInfo) {
        let inclusion = ProvenOutcome.Inclusion(final, isOK: true, at: height)
        for entry in (try? entries(of: final.sender, on: chain)) ?? []
        where entry.state != .accepted && inclusion.rulesOut(entry.transaction) {
            move(entry.signed.id, from: entry.state, to: .accepted)
        }
    }

    package func remove(_ hash: Digest) {
        for state in State.allCases { unlink(path(hash, state)) }
    }

    /// Other signatures give a transaction another hash, but only one copy can execute.
    package func removeCopies(of settled: Transaction, on chain: ChainInfo) {
        for entry in (try? entries(of: settled.sender, on: chain)) ?? []
        where entry.transaction == settled {
            remove(entry.signed.id)
        }
    }

    /// Nil on another chain, whose node would report that it was never executed.
    package func signed(_ hash: Digest, on client: Client) async throws -> SignedTransaction? {
        guard let entry = try? entry(hash),
            try await entry.genesisHash == ChainInfo(client).genesisHash.bytes
        else { return nil }
        return entry.signed
    }

    /// - Throws: if an entry is unreadable, because it could be any payment.
    package func entries(of sender: Address, on chain: ChainInfo) throws -> [Entry] {
        guard FileManager.default.fileExists(atPath: directory) else { return [] }
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: directory) else {
            throw CommandError(
                "tx.journal", "cannot read the directory \(directory)",
                hint: "check its owner and permissions; nothing was sent", exit: .storage)
        }
        return try Set(names.map { String($0.prefix { $0 != "." }) }).sorted()
            .compactMap { try Digest(hex: $0).flatMap(entry) }
            .filter { $0.genesisHash == chain.genesisHash.bytes && $0.transaction.sender == sender }
    }

    /// Held from choosing a sender's sequence until the node has the transaction.
    func lock(_ sender: Address, on chain: ChainInfo) -> FileLock {
        try? HomeEntry.lanes.createDirectory(in: home)
        return FileLock.editing("\(HomeEntry.lanes.path(in: home))/\(chain.text(sender))-0")
    }

    private func entry(_ hash: Digest) throws -> Entry? {
        // Another command may rename the file in either direction meanwhile.
        for state in State.allCases + [.sent] {
            let file = path(hash, state)
            var bytes: [UInt8]?
            do {
                bytes = [UInt8](try Data(contentsOf: URL(fileURLWithPath: file)))
            } catch CocoaError.fileReadNoSuchFile {
                continue
            } catch {}
            guard let bytes,
                let signed = try? SignedTransaction(decoding: Array(bytes.dropFirst(32))),
                signed.id == hash
            else {
                throw CommandError(
                    "tx.journal", "\(file) is unreadable or corrupt",
                    hint: "nothing was sent. Check that transaction, then delete the file: "
                        + NextCommand.text(["tx", "status", hash.hex]), exit: .storage)
            }
            return Entry(signed: signed, genesisHash: Array(bytes.prefix(32)), state: state)
        }
        return nil
    }

    /// Does nothing if the entry is in another state.
    private func move(_ hash: Digest, from old: State, to new: State) {
        try? DurableFile.move(path(hash, old), to: path(hash, new))
    }

    func path(_ hash: Digest, _ state: State = .sent) -> String {
        "\(directory)/\(hash.hex)\(state.rawValue)"
    }
}
