import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import Ledger
import ListReader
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
            let funder = try builder.address(of: builder.onlySender(orElse: "bulk.one_account"))
            var people = InvitedPeople(of: funder, builder)
            let lock = FileLock.editing(people.path)
            defer { lock.release() }
            try await people.load()
            try people.check(list.aliases)
            var file = try await linksFile(for: list, of: funder, builder)
            let saved = Set(file.entries.map(\.key))
            let rows = try await assignLinks(to: list, in: &file, people, of: funder, builder).map {
                let action = CommunityAction.createInvitation(
                    key: $1, amount: $0.amount, lifetime: lifetime)
                return BulkSender.Row(
                    action: .community(action), funds: AssetBalance(amount: $0.amount),
                    label: $0.label)
            }
            let sender = BulkSender(
                builder: builder, book: AssetBook(chain), rows: rows, summary: list.summary,
                available: builder.balance, links: (to, saved, people.keys))
            try await sender.send {
                try file.save()
                try people.record(file)
            }
            guard !options.dryRun else { return }
            let when = options.committee == nil ? "" : " once its motion is executed"
            options.note("the links are in \(to); send each one privately\(when)")
        }

        /// Gives a new link to each guest who has none, or whose invitation was refunded.
        ///
        /// - Returns: the guests and their keys, without those whom another file has invited.
        private func assignLinks(
            to list: GuestList, in file: inout LinksFile, _ people: InvitedPeople,
            of funder: String, _ builder: TransactionBuilder
        ) async throws -> [(Guest, PublicKey)] {
            let positions = try list.positions(in: file, refunded: people.refunded)
            let keys = positions.map { $0.map { file.entries[$0].key } }
            let others = try await people.otherLinks(of: list.guests, own: keys)
            var (assigned, origin) = ([(Guest, PublicKey)](), InvitationLink?.none)
            for (number, guest) in list.guests.enumerated() {
                if let other = others[number] {
                    let note =
                        "skipped \(guest.label): already invited in \(printable(other)); to "
                        + "replace a lost link, cancel its invitation first"
                    Console.note([.text(note)])
                    continue
                }
                let index = positions[number] ?? file.entries.count
                // A link without a name belongs to nobody who could need another.
                let isSpent =
                    keys[number].map(people.refunded.contains) == true && guest.person != ""
                if isSpent {
                    Console.note([.text("new link for \(guest.label): the old one was refunded")])
                }
                if isSpent || keys[number] == nil {
                    let link = try await newLink(like: origin, of: funder, builder)
                    origin = link
                    if isSpent {
                        file.replaceLink(of: index, with: link)
                    } else {
                        file.add(guest, link)
                    }
                }
                file.setAmount(builder.chain.text(guest.amount), of: index)
                assigned.append((guest, file.entries[index].key))
            }
            return assigned
        }

        private func linksFile(
            for list: GuestList, of funder: String, _ builder: TransactionBuilder
        )
            async throws -> LinksFile
        {
            guard FileManager.default.fileExists(atPath: to) else {
                return LinksFile(path: to, titles: list.guests.first?.cells.map(\.title) ?? [])
            }
            let earlier = try await builder.lineage().map(\.genesisHash)
            let chains = earlier + [builder.chain.genesisHash]
            return try LinksFile(reading: to, option: "--to") {
                $0.funder == funder && chains.contains($0.genesisHash)
            }
        }

        /// - Parameter earlier: a link from this run, whose page and checkpoint are reused.
        private func newLink(
            like earlier: InvitationLink?, of funder: String, _ builder: TransactionBuilder
        )
            async throws -> InvitationLink
        {
            if var link = earlier {
                link.secret = SecureRandom.bytes(count: 32)
                return link
            }
            let page = page ?? builder.client.base
            try InvitationLink.check(page: page)
            let checkpoint = try await builder.client.checkpoint()
            return InvitationLink(
                page: page, genesisHash: builder.chain.genesisHash, funder: funder,
                checkpoint: checkpoint, secret: SecureRandom.bytes(count: 32))
        }
    }
}
