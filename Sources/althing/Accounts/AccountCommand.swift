import API
import ArgumentParser
import Chain
import Cryptography
import KeyTool
import Terminal
import Texts

/// `althing account`: what the chain knows of accounts.
struct AccountCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "account",
        abstract: "Show accounts and their balances; change their keys.",
        subcommands: [Show.self, List.self, SetAuthority.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show one account.", discussion: "Example:\n  althing account show alice")

        @Argument(help: "An address, or the name of a key.")
        var account: String

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let address = chain.text(try chain.address(account, home: options.home))
            let account = try await client.get(Routes.account, address)
            options.output.show(account, id: address) {
                [
                    "address   \(address)",
                    "sequence  \(account.sequence.value)",
                    "bonded    \(chain.text(account.bonded))",
                ] + chain.texts(account.balances).map { "balance   \($0)" }
                    + signers(account.value, chain)
            }
        }

        /// Nothing for an account that has its first key.
        private func signers(_ account: AccountJSON, _ chain: ChainInfo) -> [String] {
            switch account.authority {
            case .key(let key):
                chain.text(Address(key)) == account.address.text ? [] : ["key       \(key)"]
            case .threshold(let keys, let threshold):
                ["threshold \(threshold)"] + keys.map { "key       \($0.publicKey) (\($0.weight))" }
            case .module, .unsigned, .unknown: []
            }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the accounts of the keys in the keystore.",
            discussion: "Example:\n  althing account list")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let keystore = try Keystore.open(home: options.home)
            var list: [Owned<AccountJSON>] = []
            for name in try keystore.names() {
                let address = chain.text(try keystore.address(named: name))
                let account = try await client.get(Routes.account, address)
                list.append(Owned(field: "name", owner: name, answer: account))
            }
            options.output.show(
                list: list, id: { printable($0.answer.address) },
                header: ["name", "address", "balance"]
            ) { account in
                [
                    account.owner, printable(account.answer.address),
                    chain.texts(account.answer.balances).joined(separator: ", "),
                ]
            }
        }
    }
}

extension ChainInfo {
    /// What an account has, each with its unit; 0 of the native asset if it has nothing.
    func texts(_ balances: [BalanceJSON]) -> [String] {
        guard !balances.isEmpty else { return [text(.zero)] }
        return balances.map {
            AmountText.print($0.amount, unit: $0.symbol, decimals: $0.decimals)
        }
    }
}
