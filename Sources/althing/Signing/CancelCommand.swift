import API
import ArgumentParser
import Chain
import Codec
import Terminal

extension TransactionCommand {
    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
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

        func run() async throws {
            let (client, chain) = try await options.client.connect()
            var target = try await read(client, chain)
            guard
                try options.sender.map({ try chain.address($0, home: options.client.home) })
                    ?? target.sender == target.sender
            else { throw ValidationError("only the file's sender can cancel it; leave out --from") }
            options.sender = options.sender ?? chain.text(target.sender)
            let builder = try await TransactionBuilder(options, isUrgent: true)
            let lanes = try await builder.planner.liveLanes(of: target.sender)
            // A used sequence becomes free again if its lane expires before the file does.
            if let lane = lanes.first(where: { $0.lane == target.lane }),
                lane.validUntil < target.validUntil
            {
                target.sequence = max(target.sequence, lane.sequence.value)
            }
            if let error = CommandError.spent(try await client.simulate(target).code) {
                throw error
            }
            builder.planner.cancelled = target
            try await builder.send(
                [.transfer(to: target.sender, asset: .native, amount: Amount(1))],
                summary: "cancel \(printable(file)) with a transfer to the account itself")
        }

        private func read(_ client: Client, _ chain: ChainInfo) async throws -> Transaction {
            let bytes = try GivenText.bytes(fileOrInput: file, atMost: GivenText.smallBytesMax)
            if let shared = try SharedTransaction(file: file, bytes) {
                // Rejects a file of another chain.
                _ = try await shared.parties(client, chain)
                return shared.transaction
            }
            let all = Submit.transactions(in: bytes)
            guard all.count == 1, let signed = try? SignedTransaction(decoding: all[0]),
                signed.transaction.chainID == chain.chainID
            else {
                throw CommandError(
                    "tx.malformed", "\(file) is not a single transaction of \(chain.chainID)",
                    hint: "name a file that --save or --write-to wrote for one sender", exit: .usage
                )
            }
            return signed.transaction
        }
    }
}
