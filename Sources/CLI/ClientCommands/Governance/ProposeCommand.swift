import API
import ArgumentParser
import Chain
import CommandSupport
import Foundation
import Ledger
import ListReader
import Terminal
import Texts

/// `althing gov propose`: puts a question to the holders.
struct ProposeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "propose", abstract: "Submit a proposal after a dry run.",
        groupedSubcommands: [
            CommandGroup(
                name: "Community",
                subcommands: [
                    Text.self, Poll.self, Choice.self, Elect.self, Appoint.self, Suspend.self,
                    Describe.self,
                ]),
            CommandGroup(
                name: "Treasury",
                subcommands: [
                    Spend.self, Round.self, Budget.self, Grant.self, Vesting.self, Stream.self,
                    RecallStream.self, CreateAsset.self, Mint.self,
                ]),
            CommandGroup(
                name: "Protocol",
                subcommands: [
                    Parameter.self, Upgrade.self, CancelUpgrade.self, ReturnStake.self, Custom.self,
                ]),
            CommandGroup(
                name: "Contract",
                subcommands: [Deploy.self, Call.self, Migrate.self, SetKeeper.self]),
            CommandGroup(
                name: "Emergency",
                subcommands: [
                    Pause.self, Resume.self, ResumeContract.self,
                    CancelQueued.self,
                ]),
        ])

    /// The flags of every kind.
    final class Options: ParsableArguments {
        @Option(help: "At most 140 characters (default: from the actions or the file).")
        var title: String?

        @Option(help: "The description, in Markdown.")
        var body: String?

        @Option(help: "A file with the body; - is standard input.")
        var bodyFile: String?

        @Option(help: "The same as --body-file; for `custom`, the file with the actions.")
        var file: String?

        @Option(help: "Attach a document; up to 8 files and 10 MiB in total.")
        var attach: [String] = []

        @Option(help: "The deposit, like 50alt (default: the full deposit that opens voting).")
        var deposit: String?

        @Option(
            help: """
                A condition that must hold at execution, or the proposal expires: treasury=100alt \
                (at least), height=9000 (at most) or executed=3. Repeatable. An election checks it \
                only when its vote opens.
                """)
        var onlyIf: [String] = []

        @Option(help: "Start as a draft that you can revise, and discuss it for 1h to 14d.")
        var discuss: String?

        @Option(help: "Replace all content of your draft with this number; --deposit adds to it.")
        var revises: UInt64?

        @OptionGroup var write: WriteOptions

        func validate() throws {
            guard onlyIf.count <= ProposalCondition.countMax else {
                throw ValidationError(
                    "--only-if can be used at most \(ProposalCondition.countMax) times")
            }
            guard discuss == nil || revises == nil else {
                throw ValidationError("a revision cannot change the discussion; omit --discuss")
            }
            guard body == nil || bodyFile == nil else {
                throw ValidationError("pass --body or --body-file, not both")
            }
        }

        /// - Parameter isFileBody: whether `--file` is the body, as it is of every kind but custom.
        func bodyText(isFileBody: Bool = true) throws -> String {
            let given = bodyFile ?? (isFileBody ? file : nil)
            guard let file = given else { return body ?? "" }
            return try GivenText.read(fileOrInput: file, missing: "file.read")
        }
    }

    struct Parameter: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "param", abstract: "Change parameters.",
            discussion: """
                `althing gov params` lists the names and their current values.

                Example:
                  althing gov propose param gov.spendSmallDelay=2h --from alice
                """)

        @Argument(help: "One or more NAME=VALUE pairs.")
        var changes: [String]

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let chain = proposer.builder.chain
            var decisions: [Decision] = []
            for change in changes {
                let (name, text) = try change.pair(like: "NAME=VALUE", code: "parameter.change")
                let (id, value) = try ParameterChange.parse(name, text, chain)
                decisions.append(.setParameter(ParameterChange(name: id.name, value: value)))
            }
            try await proposer.submit(decisions, title: TitleText.make("Set", changes))
        }
    }

    struct Spend: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "spend", abstract: "Spend from the treasury (community pool).",
            discussion: """
                Examples:
                  althing gov propose spend bob 100alt --from alice
                  althing gov propose spend bob 100alt carol 50gold --from alice
                  althing gov propose spend bob 100alt --only-if treasury=5000alt --from alice
                """)

        @Argument(help: "One or more TO AMOUNT pairs.")
        var payments: [String] = []

        @OptionGroup var file: PaymentListOptions
        @OptionGroup var options: Options

        func validate() throws {
            guard payments.count % 2 == 0 else {
                throw ValidationError("specify each payment as an account followed by an amount")
            }
            guard payments.isEmpty == (file.csv != nil) else {
                throw ValidationError("pass TO AMOUNT pairs, or --csv FILE")
            }
        }

        private func decisions(_ payments: [TreasuryPayment]) throws -> [Decision] {
            let limit = TreasurySpend.paymentsMax * ProposalDraft.decisionsMax
            guard payments.count <= limit else {
                throw CommandError(
                    "list.too_long", "a proposal holds at most \(limit) payments",
                    hint: "propose a budget, and pay the list with `stream pay --csv`", exit: .usage
                )
            }
            return payments.batches(of: TreasurySpend.paymentsMax)
                .map { .spend(TreasurySpend(payments: $0)) }
        }

        private func propose(_ list: PaymentList, _ proposer: Proposer) async throws {
            let spends = try decisions(
                list.entries.map {
                    TreasuryPayment(
                        recipient: $0.account, asset: $0.funds.asset, amount: $0.funds.amount)
                })
            list.book.review(
                Array(zip(list.labels, list.entries.map(\.funds))), summary: list.summary,
                options.write)
            try await proposer.submit(spends, title: "Make \(list.entries.count) payments")
        }

        func run() async throws {
            let proposer = try await Proposer(options)
            if let csv = file.csv {
                return try await propose(
                    PaymentList(file: csv, file.list, proposer.builder), proposer)
            }
            let book = try await proposer.builder.assets(
                in: stride(from: 1, to: payments.count, by: 2).map { payments[$0] })
            var list: [TreasuryPayment] = []
            var facts: [String] = []
            for index in stride(from: 0, to: payments.count, by: 2) {
                let recipient = try proposer.builder.address(named: payments[index])
                let part = try book.parse(payments[index + 1], "the amount")
                list.append(
                    TreasuryPayment(recipient: recipient, asset: part.asset, amount: part.amount))
                facts.append("\(payments[index]) \(book.text(part.amount, of: part.asset))")
            }
            try await proposer.submit(
                decisions(list), title: TitleText.make("Pay", facts))
        }
    }

    struct ReturnStake: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "return-stake",
            abstract: "Refund slashed stake to its owners.",
            discussion: """
                Slashed stake is held in escrow for a limited time; `althing stake losses NAME` \
                shows the escrow numbers. If the proposal passes, each account claims its own \
                share.

                Example:
                  althing gov propose return-stake 3 --from alice
                """)

        @Argument(help: "One or more escrow numbers.")
        var escrows: [UInt64]

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let chain = proposer.builder.chain
            var lines: [String] = []
            for id in escrows {
                let escrow = try await proposer.builder.client.get(Routes.escrow, id)
                lines.append(
                    "the affected holders can claim \(chain.text(escrow.left)) slashed from "
                        + "\(printable(escrow.validator)) at height \(escrow.height)")
            }
            try await proposer.submit(
                escrows.map { .returnStake(EscrowID($0)) },
                title: TitleText.make("Return the stake of escrow", escrows.map { String($0) }),
                effects: lines)
        }
    }

    struct Text: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "text",
            abstract: "Hold a poll (signalling proposal); nothing is executed.",
            discussion: """
                Examples:
                  althing gov propose text "A logo?" --from alice
                  althing gov propose text "A logo?" --body-file logo.md --from alice
                  althing gov propose text "This budget?" --attach budget.csv --from alice
                  althing gov propose text "Amend article 2?" --charter --from alice
                """)

        @Argument(help: "The question; the same as --title.")
        var question: String?

        @Flag(help: "Use the rules of the constitution track, to amend the community's charter.")
        var charter = false

        @OptionGroup var options: Options

        func validate() throws {
            guard question == nil || options.title == nil else {
                throw ValidationError("pass the question or --title, not both")
            }
        }

        func run() async throws {
            let proposer = try await Proposer(options)
            guard let title = question ?? options.title else {
                throw CommandError(
                    "proposal.title", "a text proposal needs a question",
                    hint: NextCommand.text(
                        ["gov", "propose", "text", "A logo?"], from: [try options.write.actor()]),
                    exit: .usage)
            }
            try await proposer.submit(charter ? [.community(.amendCharter)] : [], title: title)
        }
    }
}

