import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

/// `althing stream`: what the treasury pays over time.
package struct StreamCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "stream", abstract: "Use budgets, grants, vesting and payment streams.",
        subcommands: [
            List.self, Show.self, Payments.self, Claim.self, Pay.self, Approve.self, Close.self,
        ])

    package init() {}

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List the streams that still hold funds.",
            discussion: "Example:\n  althing stream list --recipient bob")

        @Option(help: "Filter by recipient, manager or reviewer.")
        var recipient: String?

        @Option(help: "The maximum number of results.")
        var limit = 50

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let query = try recipient.map {
                [("recipient", chain.text(try chain.address($0, home: options.home)))]
            }
            let list = try await client.list(Routes.streams, query: query ?? [], limit: limit)
            let book = try await AssetBook(chain).adding(list.map(\.value.asset), client)
            let names = await options.names(in: list.map(\.value), client, chain)
            options.output.show(
                list: list, id: { "\($0.id)" },
                header: [
                    "id", "type", "total", "paid", "available", "recipient", "until", "purpose",
                ]
            ) { stream in
                [
                    "\(stream.id)", stream.kind,
                    book.text(stream.total, of: stream.asset),
                    book.text(stream.claimed, of: stream.asset),
                    book.text(stream.managed?.available ?? stream.claimable, of: stream.asset),
                    names.short(stream.recipient.text),
                    stream.managed.map { WhenText.print(at: $0.expiresMs) } ?? stream.end,
                    printable(names.purpose(of: stream.account.text) ?? ""),
                ]
            }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show one stream.",
            discussion: "Example:\n  althing stream show 1")

        @Argument(help: "The stream's number.")
        var id: UInt64

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let stream = try await client.get(Routes.paymentStream, id)
            let book = try await AssetBook(chain).adding([stream.asset], client)
            let names = await options.names(in: stream.value, client, chain)
            options.output.show(stream, id: String(id)) {
                StreamText(stream: stream.value, book: book, names: names).lines
            }
        }
    }

    struct Claim: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "claim", abstract: "Claim the vested part of your stream.",
            discussion: "Example:\n  althing stream claim 1 --from bob")

        @Argument(help: "The stream's number.")
        var id: UInt64

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let stream = try await builder.client.get(Routes.paymentStream, id)
            let book = try await AssetBook(builder.chain).adding([stream.asset], builder.client)
            try await builder.send(
                [.claimStream(StreamID(id))], summary: "claim the vested amount of stream \(id)",
                effects: [
                    .field(
                        "claimable",
                        "\(book.text(stream.claimable, of: stream.asset)) of the "
                            + "remaining \(book.text(stream.unclaimed, of: stream.asset)), fully "
                            + "vested at "
                            + stream.end)
                ])
        }
    }
}

extension StreamJSON {
    var unclaimed: Amount { total.lowered(by: claimed.value) }

    /// From when on all of it is due.
    fileprivate var end: String {
        switch schedule {
        case .linear(_, _, _, _, _, _, let end): WhenText.print(at: end)
        case .tranches(_, let tranches): WhenText.print(at: tranches.last?.timeMs)
        case .relativeLinear, .relativeTranches, .unknown: "?"
        }
    }
}

/// `althing asset`: what besides the native asset there is.
package struct AssetCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "asset", abstract: "Show assets and tokens; `gov propose` creates assets.",
        subcommands: [Create.self, Mint.self, List.self, Show.self])

    package init() {}

    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create", abstract: "The same as `gov propose create-asset`.",
            shouldDisplay: false)

        @OptionGroup var proposal: ProposeCommand.CreateAsset

        func run() async throws { try await proposal.run() }
    }

    struct Mint: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "mint", abstract: "The same as `gov propose mint`.",
            shouldDisplay: false)

        @OptionGroup var proposal: ProposeCommand.Mint

        func run() async throws { try await proposal.run() }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List all assets.",
            discussion: "Example:\n  althing asset list")

        @Option(help: "The maximum number of results.")
        var limit = 50

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let list = try await client.list(Routes.assets, limit: limit)
            let names = await options.names(in: list.map(\.value), client, chain)
            options.output.show(
                list: list, id: { "\($0.asset)" },
                header: ["asset", "symbol", "supply", "minted by", "name"]
            ) { asset in
                [
                    "\(asset.asset)", printable(asset.symbol), asset.supplyText,
                    asset.minter.map { names.short($0.text) } ?? printable(asset.mintAuthority),
                    asset.name.map(printable) ?? "-",
                ]
            }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show one asset.",
            discussion: "Example:\n  althing asset show gold")

        @Argument(help: "The asset's symbol or number.")
        var asset: String

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let client = try options.client()
            guard AssetBook.isSymbol(asset) else {
                throw CommandError(
                    "asset.unknown", "`\(asset)` is neither a symbol nor a number", exit: .usage)
            }
            let found = try await client.get(Routes.asset, asset.lowercased())
            options.output.show(found, id: "\(found.asset)") {
                [
                    Line.cells("asset", ["\(found.asset)", printable(found.symbol)]),
                    .field("name", found.name.map(printable) ?? "-"),
                    .field("decimals", "\(found.decimals)"),
                    .field("supply", "\(found.supplyText)"),
                    .field("minted by", printable(found.minter?.text ?? found.mintAuthority)),
                    found.creator.map { Line.field("creator", printable($0)) }
                        ?? .field("proposal", "\(found.proposal?.description ?? "-")"),
                ]
            }
        }
    }
}
