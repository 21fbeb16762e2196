import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension ProposeCommand {
    struct Budget: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "budget",
            abstract: "Fund a working group, which then pays people without further votes.",
            discussion: """
                The manager pays with `stream pay`. Durations count from execution.

                Example:
                  althing gov propose budget bob 120alt --over 365d --expires 395d --from alice
                """)

        @Argument(help: "The account that spends the budget, usually a committee.")
        var manager: String

        @Argument(help: "The total, like 12000alt.")
        var amount: String

        @Option(help: "Make the funds available gradually over this period (default: at once).")
        var over: String?

        @Option(help: "When unspent funds return to the treasury, like 395d.")
        var expires: String

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let book = try await proposer.builder.assets(in: [amount])
            let funds = try book.parse(amount, "the amount")
            let budget = CommunityDecision.budget(
                manager: try proposer.builder.address(named: manager), funds,
                over: try over.map { try PeriodText.parse($0, "--over") } ?? 0,
                lifetime: try PeriodText.parse(expires, "--expires"))
            try await proposer.submit(
                [.community(budget)],
                title: "Budget of \(book.text(funds.amount, of: funds.asset)) for \(manager)")
        }
    }

    struct Grant: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "grant", abstract: "Fund milestones that a reviewer approves.",
            discussion: """
                The reviewer pays each milestone, in order, with `stream approve`.

                Example:
                  althing gov propose grant carol --milestone design=20alt \\
                    --milestone launch=80alt@90d --reviewer bob --expires 180d --from alice
                """)

        @Argument(help: "The recipient.")
        var to: String

        @Option(help: "NAME=AMOUNT, or NAME=AMOUNT@90d for an earliest payment; up to 16 times.")
        var milestone: [String]

        @Option(help: "The account that approves the milestones.")
        var reviewer: String

        @Option(help: "When unpaid milestones return to the treasury, like 180d.")
        var expires: String

        @OptionGroup var options: Options

        func validate() throws {
            guard milestone.count <= StreamSchedule.tranchesMax else {
                throw ValidationError("at most \(StreamSchedule.tranchesMax) milestones")
            }
        }

        func run() async throws {
            let proposer = try await Proposer(options)
            let pairs = try milestone.map {
                try $0.pair(like: "NAME=AMOUNT", code: "stream.milestones")
            }
            let amounts = pairs.map { String($0.value.prefix { $0 != "@" }) }
            let book = try await proposer.builder.assets(in: amounts)
            var after: UInt64 = 0
            let milestones = try zip(pairs, amounts).map { pair, amount in
                guard pair.name.utf8.count <= Milestone.labelBytesMax else {
                    throw ValidationError(
                        "a milestone's name has at most \(Milestone.labelBytesMax) bytes")
                }
                if pair.value != amount {
                    let span = String(pair.value.dropFirst(amount.count + 1))
                    after = try PeriodText.parse(span, "--milestone")
                }
                return Milestone(pair.name, try book.parse(amount, "--milestone"), after: after)
            }
            let grant = CommunityDecision.grant(
                recipient: try proposer.builder.address(named: to),
                reviewer: try proposer.builder.address(named: reviewer), milestones,
                lifetime: try PeriodText.parse(expires, "--expires"))
            try await proposer.submit([.community(grant)], title: "Grant for \(to)")
        }
    }

    struct Vesting: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "vesting",
            abstract: "Give tokens irrevocably; they can be staked and vote while they vest.",
            discussion: """
                For pay that a later proposal can recall, use `gov propose stream`.

                Example:
                  althing gov propose vesting carol 50alt --over 730d --cliff 180d --from alice
                """)

        @Argument(help: "The recipient.")
        var to: String

        @Argument(help: "An amount of the native token, like 5000alt.")
        var amount: String

        @Option(help: "The vesting period from execution, like 730d.")
        var over: String

        @Option(help: "The time until the first claim, like 180d.")
        var cliff: String?

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let chain = proposer.builder.chain
            let plan = VestingPlan(
                recipient: try proposer.builder.address(named: to),
                amount: try chain.amount(amount, "the amount"),
                cliff: try cliff.map { try PeriodText.parse($0, "--cliff") } ?? 0,
                over: try PeriodText.parse(over, "--over"))
            try await proposer.submit(
                [.community(.vesting(plan))], title: "Vest \(chain.text(plan.amount)) to \(to)")
        }
    }
}
