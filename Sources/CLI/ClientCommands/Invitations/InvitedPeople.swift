import API
import AlthingClient
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import ListReader
import Terminal

/// Whom an account has invited from this home, whichever links file holds the link.
///
/// The payment journal has only keys, and a links file can be replaced by an older copy.
struct InvitedPeople {
    private struct Invitation: Codable {
        let key: PublicKey
        /// A hash, so that the home directory holds no names or e-mail addresses.
        let person: Digest
        let file: String
    }

    /// The keys of cancelled and expired invitations, as far as the node's history shows them.
    private(set) var refunded: Set<PublicKey> = []
    private var invitations: [Invitation] = []
    private var journal: BulkJournal
    private let funder: String
    private let builder: TransactionBuilder

    var path: String { journal.path + ".people" }

    var keys: Set<PublicKey> { refunded.union(invitations.map(\.key)) }

    init(of funder: String, _ builder: TransactionBuilder) {
        (self.funder, self.builder) = (funder, builder)
        journal = BulkJournal(
            memo: "", of: funder, builder.chain, home: builder.options.client.home)
    }

    mutating func load() async throws {
        try journal.load()
        let earlier = try await journal.inherit(through: builder).map { $0 + ".people" }
        for path in earlier + [path] where FileManager.default.fileExists(atPath: path) {
            let bytes = try GivenText.bytes(file: path, atMost: GivenText.largeBytesMax)
            guard let stored = try? JSONDecoder().decode([Invitation].self, from: Data(bytes))
            else {
                throw CommandError(
                    "bulk.journal", "\(path) is corrupt",
                    hint: "delete it, and then use only your latest links file", exit: .storage)
            }
            // Each file includes those of the chains before it.
            invitations = stored
        }
        let hasInvited = journal.batches.flatMap(\.actions).contains {
            if case .community(.createInvitation) = $0 { true } else { false }
        }
        guard hasInvited else { return }
        refunded = try await Self.refunds(to: funder, builder)
    }

    /// The state shows that an invitation has ended, but not how. A cancellation has a receipt, but
    /// an expiry belongs to no transaction.
    private static func refunds(to funder: String, _ builder: TransactionBuilder) async throws
        -> Set<PublicKey>
    {
        let client = builder.client
        var (claimed, proven) = (Set<PublicKey>(), Set<PublicKey>())
        for entry in try await InviteCommand.List.history(of: funder, client) {
            var keys: [PublicKey] = []
            for case .invitationReturned(_, _, let key, _) in entry.events { keys.append(key) }
            claimed.formUnion(keys)
            guard !keys.isEmpty, let hash = entry.tx,
                let events = try await client.verifiedReceipt(of: hash)?.receipt.events
            else { continue }
            for case .community(.invitationReturned(_, let owner, let key, _)) in events
            where builder.chain.text(owner) == funder {
                proven.insert(key)
            }
        }
        guard client.isChecked else { return claimed }
        if !claimed.isSubset(of: proven) {
            builder.warn([
                "the node cannot prove that some invitations were refunded, so they get no new "
                    + "link. To replace them, use --no-verify with a node that you trust"
            ])
        }
        return proven
    }

    /// For each guest, the file of another link of theirs that is funded or may still be.
    ///
    /// - Parameter own: each guest's key in the current links file.
    func otherLinks(of guests: [Guest], own: [PublicKey?]) async throws -> [String?] {
        let byPerson = Dictionary(grouping: invitations, by: \.person)
        let others = zip(guests, own).map { guest, key in
            ([guest.person] + guest.misreadPeople).flatMap { byPerson[Self.hash($0), default: []] }
                .filter { $0.key != key && !refunded.contains($0.key) }
        }
        let wanted = Set(others.joined().map { Action.invitation($0.key) })
        var live: Set<Action> = []
        for batch in journal.batches where !wanted.isDisjoint(with: batch.actions.map(\.payee)) {
            if batch.stage == .signed, try await builder.stage(of: batch) == nil { continue }
            if await builder.wasDiscarded(batch) { continue }
            live.formUnion(batch.actions.map(\.payee))
        }
        return others.map { $0.last { live.contains(.invitation($0.key)) }?.file }
    }

    func check(_ aliases: ListAliases?) throws {
        let people = Set(invitations.filter { !refunded.contains($0.key) }.map(\.person))
        try aliases?.check { people.contains(Self.hash($0)) }
    }

    func record(_ file: LinksFile) throws {
        let known = Set(invitations.map(\.key))
        let added = file.entries.filter { !$0.person.isEmpty && !known.contains($0.key) }.map {
            Invitation(key: $0.key, person: Self.hash($0.person), file: file.path)
        }
        guard !added.isEmpty else { return }
        do {
            try DurableFile.replace(path, with: Array(JSONEncoder().encode(invitations + added)))
        } catch {
            throw CommandError("file.write", "cannot write \(path): \(error)", exit: .storage)
        }
    }

    private static func hash(_ person: String) -> Digest {
        Digest(.message, Array(person.precomposedStringWithCanonicalMapping.utf8))
    }
}
