import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import ListReader
import Terminal

/// The `--csv` flag of commands that pay a list of accounts.
struct PaymentListOptions: ParsableArguments {
    @Option(help: "Pay every row of this CSV file, which has addresses and amounts.")
    var csv: String?

    @OptionGroup var list: ListOptions
}

/// A list whose accounts and assets have been resolved on a chain.
struct PaymentList {
    let entries: [AccountList.Entry]
    let labels: [String]
    /// What the file calls each entry; empty without a column of names.
    let names: [String]
    let book: AssetBook
    let summary: [String]
    private let aliases: ListAliases
    private let builder: TransactionBuilder

    /// - Parameters:
    ///   - only: the one asset that the source can pay.
    ///   - hasBids: whether the rows have names, and an account may have several.
    init(
        file: String, _ options: ListOptions, only: AssetID? = nil, hasBids: Bool = false,
        _ builder: TransactionBuilder
    ) async throws {
        let list = try AccountList(file: file, options)
        let native = builder.chain.symbol
        if let title = list.bareAmountTitle, AssetBook.isSymbol(title),
            try await builder.assets(in: ["1" + title]).has(symbol: title)
        {
            // Anyone can create a token with the name of somebody's column.
            guard only != nil || title == native else {
                throw CommandError(
                    "list.invalid", "the title of the amounts is also the symbol of a token",
                    hint: "name the asset in the title: `Amount (\(title.uppercased()))` or "
                        + "`Amount (\(native.uppercased()))`", exit: .usage)
            }
            list.assume(unit: title)
        }
        let symbols = Set(list.rows.compactMap { try? list.symbol(of: $0, native: native) })
        let book = try await builder.assets(in: symbols.map { "1" + $0 })
            .adding([only ?? .native], builder.client)
        entries = try list.entries(
            of: list.rows, keepsRepeats: hasBids, account: builder.address(named:)
        ) { row in
            let symbol = try list.symbol(of: row, native: native)
            let entry =
                try symbol.map { $0 == native ? book[.native] : try book.entry($0, "the amount") }
                ?? book[only ?? .native]
            guard let entry, entry.id == only ?? entry.id else {
                let symbol = book.symbol(of: only ?? .native)
                throw ListProblem(
                    hasBids
                        ? "the budget is in \(symbol), but this bid is not"
                        : "only \(symbol) can be paid")
            }
            return (entry.id, Asset(symbol: symbol ?? entry.symbol, decimals: entry.decimals))
        }
        (self.book, self.builder, summary) = (book, builder, list.summary(usesNames: hasBids))
        aliases = ListAliases(list)
        let addresses = entries.map { builder.chain.text($0.account) }
        let known = await builder.options.client.names(in: addresses, builder.client, builder.chain)
        names = entries.map { list.table.label(of: $0.row) }
        labels = zip(entries, addresses).map { entry, address in
            let listed = String(list.table.label(of: entry.row).prefix(40))
            return "line \(entry.row.line): \(known.long(address))"
                + (listed.isEmpty ? "" : ", listed as " + printable(listed))
        }
    }

    func send(
        _ action: (Address, AssetBalance) -> Action,
        available: @escaping (AssetID) async throws -> Amount
    ) async throws {
        let rows = zip(entries, labels).map {
            BulkSender.Row(action: action($0.account, $0.funds), funds: $0.funds, label: $1)
        }
        try await BulkSender(
            builder: builder, book: book, rows: rows, summary: summary, available: available,
            aliases: aliases
        ).send()
    }
}

extension TransactionBuilder {
    /// What the only sender holds of an asset.
    func balance(of asset: AssetID) async throws -> Amount {
        let sender = try address(of: onlySender(orElse: "bulk.one_account"))
        return try await client.list(Routes.balances, sender, limit: 10_000)
            .first { $0.asset == asset }?.amount ?? .zero
    }
}

extension AssetBook {
    /// Shows every row, then the list's summary and totals, which thus cannot scroll away.
    func review(
        _ rows: [(label: String, funds: AssetBalance)], summary: [String], _ options: WriteOptions
    ) {
        let cells = rows.map { ["  " + $0, text($1.amount, of: $1.asset)] }
        options.note(TextTable(rows: cells).lines.map(Line.text))
        // With --quiet too, the user must learn what was left out.
        summary.dropFirst(options.client.quiet ? 1 : 0).forEach(Console.note)
        let totals = rows.map(\.funds).totals
        let count = rows.count == 1 ? "1 row" : "\(rows.count) rows"
        let sums = totals.map { text($0.amount, of: $0.asset) }.joined(separator: " and ")
        let extremes = totals.flatMap { total in
            let own = rows.filter { $1.asset == total.asset }.sorted {
                $0.funds.amount > $1.funds.amount
            }
            let largest = own.prefix(3).filter { $1.amount > own[own.count / 2].funds.amount }
            return own.map(\.funds.amount).extremes { text($0, of: total.asset) }
                + largest.map { "check first: \(text($1.amount, of: $1.asset)) on \($0)" }
        }
        options.note((["\(count), total \(sums)"] + extremes).map(Line.text))
    }
}

extension [AssetBalance] {
    var totals: [AssetBalance] { reduce(into: []) { $0.add($1) } }
}
