import ArgumentParser
import Chain
import CommandSupport
import Terminal

/// `althing send`: a transfer of any asset.
package struct SendCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "send",
        abstract: "Send tokens to an account, or to a CSV list of accounts.",
        discussion: """
            Examples:
              althing send bob 12.5alt --from alice
              althing send bob 3gold --from alice
              althing send bob all --from alice
            """)

    @Argument(help: "An address, or the name of a key, contact or committee.")
    var to = ""

    @Argument(
        help: """
            An amount with its asset, like 12.5alt, or all for your whole native balance minus the \
            fee.
            """)
    var amount = ""

    @OptionGroup var payments: PaymentListOptions
    @OptionGroup var options: WriteOptions

    package init() {}

    package func validate() throws {
        guard payments.csv == nil ? !amount.isEmpty : to.isEmpty else {
            throw ValidationError("pass a recipient and an amount, or --csv FILE")
        }
    }

    package func run() async throws {
        if let file = payments.csv {
            let builder = try await TransactionBuilder(options)
            return try await PaymentList(file: file, payments.list, builder).send(
                { .transfer(to: $0, asset: $1.asset, amount: $1.amount) },
                available: builder.balance)
        }
        try await Transfer(to: to, amount: amount, options: options).send()
    }
}
