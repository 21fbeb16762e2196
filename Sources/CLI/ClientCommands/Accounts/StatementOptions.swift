import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Ledger
import Terminal
import Texts

/// Selects a statement, and shows or exports it.
struct StatementOptions: ParsableArguments {
    @Option(help: "The first day, such as 2027-01-01, or a time (default: genesis).")
    var since: String?

    @Option(help: "The last day, inclusive, or a time, exclusive (default: now).")
    var until: String?

    @Option(help: "Only this asset, by symbol or ID (default: all that the account has held).")
    var asset: String?

    @OptionGroup var export: CSVOptions
    @OptionGroup var options: ClientOptions

    func show(isConsolidated: Bool = false, of account: (Client, ChainInfo) async throws -> Address)
        async throws
    {
        let period = try period()
        let (client, chain) = try await options.connect()
        let address = chain.text(try await account(client, chain))
        let source = isConsolidated ? nil : address
        let first = try await client.statement(
            of: source, asset: asset?.lowercased() ?? "0", period)
        var statements = [first]
        for other in first.assets where asset == nil && other != first.asset {
            statements.append(
                try await client.statement(of: source, asset: other.description, period))
        }
        let (entries, file) = (statements.flatMap(\.items), export.csv)
        let shown = file == nil ? entries.compactMap(\.counterparty?.text) : []
        let names = try await options.names(in: shown + [address], client, chain)
            .loading(in: Set(entries.compactMap(\.account?.text)).sorted(), client, chain)
        let text = StatementText(
            book: try await AssetBook(chain).adding(statements.map(\.asset), client), names: names,
            account: address, isConsolidated: isConsolidated, export: export)
        if file != nil { try export.write(text.rows(statements), canReplace: text.canReplace) }
        let json = JSON.object(["account": .string(address), "statements": JSON(sent: statements)])
        if file != "-" {
            options.output.show(json, id: address) {
                let heading =
                    "account  " + names.long(address) + (isConsolidated ? ", consolidated" : "")
                let sections = statements.flatMap { [""] + text.lines($0, hasEntries: file == nil) }
                return [heading] + sections + (file.map { ["", "saved    \($0)"] } ?? [])
            }
        }
        warn(about: first)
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

extension Client {
    /// All pages as one statement, checked to balance. Without an address, it is consolidated.
    fileprivate func statement(of address: String?, asset: String, _ period: [(String, String)])
        async throws -> StatementJSON
    {
        let query = period + [("asset", asset), ("limit", String(RequestLimits.pageItemsMax))]
        func fetch(_ query: [(String, String)]) async throws -> StatementJSON {
            guard let address else {
                return try await unverified(Routes.treasuryStatement, query: query).marked.value
            }
            return try await unverified(Routes.statement, address, query: query).marked.value
        }
        var statement = try await fetch(query)
        var cursors: Set<String> = []
        while let cursor = statement.next, cursors.insert(cursor).inserted {
            let page = try await fetch(query + [("cursor", cursor)])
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
