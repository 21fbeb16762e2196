import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

extension ProposeCommand {
    struct CreateAsset: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create-asset", abstract: "Create an asset with an initial supply.",
            discussion: """
                Examples:
                  althing gov propose create-asset gold --mintable --from alice
                  althing gov propose create-asset seat --decimals 0 --supply bob=5 \\
                    --from alice
                """)

        @Argument(help: "2 to 12 letters or digits, starting with a letter.")
        var symbol: String

        @Option(help: "The display name (default: the symbol).")
        var name: String?

        @Option(help: "Decimal places of a whole token, at most 9.")
        var decimals: UInt8 = 6

        @Option(help: "ACCOUNT=AMOUNT in whole tokens, where an account may be treasury.")
        var supply: [String] = []

        @Flag(help: "Later proposals may mint more.")
        var mintable = false

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let symbol = symbol.lowercased()
            let asset = Asset(symbol: symbol, decimals: decimals)
            if let problem = asset.problem {
                throw CommandError("asset.invalid", problem, exit: .usage)
            }
            var lines = ["the asset \(symbol) with \(decimals) decimals is created"]
            var allotments: [AssetAllotment] = []
            for text in supply {
                let (owner, sum) = try text.pair(like: "ACCOUNT=AMOUNT", code: "asset.supply")
                let recipient = try proposer.builder.address(named: owner)
                let amount = try AmountHint.parse(
                    sum, "--supply", symbol: asset.symbol, decimals: asset.decimals)
                allotments.append(AssetAllotment(recipient: recipient, amount: amount))
                let shown = AmountText.print(
                    amount, symbol: symbol.uppercased(), decimals: decimals)
                lines.append("\(owner) gets \(shown)")
            }
            lines.append(
                mintable ? "later proposals may mint more" : "the supply is fixed permanently")
            try await proposer.submit(
                [
                    .createAsset(
                        AssetCreation(
                            name: name ?? symbol, asset: asset,
                            mintAuthority: mintable ? .governance : .none,
                            allotments: allotments))
                ],
                title: "Create the asset \(symbol)", effects: lines)
        }
    }

    struct Mint: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "mint",
            abstract: "Mint more of an asset that governance controls.",
            discussion: "Example:\n  althing gov propose mint 500gold --to bob --from alice")

        @Argument(help: "An amount with the asset's symbol, like 500gold.")
        var amount: String

        @Option(help: "The recipient.")
        var to = "treasury"

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let book = try await proposer.builder.assets(in: [amount])
            let parsed = try book.parse(amount, "the amount")
            let recipient = try proposer.builder.address(named: to)
            let shown = book.text(parsed.amount, of: parsed.asset)
            try await proposer.submit(
                [
                    .mint(
                        AssetMint(
                            asset: parsed.asset, amount: parsed.amount, recipient: recipient))
                ],
                title: "Mint \(shown) for \(to)",
                effects: ["\(shown) are minted for \(to)"])
        }
    }
}
