import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

extension TransactionCommand {
    package struct Cancel: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Invalidate a saved transaction and all of its copies.",
            discussion: """
                Uses up the file's sequence with a transfer from the account to itself. This needs \
                the account's usual signatures; collect them with --save. Anybody can still submit \
                the file until the cancellation is final.

                Example:
                  althing tx cancel payment.json
                """)

        @Argument(help: "A file from --save or --write-to.") var file: String
        @OptionGroup var options: WriteOptions

        package init() {}

        package func run() async throws {
            try options.refuseCommittee()
            let (client, chain) = try await options.client.connect(signs: true)
            var target = try await TransactionCommand.saved(in: file, client, chain).transaction
            guard
                try options.sender.map({ try chain.address($0, home: options.client.home) })
                    ?? target.sender == target.sender
            else { throw ValidationError("only the file's sender can cancel it; leave out --from") }
            options.sender = options.sender ?? chain.text(target.sender)
            let builder = try await TransactionBuilder(options, isUrgent: true)
            let lanes = try await client.list(
                Routes.lanes, chain.text(target.sender), limit: Limits.allLanesMax)
            // A used sequence becomes free again if its lane expires before the file does.
            if let lane = lanes.first(where: { $0.lane == target.lane }),
                lane.validUntil < target.validUntil
            {
                target.sequence = max(target.sequence, lane.sequence.value)
            }
            try await client.checkIsUsable(
                target, dryRun: try await client.simulate(target).unmarked(.ledgerChecksIt).code)
            if let error = await client.orderError(for: target) { throw error }
            builder.planner.cancelled = target
            try await builder.send(
                [.cancellation(by: target.sender)],
                summary: "cancel \(printable(file)) with a transfer to the account itself")
        }
    }
}

extension Action {
    /// Uses up a sequence and changes nothing else.
    static func cancellation(by sender: Address) -> Action {
        .transfer(to: sender, asset: .native, amount: Amount(1))
    }
}