extension ParameterChange {
    /// The parameter and its new value as people write them.
    static func parse(
        _ name: String, _ text: String, _ chain: ChainInfo
    ) throws -> (ParameterID, ParameterValue) {
        guard let id = ParameterID(name: name) else {
            throw CommandError(
                "parameter.unknown", "there is no parameter `\(name)`",
                hint: didYouMean(name, in: ParameterID.allCases.map(\.name))
                    ?? "`\(NextCommand.text(["gov", "params"]))` lists them",
                exit: .usage)
        }
        do {
            let value = try ParameterText.parse(
                text, for: id, symbol: chain.symbol, decimals: chain.decimals)
            try check(value, of: id, chain)
            return (id, value)
        } catch let error as CommandError {
            throw error
        } catch {
            throw CommandError(
                "parameter.value", "\(name) `\(text)`: \(error)",
                hint: "\(ParameterHint.of(text, for: id, symbol: chain.symbol)); "
                    + "`\(NextCommand.text(["gov", "params", name]))` shows its bounds",
                exit: .usage)
        }
    }

    /// Refuses what no decision may set, in the units of the parameter.
    private static func check(
        _ value: ParameterValue, of id: ParameterID, _ chain: ChainInfo
    ) throws {
        var (least, most) = chain.bounds(of: id)
        guard value.isBelow(least) || most.isBelow(value) else { return }
        if let listed = chain.listedParameters.first(where: { $0.name == id.name }) {
            (least, most) = (listed.min.value, listed.max.value)
        }
        throw CommandError(
            "gov.parameter_invalid",
            "\(id.name) `\(chain.text(value, of: id))` is outside the range "
                + "\(chain.text(least, of: id)) to \(chain.text(most, of: id))",
            hint: "proposals cannot exceed these bounds", exit: .usage)
    }
}
