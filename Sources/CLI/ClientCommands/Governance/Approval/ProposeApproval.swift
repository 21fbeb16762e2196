import ArgumentParser
import Chain
import CommandSupport
import ListReader
import Terminal

extension ProposeCommand {
    struct Poll: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "poll", abstract: "Hold a poll in which several options can win.",
            discussion: """
                Voters name every option that they accept, and each option must pass as if it were \
                its own yes/no vote. Nothing executes.

                Examples:
                  althing gov propose poll "Which events?" --option fair --option picnic \\
                    --option concert --from alice
                  althing gov propose poll "Two venues" --option hall --option park \\
                    --option barn --winners 2 --from alice
                """)

        @Argument(help: "The question.")
        var question: String

        @Option(name: .customLong("option"), help: "An option's label; repeat 2 to 32 times.")
        var labels: [String] = []

        @Option(help: "The most options that can win (default: all of them).")
        var winners: UInt8?

        @OptionGroup var options: Options

        func validate() throws {
            guard options.title == nil else {
                throw ValidationError("pass the question or --title, not both")
            }
            guard (2...ApprovalTally.optionsMax).contains(labels.count) else {
                throw ValidationError("pass --option 2 to \(ApprovalTally.optionsMax) times")
            }
            guard (1...labels.count).contains(Int(winners ?? 1)) else {
                throw ValidationError("--winners must be from 1 to \(labels.count)")
            }
            if let index = invalidLabel(among: labels) {
                throw ValidationError("option \(index + 1) " + problem(with: labels[index]))
            }
        }

        func run() async throws {
            let poll = ApprovalPoll(
                options: labels.map { PollOption($0) }, winners: winners ?? UInt8(labels.count))
            try await Proposer(options).submit([.community(.approvalPoll(poll))], title: question)
        }
    }

    struct Round: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "round", abstract: "Fund the most approved bids that fit a budget.",
            discussion: """
                The file has up to 32 rows, each with a bid's name, its recipient and its amount. \
                Voters name every bid that they accept, and a bid must pass as if it were its own \
                yes/no vote. What the winners leave of the budget stays in the treasury.

                Examples:
                  althing gov propose round 500alt --csv bids.csv --from alice
                  althing gov propose round 500alt --csv bids.csv --over 365d --from alice
                """)

        @Argument(help: "The most that the winners get together, like 500alt.")
        var budget: String

        @Option(help: "The CSV file with the bids.")
        var csv: String

        @Option(help: "Stream each winner's amount over this time, like 365d (default: at once).")
        var over: String?

        @OptionGroup var list: ListOptions
        @OptionGroup var options: Options

        func run() async throws {
            let period = try over.map { try MomentText.duration($0, "--over") } ?? 0
            let proposer = try await Proposer(options)
            let book = try await proposer.builder.assets(in: [budget])
            let funds = try book.parse(budget, "the budget")
            let file = try await PaymentList(
                file: csv, list, only: funds.asset, hasBids: true, proposer.builder)
            let round = FundingRound(
                asset: funds.asset, budget: funds.amount,
                bids: try bids(in: file, within: funds.amount, over: period))
            file.summary.dropFirst(options.write.client.quiet ? 1 : 0).forEach(Console.note)
            try await proposer.submit(
                [.community(.fundingRound(round))],
                title: "Fund bids with up to \(book.text(funds.amount, of: funds.asset))")
        }

        private func bids(in file: PaymentList, within budget: Amount, over period: UInt64) throws
            -> [Bid]
        {
            guard file.entries.count <= ApprovalTally.optionsMax else {
                throw CommandError(
                    "list.too_long", "a round holds at most \(ApprovalTally.optionsMax) bids",
                    hint: "split the list into several rounds", exit: .usage)
            }
            func invalid(_ index: Int, _ problem: String, hint: String) -> CommandError {
                CommandError(
                    "list.invalid", "line \(file.entries[index].row.line): the bid \(problem)",
                    hint: hint, exit: .usage)
            }
            guard !file.names.allSatisfy(\.isEmpty) else {
                throw CommandError(
                    "list.invalid", "the list has no column with the names of the bids",
                    hint: "add a column `name`, or choose one with --name-column", exit: .usage)
            }
            if let index = invalidLabel(among: file.names) {
                throw invalid(
                    index, problem(with: file.names[index]),
                    hint: "edit the file, or choose another --name-column")
            }
            if let index = file.entries.firstIndex(where: { $0.funds.amount > budget }) {
                throw invalid(
                    index, "exceeds the budget, so it could never win",
                    hint: "raise the budget, or remove the row")
            }
            return zip(file.names, file.entries).map {
                Bid($0, recipient: $1.account, amount: $1.funds.amount, over: period)
            }
        }
    }

    private static func problem(with label: String) -> String {
        if label.utf8.count > ProposalOption.labelBytesMax {
            return "has a name that is longer than \(ProposalOption.labelBytesMax) bytes"
        }
        return invalidLabel(among: [label]) == nil
            ? "needs a unique name"
            : "needs a name on one line, without outer spaces or a leading #"
    }

    private static func invalidLabel(among labels: [String]) -> Int? {
        do {
            try ProposalOption.check(approvalLabels: labels)
            return nil
        } catch {
            guard case .approvalLabel(let number) = error else { return nil }
            return Int(number) - 1
        }
    }
}
