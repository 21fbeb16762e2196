import API
import Chain
import Cryptography
import KeyTool
import Terminal

/// Finds the committee that a user wants to inspect or act in. Never use it for a recipient:
/// anyone can list the user in a committee of any name.
package struct CommitteeLookup {
    package static let listMax = 1_000

    private let client: Client
    private let chain: ChainInfo
    private let home: String?

    package init(_ client: Client, _ chain: ChainInfo, home: String?) throws {
        guard chain.revision.hasCommittees else {
            throw CommandError(
                "committee.unsupported", "committees need protocol version 4",
                hint: "use a multisig until the chain has upgraded", exit: .refused)
        }
        (self.client, self.chain, self.home) = (client, chain, home)
    }

    /// Tries an address or contact, then an elected committee, then the user's memberships.
    /// Active memberships take precedence, because a third party cannot create one.
    ///
    /// - Parameters:
    ///   - member: whose memberships count; by default, those of all local accounts.
    ///   - requiresActive: whether to refuse a membership in which the user has never acted.
    package func find(_ text: String, of member: Address? = nil, requiresActive: Bool = false)
        async throws -> Answered<CommitteeJSON>
    {
        let name = text.trimmingInvisible
        guard Committee.isValid(name: name) else {
            return try await committee(at: chain.address(name, home: home))
        }
        let local = try? Keystore.open(home: home).account(name, prefix: chain.prefix).address
        for case let address? in [local, Committee.address(electedAs: name)] {
            do {
                return try await committee(at: address)
            } catch let error as CommandError where error.code == ProblemKind.committeeNotFound.code
            {
                continue
            }
        }
        // A query for each local account would tell the node that they have one owner.
        let filter: [(String, String)] = member.map { [("member", chain.text($0))] } ?? []
        let all = try await client.list(Routes.committees, query: filter, limit: Self.listMax)
        let named = all.filter { $0.name == name }
        let accounts = if let member { [member] } else { try await localAccounts(in: named) }
        let own: [String] = accounts.map { chain.text($0) }
        let listed = named.filter { $0.members.contains { own.contains($0.account.text) } }
        let active = listed.filter { committee in
            committee.members.contains { $0.active && own.contains($0.account.text) }
        }
        let matches = active.isEmpty ? listed : active
        guard let match = matches.first else {
            throw CommandError(
                "committee.unknown", "`\(name)` is not an elected committee or one of yours",
                hint: "use its address from `\(NextCommand.text(["committee", "list"]))`",
                exit: .notFound)
        }
        // A full list may omit another match.
        guard matches.count == 1, all.count < Self.listMax else { throw ambiguity(name, matches) }
        if requiresActive, active.isEmpty {
            throw CommandError(
                "committee.unknown",
                "you have never acted in `\(name)`, and anyone can list you under that name",
                hint: "confirm its address with the other members, then save it with "
                    + "`contacts add \(name) ADDRESS`", exit: .notFound)
        }
        return match
    }

    private func committee(at address: Address) async throws -> Answered<CommitteeJSON> {
        let found = try await client.get(Routes.committee, chain.text(address))
        guard found.address.text == chain.text(address) else {
            throw CommandError(
                "node.answer", "the node returned another committee", exit: .notReached)
        }
        return found
    }

    /// Multisigs and recovered accounts are contacts for which a local key signs.
    private func localAccounts(in committees: [Answered<CommitteeJSON>]) async throws -> [Address] {
        let keystore = try Keystore.open(home: home)
        let keys = try keystore.readableEntries()
        var accounts = keys.compactMap(\.address)
        let members = Set(committees.flatMap { $0.value.members.map(\.account.text) })
        for address in try keystore.contacts.all().map(\.address)
        where members.contains(chain.text(address)) {
            let account = try await client.get(Routes.account, chain.text(address)).value
            if account.isSigned(by: keys.map(\.accountKey), at: address) {
                accounts.append(address)
            }
        }
        return accounts
    }

    private func ambiguity(_ name: String, _ matches: [Answered<CommitteeJSON>]) -> CommandError {
        let names = NameBook(chain, home: home)
        let lines = matches.prefix(8).map {
            "\n  \(printable($0.address)), created by \(names.short($0.creator?.text ?? "-"))"
        }
        return CommandError(
            "committee.ambiguous",
            "`\(name)` does not identify one of your committees:" + lines.joined(),
            hint: "use the address, or save it with `contacts add \(name) ADDRESS`", exit: .usage)
    }
}
