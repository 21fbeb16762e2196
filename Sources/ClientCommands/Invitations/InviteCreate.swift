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
        private typealias Guest = (cells: [String], amount: Amount)

        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Fund invitations, and save their links to a CSV file.",
            discussion: """
                Anyone with a link can take its tokens. Names and e-mail addresses stay in the \
                file and never reach the chain. If the command is interrupted, repeat it.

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
            let (titles, guests) = try guests(builder.chain)
            let exists = FileManager.default.fileExists(atPath: to)
            let links = try await exists ? savedLinks(builder) : newLinks(guests.count, builder)
            let table = zip(guests, links).map {
                $0.cells + [builder.chain.text($0.amount), $1.text]
            }
            let text = ([titles + ["amount", "link"]] + table)
                .map { DelimitedText.line($0) + "\n" }.joined()
            guard
                try !exists
                    || links.count == guests.count
                        && GivenText.read(file: to, atMost: GivenText.largeBytesMax) == text
            else {
                throw CommandError(
                    "file.exists", "\(to) already exists with other contents; nothing was changed",
                    hint: "choose another file with --to", exit: .refused)
            }
            let rows = zip(guests, links).enumerated().map { index, pair in
                let (guest, link) = pair
                let action = CommunityAction.createInvitation(
                    key: link.key, amount: guest.amount, lifetime: lifetime)
                return BulkSender.Row(
                    action: .community(action), funds: AssetBalance(amount: guest.amount),
                    label: printable(guest.cells.first ?? "link \(index + 1)"))
            }
            let sender = BulkSender(
                builder: builder, book: AssetBook(builder.chain), rows: rows,
                available: builder.balance,
                links: (to, exists))
            try await sender.send { if !exists { try save(text) } }
            guard !options.dryRun else { return }
            options.note(["the links are in \(to); send each one privately"])
        }

        private func guests(_ chain: ChainInfo) throws -> (titles: [String], guests: [Guest]) {
            let standard = try amount.map { try chain.amount($0, "the amount") }
            guard let csv else {
                return ([], Array(repeating: ([], standard ?? .zero), count: count ?? 1))
            }
            guard !listOptions.sumDuplicates else {
                throw ValidationError("invitations cannot use --sum-duplicates; merge the rows")
            }
            let list = try AccountList(file: csv, listOptions)
            let rows = list.rows.filter { list.cell(.address, of: $0).isEmpty }
            guard !rows.isEmpty else {
                throw CommandError(
                    "list.invalid", "every row of \(csv) has an address, so nobody needs a link",
                    hint: "pay them with `althing send --csv FILE`. If the column holds postal "
                        + "addresses, pass it to --ignore-column", exit: .usage)
            }
            let (columns, asset) = (
                list.otherColumns, Asset(symbol: chain.symbol, decimals: chain.decimals)
            )
            var lines: [String: Int] = [:]
            let guests: [Guest] = try list.map(rows, row: \.self) { row in
                let cells = columns.map { row[$0.index] }
                let person = cells.joined(separator: "\n").lowercased()
                if person.contains("@"), let first = lines.updateValue(row.line, forKey: person) {
                    throw ListProblem("this person is already on line \(first)")
                }
                if let standard, list.cell(.amount, of: row).isEmpty { return (cells, standard) }
                guard list.has(.amount) else {
                    throw ListProblem(
                        "no amount; pass one, as in `invite create 50\(chain.symbol)`")
                }
                let amount = try list.amount(.amount, of: row, in: asset)
                let minimum = chain.parameters.minInvitation
                guard amount >= minimum else {
                    throw ListProblem("an invitation needs at least \(chain.text(minimum))")
                }
                return (cells, amount)
            }
            options.note([
                "inviting the \(rows.count) of \(list.rows.count) rows without an address"
            ])
            return (columns.map(\.title), guests)
        }

        private func newLinks(_ count: Int, _ builder: TransactionBuilder) async throws
            -> [InvitationLink]
        {
            let page = page ?? builder.client.base
            guard let url = URL(string: page), ["http", "https"].contains(url.scheme),
                url.host != nil, url.user == nil, !page.contains(where: { "#<>\" ".contains($0) })
            else { throw ValidationError("--page must be a URL such as https://node.example.org") }
            if url.scheme != "https" {
                Console.note(
                    "warning: links to \(page) will not work on other devices; pass an https --page"
                )
            }
            let funder = try builder.address(of: builder.onlySender(orElse: "bulk.one_account"))
            let checkpoint = try await builder.client.trusting.get(Routes.status).checkpoint
            return (0..<count).map { _ in
                InvitationLink(
                    page: page, genesisHash: builder.chain.genesisHash, funder: funder,
                    checkpoint: checkpoint, secret: SecureRandom.bytes(count: 32))
            }
        }

        /// The links of an interrupted run.
        private func savedLinks(_ builder: TransactionBuilder) throws -> [InvitationLink] {
            let funder = try builder.address(of: builder.onlySender(orElse: "bulk.one_account"))
            return try InviteCommand.links(in: to).map(\.link)
                .filter { $0.funder == funder && $0.genesisHash == builder.chain.genesisHash }
        }

        private func save(_ text: String) throws {
            do {
                // The byte order mark makes Excel read names as UTF-8.
                try PrivateFile.create(to, bytes: Array(("\u{FEFF}" + text).utf8))
            } catch {
                throw CommandError("file.write", "cannot write \(to): \(error)", exit: .storage)
            }
        }
    }
}
