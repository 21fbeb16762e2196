import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

extension StreamCommand {
    struct Pay: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "pay", abstract: "Pay an account or a CSV payroll from your budget.",
            discussion: "Example:\n  althing stream pay $budget carol 3alt --memo March --from bob")

        @Argument(help: "The stream's number.")
        var id: UInt64

        @Argument(help: "The recipient.")
        var to = ""

        @Argument(help: "An amount like 300alt.")
        var amount = ""

        @OptionGroup var payments: PaymentListOptions
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard payments.csv == nil ? !amount.isEmpty : to.isEmpty else {
                throw ValidationError("pass a recipient and an amount, or --csv FILE")
            }
        }

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            func pay(_ account: Address, _ funds: AssetBalance) -> Action {
                .community(.payFromStream(StreamID(id), to: account, funds, paidBefore: nil))
            }
            guard let file = payments.csv else {
                let book = try await builder.assets(in: [amount])
                let funds = try book.parse(amount, "the amount")
                let account = try builder.address(named: to)
                try await builder.send(
                    [pay(account, funds)],
                    summary: "pay \(book.text(funds.amount, of: funds.asset)) from stream \(id) to "
                        + builder.names.long(builder.chain.text(account)))
                return
            }
            let asset = try await builder.managedStream(id).stream.asset
            try await PaymentList(file: file, payments.list, only: asset, builder).send(pay) { _ in
                try await builder.managedStream(id).terms.available
            }
        }
    }

    struct Approve: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "approve", abstract: "Approve and pay the next milestone of a grant.",
            discussion: "Example:\n  althing stream approve $grant design --from bob")

        @Argument(help: "The stream's number.")
        var id: UInt64

        @Argument(help: "The milestone's name.")
        var milestone: String

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let stream = try await builder.managedStream(id).stream
            guard let (next, unpaid) = stream.milestones.first(where: { $1 > .zero }) else {
                throw CommandError(
                    "stream.milestones", "stream \(id) is a budget and has no milestones",
                    hint: "use `\(NextCommand.text(["stream", "pay", "\(id)", "TO", "AMOUNT"]))`",
                    exit: .refused)
            }
            guard next.label == milestone else {
                throw CommandError(
                    "stream.milestones",
                    "the next unpaid milestone is `\(printable(next.label))`, not "
                        + "`\(printable(milestone))`",
                    hint: "`\(NextCommand.text(["stream", "show", "\(id)"]))` lists them",
                    exit: .refused)
            }
            guard unpaid <= stream.managed?.available ?? .zero else {
                throw CommandError(
                    "stream.above_allowance",
                    "this milestone cannot be paid before "
                        + WhenText.time(stream.createdMs.advanced(by: next.after.value)))
            }
            let book = try await AssetBook(builder.chain).adding([stream.asset], builder.client)
            let payment = CommunityAction.payFromStream(
                StreamID(id), to: try builder.chain.address(stream.recipient),
                AssetBalance(asset: stream.asset, amount: unpaid), paidBefore: stream.claimed)
            try await builder.send(
                [.community(payment)],
                summary: "approve `\(printable(milestone))`: pay "
                    + "\(book.text(unpaid, of: stream.asset)) to "
                    + builder.names.long(stream.recipient.text))
        }
    }

    struct Close: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "close",
            abstract: "End your budget or grant, and return unspent funds to the treasury.",
            discussion: "Example:\n  althing stream close $budget --from bob")

        @Argument(help: "The stream's number.")
        var id: UInt64

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let stream = try await builder.managedStream(id).stream
            let book = try await AssetBook(builder.chain).adding([stream.asset], builder.client)
            // The account can also hold refunds.
            let balances = try await builder.client.get(Routes.account, stream.account.text)
                .balances
            let held = balances.first { $0.asset == stream.asset }?.amount ?? stream.unclaimed
            try await builder.send(
                [.community(.closeStream(StreamID(id)))], summary: "close stream \(id) permanently",
                effects: [
                    .field(
                        "returns",
                        "\(book.text(held, of: stream.asset)) to the treasury")
                ])
        }
    }
}

extension TransactionBuilder {
    fileprivate func managedStream(_ id: UInt64) async throws -> (
        stream: StreamJSON, terms: ManagedStreamJSON
    ) {
        let stream = try await client.get(Routes.paymentStream, id).value
        guard let terms = stream.managed else {
            throw CommandError(
                "stream.not_manager", "stream \(id) is not a budget or grant",
                hint: "its recipient uses `\(NextCommand.text(["stream", "claim", "\(id)"]))`",
                exit: .refused)
        }
        return (stream, terms)
    }
}
