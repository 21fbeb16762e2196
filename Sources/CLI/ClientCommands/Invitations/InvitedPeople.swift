import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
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
        let ended = try await InviteCommand.List.ended(of: funder, builder.client)
        refunded = Set(ended.filter { $0.member == nil }.map(\.key))
        guard builder.client.isChecked, !refunded.isEmpty else { return }
        // The state proves that an invitation has ended, but not how.
        for key in refunded {
            do {
                _ = try await builder.client.get(Routes.invitation, funder, key.hex)
                refunded.remove(key)
            } catch let error as CommandError where error.exit == .notFound {}
        }
        builder.warn([
            "only the node says which earlier invitations were refunded. Before you invite "
                + "anyone again, check that they have not joined"
        ])
    }

    /// For each guest, the file of another link of theirs that is funded or may still be.
    ///
    /// - Parameter own: each guest's key in the current links file.
    func otherLinks(of guests: [Guest], own: [PublicKey?]) async throws -> [String?] {
        let byPerson = Dictionary(grouping: invitations, by: \.person)
        let others = zip(guests, own).map { guest, key in
            byPerson[Self.hash(guest.person), default: []]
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

    func warn(about aliases: ListAliases?) {
        let people = Set(invitations.filter { !refunded.contains($0.key) }.map(\.person))
        aliases?.warn { people.contains(Self.hash($0)) }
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
