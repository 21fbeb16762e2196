import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import Terminal

/// `althing invite`: links that give a new member an account with stake.
package struct InviteCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "invite", abstract: "Invite members who have no account or tokens yet.",
        subcommands: [Create.self, Accept.self, List.self, Cancel.self])

    package init() {}

    struct List: AsyncParsableCommand {
        struct Item: Encodable, JSONConvertible {
            let id: InvitationID
            let status: String
            let key: PublicKey
            let amount: Amount
            var expiresMs: Timestamp?
            var member: AddressJSON?
            var name: String?

            var json: JSON { JSON(sent: self) }
        }

        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List your invitations, and who accepted them.",
            discussion: "Example:\n  althing invite list --from alice")

        @Option(help: "Their funder; treasury for genesis invitations (default: from the profile).")
        var from: String?

        @Option(help: "The links file, to show whom each invitation was for.")
        var links: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            guard let from = try from ?? Profile.read(home: options.home).from else {
                throw ValidationError(
                    "pass the funder to --from; for genesis invitations, --from treasury")
            }
            let saved = try links.map(LinksFile.labels) ?? [:]
            if let links, saved.isEmpty { Console.note("warning: \(links) contains no links") }
            let (client, chain) = try await options.connect()
            let funder = chain.text(try chain.address(from, home: options.home))
            let open = try await client.list(Routes.invitations, funder, limit: .max).map {
                Item(
                    id: $0.id, status: "open", key: $0.key, amount: $0.amount,
                    expiresMs: $0.expiresMs)
            }
            var items = (open + (try await Self.ended(of: funder, client))).sorted { $0.id < $1.id }
            for index in items.indices { items[index].name = saved[items[index].key] }
            let isEmpty = links == nil ? items.isEmpty : items.allSatisfy { $0.name == nil }
            if isEmpty, funder != chain.text(ModuleID.treasury.address) {
                Console.note("note: to list genesis invitations, pass --from treasury")
            }
            let names = await options.names(in: items.compactMap(\.member), client, chain)
            options.output.show(
                list: items, id: { "\($0.id)" }, header: ["id", "for", "amount", "status"]
            ) { item in
                let detail =
                    item.member.map { " by \(names.short($0.text))" }
                    ?? item.expiresMs.map { " until \(WhenText.time($0))" } ?? ""
                return [
                    "\(item.id)", printable(item.name ?? "-"), chain.text(item.amount),
                    item.status + detail,
                ]
            }
        }

        /// Ended invitations leave no state, so they come from the funder's history.
        static func ended(of funder: String, _ client: Client) async throws -> [Item] {
            try await history(of: funder, client).flatMap(\.events).compactMap { event in
                if case .invitationAccepted(let id, let owner, let key, let by, let sum) = event,
                    owner.text == funder
                {
                    return Item(id: id, status: "accepted", key: key, amount: sum, member: by)
                }
                guard case .invitationReturned(let id, _, let key, let sum) = event else {
                    return nil
                }
                return Item(id: id, status: "refunded", key: key, amount: sum)
            }
        }

        static func history(of funder: String, _ client: Client) async throws -> [HistoryEntryJSON]
        {
            let first = try await client.unverified(Routes.history, funder, query: [("limit", "1")])
                .marked
                .completeFrom
            if first > Height(1) {
                Console.note("invitations that ended before block \(first) need an archive node")
            }
            return try await client.unverifiedList(
                Routes.history, funder, query: [("kind", "transfers")], limit: .max
            ).marked.map(\.value)
        }
    }

    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel", abstract: "Cancel invitations and take back their tokens.",
            discussion: """
                Nobody can cancel a genesis invitation; it goes to the treasury when it expires.

                Example:
                  althing invite cancel 1 --from alice
                """)

        @Argument(help: "Up to 64 numbers from `invite list`.")
        var ids: [UInt64]

        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard ids.count <= Limits.transactionActionsMax else {
                throw ValidationError("at most \(Limits.transactionActionsMax) invitations")
            }
        }

        func run() async throws {
            try await TransactionBuilder(options).send(
                ids.map { .community(.cancelInvitation(InvitationID($0))) },
                summary: "cancel invitation " + ids.map { "\($0)" }.joined(separator: ", "))
        }
    }
}
