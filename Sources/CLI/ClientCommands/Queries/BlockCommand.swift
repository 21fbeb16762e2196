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
            let block = try await options.client().unverified(Routes.block, block).marked
            options.output.show(block, id: "\(block.hash)") {
                [
                    "height        \(block.height)",
                    "hash          \(block.hash)",
                    "time          \(printable(block.time))",
                    "epoch, view   \(block.epoch), \(block.view)",
                    "proposer      \(block.proposer)",
                    "parent        \(block.parentHash)",
                    "state root    \(block.stateRoot)",
                    "gas used      \(block.gasUsed.value)",
                    "transactions  \(block.transactions.value)",
                ]
                    + [block.finalization].compactMap(\.self).map {
                        "finalized     view \($0.view), power \($0.power?.description ?? "-"), "
                            + "\($0.signers.count) signers"
                    } + block.txs.map { "  \($0)" }
            }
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
            let list = try await options.client().unverifiedList(Routes.blocks, limit: limit).marked
            options.output.show(
                list: list, id: { "\($0.height)" },
                header: ["height", "time", "view", "proposer", "txs", "gas", "hash"]
            ) { block in
                [
                    "\(block.height)", printable(block.time), "\(block.view)", "\(block.proposer)",
                    "\(block.transactions.value)", "\(block.gasUsed.value)", "\(block.hash)",
                ]
            }
        }
    }
}
