import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension StakeCommand {
    struct Losses: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "losses",
            abstract: "Show an account's slashed stake that governance can still refund.",
            discussion: """
                To request a refund, use `gov propose return-stake`.

                Example:
                  althing stake losses alice
                """)

        @Argument(help: "An address, or the name of a key.")
        var account: String

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let book = try await ValidatorBook(client, chain, home: options.home)
            let address = chain.text(try chain.address(account, home: options.home))
            let rows = try await client.list(Routes.accountLosses, address, limit: 10_000)
            options.output.show(
                list: rows, id: { "\($0.escrow.id)" },
                header: ["escrow", "validator", "epoch", "lost", "claimable", "status"]
            ) { row in
                [
                    "\(row.escrow.id)", book.name(row.escrow.validator), "\(row.escrow.epoch)",
                    chain.text(row.amount), chain.text(row.claimable),
                    row.claimed.map { "claimed \(chain.text($0))" } ?? status(of: row.escrow),
                ]
            }
        }

        private func status(of escrow: EscrowJSON) -> String {
            switch escrow.status {
            case "held" where escrow.proposals.isEmpty:
                "in escrow; a refund can be proposed until \(WhenText.time(escrow.nameableUntil))"
            case "held":
                "in escrow; proposal " + escrow.proposals.map { "\($0)" }.joined(separator: ", ")
                    + " decides"
            case "returned": "refund approved; claim it by \(WhenText.time(escrow.releasedAt))"
            default: printable(escrow.status)
            }
        }
    }

    struct ClaimReturn: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "claim-return",
            abstract: "Claim slashed stake that governance has refunded.",
            discussion: """
                Examples:
                  althing stake claim-return --from alice       # from every escrow
                  althing stake claim-return 3 --from alice
                """)

        @Argument(help: "The number of an escrow, as `stake losses` shows it.")
        var escrow: UInt64?

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options, isForOne: true)
            let rows = try await desk.losses()
            let open = rows.filter { row in
                escrow.map { $0 == row.escrow.id.value } ?? (row.claimable > .zero)
            }
            // The chain says what is wrong with a number that is named, with its own code.
            let ids = escrow.map { [EscrowID($0)] } ?? open.map(\.escrow.id)
            guard !ids.isEmpty else {
                throw CommandError(
                    "staking.nothing_to_return", "nothing can be claimed now",
                    hint: "to list your slashed stake: "
                        + NextCommand.text([
                            "stake", "losses",
                            try options.committee.map(desk.builder.address(of:)) ?? options.from(),
                        ]),
                    exit: .notFound)
            }
            let actions = ids.prefix(Limits.transactionActionsMax).map {
                Action.staking(.claimReturn($0))
            }
            let names = actions.count == 1 ? "escrow \(ids[0])" : "\(actions.count) escrows"
            try await desk.send(
                actions, summary: "claim refunded stake from \(names)",
                effects: open.map { row in
                    Line.field(
                        "refunds",
                        "\(desk.chain.text(row.claimable)) slashed from your stake with "
                            + "\(desk.book.name(row.escrow.validator))")
                })
        }
    }
}
