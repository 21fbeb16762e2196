import API
import ArgumentParser
import Chain
import Cryptography
import Terminal
import Texts

extension ProposeCommand {
    struct CreateAsset: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create-asset", abstract: "Create an asset with a first supply.",
            discussion: """
                Examples:
                  althing gov propose create-asset gold --mintable --from alice
                  althing gov propose create-asset seat --decimals 0 --supply bob=5 \\
                    --from alice
                """)

        @Argument(help: "Its symbol: a letter, then letters or digits, 2 to 12 of them.")
        var symbol: String

        @Option(help: "Its name for people; the symbol if not given.")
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
                mintable ? "later proposals may mint more" : "nobody can ever mint more of it")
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
            abstract: "Add to the supply of an asset that governance may mint.",
            discussion: "Example:\n  althing gov propose mint 500gold --to bob --from alice")

        @Argument(help: "An amount with the asset's symbol, like 500gold.")
        var amount: String

        @Option(help: "Who gets it.")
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
                effects: ["\(shown) are made, and \(to) gets them"])
        }
    }

    struct Upgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "upgrade", abstract: "Switch to new rules when the validators are ready.",
            discussion: """
                Examples:
                  althing gov propose upgrade --from alice
                  althing gov propose upgrade 7 VERSION-HASH --from-epoch 40 --until-epoch 80 \\
                    --from alice
                """)

        @Argument(
            help: "What the version is called; if not given, the newest that this program knows.")
        var name = Revision.newest.name

        @Argument(
            help: """
                The hash of the version, 64 hexadecimal digits; not needed for one that this \
                program knows.
                """)
        var hash: String?

        @Option(
            help: """
                The first epoch that may begin with the new rules; if not given, one that \
                lets the window last beyond the vote and its delay.
                """)
        var fromEpoch: UInt64?

        @Option(help: "The last one; if not given, as late as a window may end.")
        var untilEpoch: UInt64?

        @OptionGroup var options: Options

        func run() async throws {
            let version = try version()
            let proposer = try await Proposer(options)
            let (fromEpoch, untilEpoch) = try await window(proposer.builder)
            if Revision(version: version)?.isDraft == true {
                Console.note("warning: this protocol is a draft that later builds will not run")
            }
            let known = ProtocolVersion.hashes.contains(version)
            try await proposer.submit(
                [
                    .upgrade(
                        UpgradePlan(
                            name: name, version: version, firstEpoch: Epoch(fromEpoch),
                            lastEpoch: Epoch(untilEpoch)))
                ],
                title: "Upgrade to \(name)",
                effects: [
                    "the rules change at the first start of an epoch from \(fromEpoch) to "
                        + "\(untilEpoch) at which 4/5 of the power are ready",
                    "if it comes to none, the window is repeated twice, and then the upgrade is "
                        + "dropped",
                    known
                        ? "this program knows the version"
                        : "this program does not know the version: nodes that do not either stop "
                            + "voting when it begins",
                ])
        }

        private func version() throws -> Digest {
            guard let hash else {
                guard let revision = Revision(name: name) else {
                    throw CommandError(
                        "upgrade.unknown_version", "this program has no version `\(name)`",
                        hint: "it knows \(ProtocolVersion.names.joined(separator: ", ")); name the "
                            + "hash of any other", exit: .usage)
                }
                return revision.version
            }
            guard let version = Digest(hex: hash) else {
                throw CommandError(
                    "upgrade.hash", "`\(hash)` is not a hash", hint: "it has 64 hexadecimal digits",
                    exit: .usage)
            }
            return version
        }

        /// The window that a person named, or one of full length that begins as early as it can and
        /// still goes on after the decision, at whatever pace blocks come.
        private func window(_ builder: TransactionBuilder) async throws -> (UInt64, UInt64) {
            let parameters = builder.chain.parameters
            let row = parameters.row(.protocol)
            let epoch = multiplyDividingDown(
                parameters.epochLength, max(1, parameters.blockInterval), by: 1)
            let current = try await builder.client.get(Routes.upgrade).epoch.value
            // The vote may be prolonged a little.
            let time = (row.period + row.delay) / 10 * 11
            let most = time / max(1, epoch ?? .max)
            let length = UpgradePlan.windowMax - 1
            let first = fromEpoch ?? current + max(1, most - min(most, length))
            let last = untilEpoch ?? first.advanced(clampingBy: length)
            guard first <= last else {
                throw CommandError(
                    "upgrade.window", "the window ends before it begins", exit: .usage)
            }
            return (first, last)
        }
    }

    struct CancelUpgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel-upgrade", abstract: "Drop the scheduled upgrade.",
            discussion: """
                Example:
                  althing gov propose cancel-upgrade \(Revision.newest.name) --from alice
                """)

        @Argument(help: "What the upgrade is called, or the hash of its version.")
        var name: String

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let upgrade = try await proposer.builder.client.get(Routes.upgrade).value
            let scheduled = try upgrade.scheduled(named: name)
            try await proposer.submit(
                [.cancelUpgrade(scheduled.version)],
                title: "Cancel the upgrade to \(scheduled.name)",
                effects: ["the rules stay what they are, unless the upgrade is active by then"])
        }
    }
}

extension UpgradeJSON {
    /// The upgrade that a person named, if it is the one that is scheduled.
    func scheduled(named text: String) throws -> Scheduled {
        guard let scheduled else {
            throw CommandError("upgrade.none", "no upgrade is scheduled", exit: .notFound)
        }
        guard text == scheduled.name || text == scheduled.version.hex else {
            throw CommandError(
                "upgrade.unknown", "no upgrade `\(text)` is scheduled",
                hint: "the one that is scheduled is called `\(scheduled.name)`", exit: .notFound)
        }
        return scheduled
    }
}
