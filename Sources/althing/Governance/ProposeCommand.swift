import API
import ArgumentParser
import Chain
import Foundation
import Ledger
import Terminal
import Texts

/// `althing gov propose`: puts a question to the holders.
struct ProposeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "propose", abstract: "Submit a proposal after a dry run.",
        subcommands: [
            Parameter.self, Spend.self, Budget.self, Grant.self, Vesting.self, Stream.self,
            RecallStream.self, CreateAsset.self,
            Mint.self, ReturnStake.self, Upgrade.self, CancelUpgrade.self, Text.self, Describe.self,
            Pause.self,
            Resume.self, CancelQueued.self, Deploy.self, Call.self, Migrate.self, SetKeeper.self,
            PauseContract.self, ResumeContract.self, Custom.self,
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
                (at least), height=9000 (at most) or executed=3. Repeatable.
                """)
        var onlyIf: [String] = []

        @OptionGroup var write: WriteOptions

        func validate() throws {
            guard onlyIf.count <= ProposalCondition.countMax else {
                throw ValidationError(
                    "--only-if can be used at most \(ProposalCondition.countMax) times")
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
            options.write.note(
                list.book.listing(Array(zip(list.labels, list.entries.map(\.funds)))))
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
                """)

        @Argument(help: "The question; the same as --title.")
        var question: String?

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
                        ["gov", "propose", "text", "A logo?"], from: [try options.write.from()]),
                    exit: .usage)
            }
            try await proposer.submit([], title: title)
        }
    }
}

/// Sends a proposal and says how it stands then.
struct Proposer {
    let options: ProposeCommand.Options
    let builder: TransactionBuilder
    private let attachments: Attachments

    init(_ options: ProposeCommand.Options) async throws {
        self.options = options
        attachments = try Attachments(reading: options.attach)
        try attachments.check()
        builder = try await TransactionBuilder(options.write, hasOtherID: true)
    }

    /// - Parameters:
    ///   - title: unless the options name one.
    ///   - body: instead of the one that the options give.
    func submit(
        _ decisions: [Decision], conditions: [ProposalCondition] = [], title: String,
        body: String? = nil, deposit: String? = nil, effects: [String] = []
    ) async throws {
        let title = options.title ?? title
        try TitleText.check(title)
        let warnings = try idleChanges(decisions)
        let body = try body ?? options.bodyText()
        guard body.utf8.count <= ProposalDraft.bodyBytesMax else {
            throw CommandError(
                "proposal.body",
                "the body is limited to \(ProposalDraft.bodyBytesMax) bytes, but has "
                    + "\(body.utf8.count)",
                hint: "keep a summary in the body, and --attach the rest", exit: .usage)
        }
        let deposit = try await self.deposit(for: decisions, deposit)
        let book = try await builder.assets(
            in: options.onlyIf.filter { $0.hasPrefix("treasury") }.map(\.afterEqualSign))
        let view = ProposalView(chain: builder.chain, names: builder.names, book: book)
        let conditions = try conditions + options.onlyIf.map { try ConditionText.parse($0, book) }
        let draft = ProposalDraft(
            title: title, body: body, decisions: decisions, conditions: conditions, deposit: deposit
        )
        options.write.note(effects.map { "if it passes   \($0)" })
        options.write.note(warnings.map { "WARNING        \($0)" })
        let earliest = try await EarliestVote(
            builder.client, builder.chain,
            escrows: decisions.compactMap { decision in
                guard case .returnStake(let id) = decision else { return nil }
                return id
            })
        let documents = attachments.documents
        let results = try await builder.send(
            [documents.isEmpty ? .submitProposal(draft) : .proposeWithDocuments(draft, documents)],
            summary: "propose `\(printable(title))`, deposit \(builder.chain.text(deposit))",
            effects: documents.map { "document     \(printable($0.name))  \($0.length) bytes" },
            details: { simulation in
                guard let proposal = simulation.proposals.first else { return [] }
                return try await view.knowing(proposal, builder.client).preview(proposal, earliest)
            })
        for result in results {
            try await report(result, view, earliest)
        }
        if results.isEmpty, !documents.isEmpty, !options.write.dryRun {
            Console.note(
                "once the transaction is final, upload the documents: "
                    + "\(attachments.command("NUMBER"))")
        }
    }

