import ArgumentParser
import Chain
import CommandSupport
import ContractKit
import Cryptography
import Terminal

/// `althing contract`: programs on the chain (<doc:UseTokensAndSmartContracts>).
package struct ContractCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "contract", abstract: "Write, deploy and call smart contracts.",
        discussion: "Standard contracts:\n"
            + StandardContract.allCases.map { "  \($0.rawValue): \($0.summary)" }
            .joined(separator: "\n"),
        subcommands: [
            New.self, Build.self, Test.self, Deploy.self, Call.self, Query.self, List.self,
            Inspect.self, Table.self, Verify.self, Store.self, Migrate.self, SetKeeper.self,
        ])

    package init() {}

    struct Deploy: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "deploy", abstract: "Deploy a contract; -q prints its address.",
            discussion: """
                The same transaction uploads the code if the chain does not have it yet.

                Examples:
                  althing contract deploy vault --keeper me --from alice
                  althing contract deploy pool gold-1 native --from alice
                """)

        @OptionGroup var words: ContractRequest.Deploy
        @OptionGroup var deposit: DepositOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options, hasOtherID: true)
            try await words.request(builder).send(builder, deposit)
        }
    }

    struct Call: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "call", abstract: "Call a contract method in a transaction.",
            discussion: """
                Example:
                  althing contract call $pool swap 9gold-1 --pay 10alt --from bob
                """)

        @OptionGroup var words: ContractRequest.Call
        @OptionGroup var deposit: DepositOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            try await words.request(builder).send(builder, deposit)
        }
    }

    struct Migrate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "migrate", abstract: "Upgrade a contract's code, as its admin (keeper).",
            discussion: """
                Example:
                  althing contract migrate $vault vault --from alice
                """)

        @OptionGroup var words: ContractRequest.Migrate
        @OptionGroup var deposit: DepositOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            try await words.request(builder).send(builder, deposit)
        }
    }

    struct Store: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "store",
            abstract: "Upload code for use in a proposal; -q prints its digest.",
            discussion: """
                Example:
                  althing contract store vesting --from alice
                """)

        @Argument(help: ContractCode.help) var code: String
        @OptionGroup var build: BuildOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options, hasOtherID: true)
            let code = try await ContractCode(named: code, build, options.client)
            let results = try await builder.send(telling: [.contract(.store(image: code.image))])
            guard options.committee == nil ? options.sends : !results.isEmpty else { return }
            builder.report("code", code.digest.hex, isID: true)
        }
    }

    struct SetKeeper: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set-keeper",
            abstract: "Transfer or renounce a contract's admin (keeper) role.",
            discussion: """
                Example:
                  althing contract set-keeper $vault treasury --from alice
                """)

        @OptionGroup var words: KeeperChange
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            try await builder.send(telling: [.contract(words.action(builder))])
        }
    }
}

struct KeeperChange: ParsableArguments {
    @Argument(help: "The contract's address.") var contract: String
    @Argument(help: "An account, treasury, or none to make the code immutable.")
    var keeper: String

    func action(_ builder: TransactionBuilder) async throws -> ContractAction {
        .setKeeper(
            try await CallDesk(builder).contract(contract).address,
            try builder.account(orMe: keeper))
    }
}
