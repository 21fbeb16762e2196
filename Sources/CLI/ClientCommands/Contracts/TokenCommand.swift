import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

/// `althing token`: assets that need no vote.
package struct TokenCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "token", abstract: "Create, mint and burn your own tokens.",
        discussion: """
            A token's symbol always includes its number, like gold-17.
            The `asset` commands list and show tokens.
            """,
        subcommands: [
            Create.self, Mint.self, Burn.self, SetMinter.self, Unlisted<AssetCommand.List>.self,
            Unlisted<AssetCommand.Show>.self,
        ])

    package init() {}

    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Create a token; -q prints its symbol with its number.",
            discussion: """
                Example:
                  althing token create gold 1000 --minter me --from alice
                """)

        @Argument(help: "2 to 12 letters or digits, starting with a letter.") var symbol: String
        @Argument(help: "The initial supply in whole tokens, which you receive.") var supply: String
        @Option(help: "The display name (default: the symbol).") var name: String?
        @Option(help: "Decimal places of a whole token, at most 9.") var decimals: UInt8 = 6
        @Option(help: "The account that may mint more, or me.") var minter = "none"
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let asset = Asset(symbol: symbol.lowercased(), decimals: decimals)
            if let problem = asset.problem {
                throw CommandError("asset.invalid", problem, exit: .usage)
            }
            let name = name ?? asset.symbol
            guard isPlainText(name, bytesMax: AssetCreation.nameBytesMax) else {
                throw ValidationError("--name must be a single line of 1 to 64 bytes")
            }
            let supply = try AmountHint.parse(
                supply, "the supply", symbol: asset.symbol, decimals: decimals)
            let builder = try await TransactionBuilder(options, hasOtherID: true)
            let minter = try builder.account(orMe: minter)
            guard supply > .zero || minter != nil else {
                throw ValidationError("specify a supply above 0, or a --minter")
            }
            let results = try await builder.send(
                telling: [.token(.create(name: name, asset, minter: minter, supply: supply))])
            for case .tokenCreated(_, let symbol, _, _) in results.flatMap(\.events) {
                builder.report("token", printable(symbol), isID: true)
            }
        }
    }

    struct Mint: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "mint", abstract: "Mint tokens, as their minter.",
            discussion: """
                Example:
                  althing token mint 50gold-1 --to bob --from alice
                """)

        @Argument(help: "An amount like 50gold-1.") var amount: String
        @Option(help: "The recipient.") var to = "me"
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let new = try await CallDesk(builder).amount(amount, "the amount")
            guard let owner = try builder.account(orMe: to) else {
                throw ValidationError("--to must be an account")
            }
            try await builder.send(telling: [.token(.mint(new.asset, new.amount, to: owner))])
        }
    }

    struct Burn: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "burn", abstract: "Burn tokens that you hold.",
            discussion: """
                Example:
                  althing token burn 5gold-1 --from bob
                """)

        @Argument(help: "An amount like 5gold-1.") var amount: String
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let tokens = try await CallDesk(builder).amount(amount, "the amount")
            try await builder.send(telling: [.token(.burn(tokens.asset, tokens.amount))])
        }
    }

    struct SetMinter: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set-minter",
            abstract: "Transfer or renounce the right to mint.",
            discussion: """
                Example:
                  althing token set-minter gold-1 none --from alice
                """)

        @Argument(help: "The token, like gold-1.") var token: String
        @Argument(help: "An account, or none to disable minting permanently.") var minter: String
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let id = try await CallDesk(builder).asset(token, "the token")
            try await builder.send(telling: [.token(.setMinter(id, builder.account(orMe: minter)))])
        }
    }
}
