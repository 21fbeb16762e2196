import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

/// `althing stake`: what holders do with their stake.
package struct StakeCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "stake", abstract: "Delegate, redelegate and unbond stake; claim rewards.",
        discussion: """
            Identify a validator by its moniker, operator address or operator key name. Write \
            amounts like 12.5alt, or `all` when you unbond or redelegate.
            """,
        subcommands: [
            Delegate.self, List.self, Claim.self, Mode.self, Redelegate.self, Undelegate.self,
            Cancel.self, Losses.self, ClaimReturn.self,
        ])

    package init() {}

    struct Delegate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "delegate", abstract: "Delegate tokens to a validator.",
            discussion: """
                Examples:
                  althing stake delegate validator2 100alt --from alice
                  althing stake delegate validator2 100alt --with-vote --from alice
                """)

        @Argument(help: "The validator.")
        var validator: String

        @Argument(help: "An amount like 100alt.")
        var amount: String

        @Flag(help: "Also delegate all of your governance voting power to it, on every topic.")
        var withVote = false

        @Option(help: "Stake from this vesting stream instead of your balance.")
        var stream: UInt64?

        @OptionGroup var options: WriteOptions

        private func effectsOfVote(_ desk: StakeDesk) -> [Line] {
            [
                Line.field(
                    "represented",
                    "on all topics, for all your stake with any validator; this replaces "
                        + "your current representatives. To undo: "
                        + desk.command("gov", "represent", "remove", "all")
                ).hint
            ] + RepresentDesk.effects
        }

        func run() async throws {
            guard amount != "all" else {
                throw CommandError(
                    "amount.invalid", "`all` would leave nothing for fees",
                    hint: "use an amount such as 100alt", exit: .usage)
            }
            let desk = try await StakeDesk(options)
            let amount = try desk.chain.amount(amount, "the amount")
            let target = try await desk.validator(validator)
            let address = try desk.chain.address(target.operator)
            let votes = withVote ? TopicGroup.allCases : []
            let delegation: Action =
                stream.map {
                    .community(
                        .delegateFromStream(StreamID($0), validator: address, amount: amount))
                }
                ?? .staking(.delegate(validator: address, amount: amount))
            try await desk.send(
                [delegation]
                    + votes.map {
                        .representation(
                            RepresentationAction(
                                group: $0,
                                representatives: [Representative(account: address, weight: 10_000)])
                        )
                    },
                summary: "delegate \(desk.chain.text(amount)) to \(printable(target.moniker))"
                    + (stream.map { " from vesting stream \($0)" } ?? "")
                    + (withVote ? ", and make it your representative" : ""),
                effects: [.field("operator", printable(target.operator))]
                    + desk.effects(ofStakeTo: target)
                    + (withVote ? effectsOfVote(desk) : []))
        }
    }

    struct Undelegate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "undelegate",
            abstract: "Unbond stake. You receive the tokens after the unbonding period.",
            discussion: """
                Examples:
                  althing stake undelegate validator2 40alt --from alice
                  althing stake undelegate validator2 all --from alice
                """)

        @Argument(help: "The validator.")
        var validator: String

        @Argument(help: "An amount like 40alt, or all.")
        var amount: String

        @OptionGroup var origin: OriginOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options, isForOne: true)
            let amount = try desk.stakeAmount(amount)
            let source = try await desk.validator(validator)
            let place = try await desk.place(with: source, origin)
            try await desk.send(
                .undelegate(from: place, amount: amount),
                summary: "undelegate \(desk.text(amount)) from \(desk.book.title(source))",
                effects: desk.effects(ofExitFrom: source, place))
        }
    }

    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Cancel an unbonding and restake the tokens.",
            discussion: """
                Examples:
                  althing stake cancel validator2 all --from alice
                  althing stake cancel validator2 10alt --exit 7 --from alice
                """)

        @Argument(help: "The validator that you are unbonding from.")
        var validator: String

        @Argument(help: "An amount like 10alt, or all.")
        var amount: String

        @OptionGroup var origin: OriginOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options, isForOne: true)
            let amount = try desk.stakeAmount(amount)
            let target = try await desk.validator(validator)
            let bucket = try await desk.bucket(with: target, origin)
            try await desk.send(
                .cancel(bucket, amount: amount),
                summary: "cancel unbonding \(desk.text(amount)) from "
                    + desk.book.title(target),
                effects: desk.effects(ofReturnTo: target, from: bucket))
        }
    }

    struct Redelegate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "redelegate",
            abstract: "Move stake to another validator without unbonding.",
            discussion: """
                Example:
                  althing stake redelegate validator2 validator3 40alt --from alice
                """)

        @Argument(help: "The source validator.")
        var source: String

        @Argument(help: "The destination validator.")
        var target: String

        @Argument(help: "An amount like 40alt, or all.")
        var amount: String

        @OptionGroup var origin: OriginOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options, isForOne: true)
            let amount = try desk.stakeAmount(amount)
            let source = try await desk.validator(source)
            let target = try await desk.validator(target)
            let place = try await desk.place(with: source, origin)
            try await desk.send(
                .redelegate(
                    from: place, to: try desk.chain.address(target.operator), amount: amount),
                summary: "redelegate \(desk.text(amount)) from \(desk.book.title(source)) to "
                    + desk.book.title(target),
                effects: desk.effects(ofMoveFrom: source, place, to: target))
        }
    }

    struct Mode: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "mode",
            abstract: "Choose whether rewards compound automatically or can be claimed.",
            discussion: "Example:\n  althing stake mode validator2 paying --from alice")

        @Argument(help: "The validator.")
        var validator: String

        @Argument(help: "compounding or paying.")
        var mode: String

        @OptionGroup var options: WriteOptions

        func run() async throws {
            guard let mode = StakeMode.allCases.first(where: { $0.name == mode }) else {
                throw CommandError(
                    "stake.mode", "`\(mode)` is neither compounding nor paying",
                    hint: didYouMean(mode, in: StakeMode.allCases.map(\.name)), exit: .usage)
            }
            let desk = try await StakeDesk(options)
            let target = try await desk.validator(validator)
            let effect: Line =
                switch mode {
                case .paying:
                    .field(
                        "then",
                        "new rewards accumulate until you run "
                            + "`\(desk.command("stake", "claim"))`"
                    ).hint
                case .compounding:
                    .field("then", "new and unclaimed rewards are restaked automatically")
                }
            try await desk.send(
                .setMode(validator: try desk.chain.address(target.operator), mode),
                summary: "make the stake with \(desk.book.title(target)) \(mode.name)",
                effects: [effect])
        }
    }

    struct Claim: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "claim",
            abstract: "Withdraw claimable rewards and unbonded stake.",
            discussion: "Example:\n  althing stake claim --from alice")

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options)
            try await desk.send(
                .claim, summary: "claim rewards and unbonded stake",
                effects: try await desk.effectsOfClaim())
        }
    }
}
