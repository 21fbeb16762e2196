import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import KeyTool
import Ledger
import Terminal

extension InviteCommand {
    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Fund invitations, and save their links to a CSV file.",
            discussion: """
                Anyone with a link can take its tokens. Names and e-mail addresses stay in the \
                file and never reach the chain. Repeat the command with the same --to file after \
                an interruption, or to add people: nobody is funded twice.

                Example:
                  althing invite create 50alt --count 3 --page https://node.example.org \\
                    --to links.csv --from alice
                """)

        @Argument(help: "The amount of each invitation; with --csv, for rows without an amount.")
        var amount: String?

        @Option(help: "The number of invitations (default: 1).")
        var count: Int?

        @Option(help: "Invite every row of this member list that has no address.")
        var csv: String?

        @Option(help: "When unused invitations are refunded, at most 180d.")
        var expires = "30d"

        @Option(help: "The web app's public https URL (default: the node's URL).")
        var page: String?

        @Option(help: "The file for the links.")
        var to: String

        @OptionGroup var listOptions: ListOptions
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard csv == nil ? amount != nil : count == nil else {
                throw ValidationError("pass an amount with an optional --count, or --csv FILE")
            }
            guard (1...100_000).contains(count ?? 1) else {
                throw ValidationError("--count must be 1 to 100000")
            }
        }

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let lifetime = try PeriodText.parse(expires, "--expires")
            let chain = builder.chain
            let each = try amount.map { try chain.amount($0, "the amount") }
            let list =
                try csv.map { try GuestList(file: $0, listOptions, standard: each, builder) }
                ?? GuestList(count: count ?? 1, amount: each ?? .zero)
            let lock = EditLock(to)
            defer { lock?.release() }
            let funder = try builder.address(of: builder.onlySender(orElse: "bulk.one_account"))
            var file = try linksFile(for: list, of: funder, chain)
            let saved = file.entries.map(\.link.key)
            let positions = try list.positions(in: file)
            var fresh = try await newLinks(positions.count { $0 == nil }, of: funder, builder)
            var rows: [BulkSender.Row] = []
            for (guest, position) in zip(list.guests, positions) {
                if position == nil { file.add(guest, fresh.removeLast()) }
                let index = position ?? file.entries.count - 1
                file.setAmount(chain.text(guest.amount), of: index)
                let action = CommunityAction.createInvitation(
                    key: file.entries[index].link.key, amount: guest.amount, lifetime: lifetime)
                rows.append(
                    BulkSender.Row(
                        action: .community(action), funds: AssetBalance(amount: guest.amount),
                        label: guest.label))
            }
            let sender = BulkSender(
                builder: builder, book: AssetBook(chain), rows: rows, summary: list.summary,
                available: builder.balance, links: (to, Set(saved)))
            try await sender.send(prepare: file.save)
            guard !options.dryRun else { return }
            options.note(["the links are in \(to); send each one privately"])
        }

        private func linksFile(for list: GuestList, of funder: String, _ chain: ChainInfo) throws
            -> LinksFile
        {
            guard FileManager.default.fileExists(atPath: to) else {
                return LinksFile(path: to, titles: list.guests.first?.cells.map(\.title) ?? [])
            }
            let file = try LinksFile(reading: to)
            let links = file.entries.map(\.link)
            guard !links.isEmpty, Set(links.map(\.secret)).count == links.count else {
                throw LinksFile.unusable(to, "it has no links, or one link twice")
            }
            guard links.allSatisfy({ $0.funder == funder && $0.genesisHash == chain.genesisHash })
            else { throw LinksFile.unusable(to, "it has links of another account or chain") }
            return file
        }

        private func newLinks(_ count: Int, of funder: String, _ builder: TransactionBuilder)
            async throws -> [InvitationLink]
        {
            guard count > 0 else { return [] }
            let page = page ?? builder.client.base
            guard let url = URL(string: page), ["http", "https"].contains(url.scheme),
                url.host != nil, url.user == nil, !page.contains(where: { "#<>\" ".contains($0) })
            else { throw ValidationError("--page must be a URL such as https://node.example.org") }
            if url.scheme != "https" {
                Console.note(
                    "warning: links to \(page) will not work on other devices; pass an https --page"
                )
            }
            let checkpoint = try await builder.client.trusting.get(Routes.status).checkpoint
            return (0..<count).map { _ in
                InvitationLink(
                    page: page, genesisHash: builder.chain.genesisHash, funder: funder,
                    checkpoint: checkpoint, secret: SecureRandom.bytes(count: 32))
            }
        }
    }
}
