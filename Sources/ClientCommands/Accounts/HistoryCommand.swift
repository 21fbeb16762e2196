import API
import ArgumentParser
import Chain
import CommandSupport
import Foundation
import Ledger
import Terminal
import Texts

extension AccountCommand {
    struct History: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "history", abstract: "Show an account's statement, or export it as CSV.",
            discussion: """
                Lists the opening balance, every movement, staking rewards and the closing \
                balance. Dates are in UTC.

                Example:
                  althing account history treasury --since 2026-01-01 --csv books.csv
                """)

        @Argument(help: "An address, the name of a key or a contact, or `treasury`.")
        var account: String

        @Option(help: "The first day, such as 2027-01-01, or a time (default: genesis).")
        var since: String?

        @Option(help: "The last day, inclusive, or a time, exclusive (default: now).")
        var until: String?

        @Option(help: "Only this asset, by symbol or ID (default: all that the account has held).")
        var asset: String?

        @Option(help: "Write the statement to this file, for a spreadsheet; - for standard output.")
        var csv: String?

        @Option(help: "The CSV's decimal mark; comma also separates the cells with semicolons.")
        var decimalMark = DecimalMark.point

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let period = try period()
            let (client, chain) = try await options.connect()
            let address = chain.text(try chain.address(account, home: options.home))
            let first = try await client.statement(
                of: address, asset: asset?.lowercased() ?? "0", period)
            var statements = [first]
            for other in first.assets where asset == nil && other != first.asset {
                statements.append(
                    try await client.statement(of: address, asset: other.description, period))
            }
            let book = try await AssetBook(chain).adding(statements.map(\.asset), client)
            let text = StatementText(
                book: book, names: NameBook(chain, home: options.home), account: address,
                decimalMark: decimalMark)
            if let csv { try Self.export(statements, as: text, to: csv) }
            let json = JSON.object([
                "account": .string(address), "statements": JSON(sent: statements),
            ])
            if csv != "-" {
                options.output.show(json, id: address) {
                    ["account  \(address)"]
                        + statements.flatMap { [""] + text.lines($0, hasEntries: csv == nil) }
                        + (csv.map { ["", "saved    \($0)"] } ?? [])
                }
            }
            warn(about: first)
        }

        private static func export(
            _ statements: [StatementJSON], as text: StatementText, to file: String
        ) throws {
            let csv = text.csv(statements)
            guard file != "-" else { return Console.write(String(csv.unicodeScalars.dropLast())) }
            if let old = try? FileHandle(forReadingAtPath: file)?.read(upToCount: 16 << 20),
                !text.canReplace(Array(old))
            {
                throw CommandError(
                    "file.exists",
                    "\(file) exists and is not an unedited statement of this account",
                    hint: "choose another name", exit: .refused)
            }
            try csv.save(as: file)
        }

        private func warn(about first: StatementJSON) {
            if until != nil, let closing = first.closing, closing.time == nil {
                Console.note(
                    "warning: --until is outside the time that this node has recorded; the closing "
                        + "balance is that after block \(closing.height)")
            }
            for gap in first.missing {
                Console.note(
                    "warning: this node lacks blocks \(gap.fromHeight) to \(gap.toHeight), until "
                        + "\(printable(gap.until)); for those, use an archive node with --node")
            }
            if asset == nil, first.assets.count >= AccountStatement.assetsMax {
                Console.note("warning: the account may hold more assets; select them with --asset")
            }
        }

        private func period() throws -> [(String, String)] {
            let start = try since.map { try Self.time($0, "--since", dayOffset: 0) }
            let end = try until.map { try Self.time($0, "--until", dayOffset: Milliseconds.day) }
            if let start, let end, end <= start {
                throw CommandError("time.invalid", "--until is before --since", exit: .usage)
            }
            return [("sinceMs", start), ("untilMs", end)].compactMap { name, time in
                time.map { (name, $0.description) }
            }
        }

        private static func time(_ text: String, _ name: String, dayOffset: UInt64) throws
            -> Timestamp
        {
            guard
                let time = TimeText.parse(text)
                    ?? TimeText.parse(text + "T00:00:00Z")?.advanced(by: dayOffset)
            else {
                throw CommandError(
                    "time.invalid", "\(name) `\(printable(text))` is not a date",
                    hint: "use 2027-01-31 or 2027-01-31T12:00:00Z", exit: .usage)
            }
            return time
        }
    }
}

extension Client {
    /// All pages as one statement, checked to balance.
    fileprivate func statement(of address: String, asset: String, _ period: [(String, String)])
        async throws -> StatementJSON
    {
        let query = period + [("asset", asset), ("limit", String(RequestLimits.pageItemsMax))]
        var statement = try await get(Routes.statement, address, query: query).value
        var cursors: Set<String> = []
        while let cursor = statement.next, cursors.insert(cursor).inserted {
            let page = try await get(Routes.statement, address, query: query + [("cursor", cursor)])
            statement.items += page.items
            statement.next = page.next
        }
        let balance = statement.items.reduce(statement.opening?.balance.value ?? 0) {
            $0 + $1.amount.value
        }
        let stake = statement.items.reduce(statement.opening?.stake.value ?? 0) {
            $0 + $1.stakeChange.value
        }
        guard statement.next == nil, balance == statement.closing?.balance.value ?? 0,
            stake == statement.closing?.stake.value ?? 0
        else {
            throw CommandError(
                "statement.unbalanced", "the node's movements do not add up to its closing balance",
                hint: "do not use this node's books; select another with --node", exit: .refused)
        }
        return statement
    }
}
