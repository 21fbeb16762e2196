import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

/// `althing block`: finalized blocks.
package struct BlockCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "block", abstract: "Show blocks.", subcommands: [Show.self, List.self])

    package init() {}

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show one block.",
            discussion: "Example:\n  althing block show latest")

        @Argument(help: "A height, a hash, or latest.")
        var block = "latest"

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let client = try options.client()
            let block = try await client.unverified(Routes.block, block).marked
            let seats =
                options.showsNames
                ? await SeatNames(of: [(block.epoch, block.height)], client) : SeatNames()
            options.output.show(block, id: "\(block.hash)") { lines(block.value, seats) }
        }

        private func lines(_ block: BlockJSON, _ seats: SeatNames) -> [Line] {
            var lines: [Line] = [
                .title("block \(block.height)"), .field("time", WhenText.print(at: block.timeMs)),
                .field("proposer", seats.name(of: block.proposer, in: block.epoch)),
            ]
            if let finalization = block.finalization {
                let share = seats.share(of: finalization.power, in: block.epoch)
                let power = share.map { " with \($0) of the voting power" } ?? ""
                lines += [
                    .field("signed by", "\(finalization.signers.count) validators\(power)"),
                    .more("in view \(finalization.view)").verbose,
                ]
            }
            lines.append(.field("hash", "\(block.hash)"))
            lines +=
                [
                    .field("epoch", "\(block.epoch), view \(block.view)"),
                    .field("parent", "\(block.parentHash)"),
                    .field("state root", "\(block.stateRoot)"),
                    .field("gas used", "\(block.gasUsed.value)"),
                ].verbose
            let count = block.transactions.value
            lines.append(.field("contains", "\(count) transaction\(count == 1 ? "" : "s")"))
            return lines + block.txs.map { .more("\($0)") }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List the newest blocks.",
            discussion: "Example:\n  althing block list")

        @Option(help: "The maximum number of results.")
        var limit = 20

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let client = try options.client()
            let list = try await client.unverifiedList(Routes.blocks, limit: limit).marked
            let seats =
                options.showsNames
                ? await SeatNames(of: list.map { ($0.epoch, $0.height) }, client) : SeatNames()
            options.output.show(
                list: list, id: { "\($0.height)" }, header: ["height", "time", "proposer", "txs"],
                verboseHeader: ["view", "gas", "hash"]
            ) { block in
                [
                    "\(block.height)", WhenText.time(block.time),
                    seats.name(of: block.proposer, in: block.epoch), "\(block.transactions.value)",
                    "\(block.view)", "\(block.gasUsed.value)", "\(block.hash)",
                ]
            }
        }
    }
}
