import API
import ArgumentParser
import Chain
import CommandSupport
import KeyTool
import Terminal

extension StakeCommand {
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "Show delegations, unbonding stake and claimable rewards.",
            discussion: """
                Examples:
                  althing stake list alice
                  althing stake list          # of the profile's account
                """)

        @Argument(help: "An address or key name, several with commas, or @accounts.")
        var account: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let book = try await ValidatorBook(client, chain, home: options.home)
            var rows: [Owned<HoldingJSON>] = []
            for (name, address) in try await accounts(client, chain) {
                let sums = try await client.get(Routes.accountStake, address)
                let items = try await client.list(Routes.accountStake, address, limit: 10_000)
                rows += items.map { Owned(field: "account", owner: address, answer: $0) }
                guard options.format == .table, !options.quiet, account != nil || !items.isEmpty
                else { continue }
                let parts = [
                    ("bonded", sums.bonded), ("unbonding", sums.unbonding),
                    ("rewards", sums.claimable), ("votes", sums.votingPower),
                ].filter { $0.1 > .zero || options.verbose || ["bonded", "votes"].contains($0.0) }
                let facts = parts.map { "\($0) \(options.output.rounded(chain.text($1)))" }
                let height = options.verbose ? " (as of height \(sums.snapshot))" : ""
                Console.note("\(name): " + facts.joined(separator: ", ") + height)
            }
            let names = try self.names(chain)
            options.output.show(
                list: rows, id: { printable($0.answer.validator) },
                header: ["account", "validator", "type", "value", "claimable", "until"]
            ) { row in
                let holding = row.answer.value
                return [
                    names[row.owner] ?? row.owner, book.name(holding.validator),
                    StakeRow.what(holding, book), options.output.rounded(chain.text(holding.value)),
                    StakeRow.claimable(holding, chain), StakeRow.until(holding),
                ]
            }
        }

        private func accounts(_ client: Client, _ chain: ChainInfo) async throws
            -> [(name: String, address: String)]
        {
            let selected = try await options.selectedAccounts(account, client, chain)
            guard !selected.isEmpty else {
                throw CommandError(
                    "from.missing", "no account is selected",
                    hint: "name an account, or several with commas", exit: .usage)
            }
            return try selected.map {
                (name: $0, address: chain.text(try chain.address($0, home: options.home)))
            }
        }

        private func names(_ chain: ChainInfo) throws -> [String: String] {
            let keystore = try Keystore.open(home: options.home)
            var names: [String: String] = [:]
            for name in try keystore.accountNames() {
                names[chain.text(try keystore.address(named: name))] = name
            }
            return names
        }
    }
}

/// A line of `stake list`.
private enum StakeRow {
    static func what(_ holding: HoldingJSON, _ book: ValidatorBook) -> String {
        if holding.void { return "lost" }
        let source = holding.origin?.wrappedValue?.validator
        let rest =
            (source.map { " from \(book.name($0))" } ?? "")
            + ", exit epoch \(holding.exitEpoch ?? .zero)"
        return switch holding.type {
        case "pool": holding.mode.map { printable($0) } ?? "-"
        case "bucket": "unbonding" + rest
        case "lot": "moved" + rest
        default: printable(holding.type)
        }
    }

    static func claimable(_ holding: HoldingJSON, _ chain: ChainInfo) -> String {
        guard holding.mode?.value == .paying, let claimable = holding.claimable else { return "" }
        return chain.text(claimable)
    }

    static func until(_ holding: HoldingJSON) -> String {
        guard let free = holding.free?.wrappedValue else { return "" }
        let isBucket = holding.type == "bucket"
        if free.isFree { return isBucket ? "unbonded: claim it" : "free" }
        return (isBucket ? "paid " : "slashable until ") + WhenText.print(free)
    }
}
