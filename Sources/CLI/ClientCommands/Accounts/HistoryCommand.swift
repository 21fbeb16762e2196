import ArgumentParser
import Chain
import CommandSupport
import Cryptography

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

        @Flag(help: "For the treasury: include the budgets, grants and streams that it funded.")
        var consolidated = false

        @OptionGroup var statement: StatementOptions

        func run() async throws {
            try await statement.show(isConsolidated: consolidated) { client, chain in
                let address = try await statement.options.account(toInspect: account, client, chain)
                guard !consolidated || address == ModuleID.treasury.address else {
                    throw ValidationError("only `treasury` has a consolidated statement")
                }
                return address
            }
        }
    }
}
