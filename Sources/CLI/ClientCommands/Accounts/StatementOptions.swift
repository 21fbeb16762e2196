import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Ledger
import Terminal

/// Selects a statement, and shows or exports it.
struct StatementOptions: ParsableArguments {
    @OptionGroup var period: PeriodOptions

    @Option(help: "Only this asset, by symbol or ID (default: all that the account has held).")
    var asset: String?

    @OptionGroup var export: CSVOptions
    @OptionGroup var options: ClientOptions

    func show(isConsolidated: Bool = false, of account: (Client, ChainInfo) async throws -> Address)
        async throws
    {
        let query = try period.query()
        let (client, chain) = try await options.connect()
        let address = chain.text(try await account(client, chain))
        let source = isConsolidated ? nil : address
        let first = try await client.statement(
            of: source, asset: asset?.lowercased() ?? "0", query)
        var statements = [first]
        for other in first.assets where asset == nil && other != first.asset {
            statements.append(
                try await client.statement(of: source, asset: other.description, query))
        }
        let (entries, file) = (statements.flatMap(\.items), export.csv)
        let parties = entries.compactMap(\.counterparty?.text)
        // A file must have every name, so a failed request fails the export.
        let needed = entries.compactMap(\.account?.text) + (file == nil ? [] : parties)
        let names = try await options.names(in: parties + [address], client, chain)
            .loading(in: Set(needed).sorted(), client, chain)
        let text = StatementText(
            book: try await AssetBook(chain).adding(statements.map(\.asset), client), names: names,
            account: address, isConsolidated: isConsolidated, export: export)
        if file != nil { try export.write(text.rows(statements), canReplace: text.canReplace) }
        let json = JSON.object(["account": .string(address), "statements": JSON(sent: statements)])
        if file != "-" {
            options.output.show(json, id: address) {
                let heading =
                    Line.field(
                        "account", names.long(address) + (isConsolidated ? ", consolidated" : ""))
                let sections = statements.flatMap {
                    [Line.gap] + text.lines($0, hasEntries: file == nil)
                }
                return [heading] + sections + (file.map { [.gap, .field("saved", $0)] } ?? [])
            }
        }
        period.warn(closing: first.closing, missing: first.missing)
        if asset == nil, first.assets.count >= AccountStatement.assetsMax {
            Console.note("warning: the account may hold more assets; select them with --asset")
        }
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
        else { throw CommandError.unbalanced }
        return statement
    }
}

extension CommandError {
    static var unbalanced: CommandError {
        CommandError(
            "statement.unbalanced", "the node's movements do not add up to its closing balance",
            hint: "do not use this node's books; select another with --node", exit: .refused)
    }
}