    /// What is asked for and is so already, for people.
    ///
    /// - Throws: if nothing else is asked for: a vote about nothing costs everybody time.
    private func idleChanges(_ decisions: [Decision]) throws -> [String] {
        let chain = builder.chain
        let same = chain.unchanged(by: decisions)
        let facts = same.map { "\($0.name) is already \(chain.text(chain.parameters[$0], of: $0))" }
        guard let first = same.first, same.count == decisions.count else {
            return facts.map { $0 + ": this change has no effect" }
        }
        throw CommandError(
            "gov.nothing_changes", facts.joined(separator: ", ") + ": the proposal changes nothing",
            hint: "`\(NextCommand.text(["gov", "params", first.name]))` shows the allowed range",
            exit: .refused)
    }

    /// - Parameter given: the one that a file names.
    private func deposit(for decisions: [Decision], _ given: String?) async throws -> Amount {
        if let text = options.deposit {
            return try builder.chain.amount(text, "--deposit")
        }
        if let given {
            return try builder.chain.amount(given, "the deposit")
        }
        let treasury = try await builder.client.get(Routes.treasury)
        let balances = Dictionary(treasury.balances.map { ($0.asset, $0.amount) }) { $1 }
        let plain = RequiredDeposit.of(
            decisions, parameters: builder.chain.parameters,
            treasury: balances[.native] ?? .zero, others: balances)
        guard !attachments.files.isEmpty else { return plain }
        let more = DocumentQueries.deposit(
            forBytes: attachments.documents.bytes, base: builder.chain.parameters.depositBase,
            kept: try await builder.client.get(Routes.documentBytes).bytes.value)
        return plain.adding(more) ?? Amount(.max)
    }

    /// Nodes take no document before their final state names it.
    private func sendDocuments(of id: ProposalID) async throws {
        guard !attachments.files.isEmpty else { return }
        let patience = Duration.milliseconds(
            Int64(clamping: try options.write.timeoutMilliseconds()))
        do {
            try await attachments.send(
                of: id.value, to: builder.client, patience: patience, options.write.client.output)
        } catch let error as CommandError where error.code != "document.not_spread" {
            throw CommandError(
                error.code,
                "proposal \(id) was submitted, but its documents were not uploaded: "
                    + "\(error.message)",
                hint: "do not submit it again; resume the upload with "
                    + "`\(attachments.command("\(id)"))`",
                exit: error.exit)
        }
    }

    /// Finds the proposal's number in the events of the transaction and shows its state.
    private func report(
        _ result: TransactionJSON, _ view: ProposalView, _ earliest: EarliestVote
    ) async throws {
        let client = builder.client
        let ids = result.events.compactMap { event -> ProposalID? in
            guard case .proposalSubmitted(let id, _) = event else { return nil }
            return id
        }
        guard let id = ids.first, let height = result.height else { return }
        var proposal = try await client.get(Routes.proposal, id).value
        // With its deposit complete it opens in the next block, if a place of its track is free.
        for _ in 0..<50 {
            guard proposal.status == .deposit, proposal.deposit.missing == .zero,
                earliest.opening(of: proposal) == nil
            else { break }
            let isFollowed = try await client.get(Routes.status).height > height
            proposal = try await client.get(Routes.proposal, id).value
            guard !isFollowed else { break }
            try await Task.sleep(for: .milliseconds(100))
        }
        if options.write.client.quiet {
            Console.write("\(id)")
            return try await sendDocuments(of: id)
        }
        Console.note("proposal \(id): \(view.line(proposal))")
        try await sendDocuments(of: id)
        let weights = try await OwnWeights(
            proposal, nil, client, builder.chain, home: options.write.client.home)
        let next = NextText(view: view, voters: weights.voters, earliest: earliest)
        for line in next.lines(proposal) {
            Console.note("  next         \(line)")
        }
    }
}

/// What a proposal needs to open at once: only a proposal for the flag's value, since the chain
/// decides.
enum RequiredDeposit {
    /// - Parameters:
    ///   - treasury: what it has of the native asset.
    ///   - others: what it has of other assets.
    static func of(
        _ decisions: [Decision], parameters: Parameters, treasury: Amount,
        others: [AssetID: Amount] = [:]
    ) -> Amount {
        do {
            return try GovernanceQueries.classify(decisions, parameters: parameters) { asset in
                asset == .native ? treasury : others[asset] ?? .zero
            }.requiredDeposit
        } catch {
            // The chain refuses it and says why.
            return parameters.depositBase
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
        let (least, most) = chain.bounds(of: id)
        guard value.isBelow(least) || most.isBelow(value) else { return }
        throw CommandError(
            "gov.parameter_invalid",
            "\(id.name) `\(chain.text(value, of: id))` is outside the range "
                + "\(chain.text(least, of: id)) to \(chain.text(most, of: id))",
            hint: "proposals cannot exceed these bounds", exit: .usage)
    }
}
