import ArgumentParser
import Chain
import CommandSupport
import Foundation
import KeyTool
import Terminal

extension DevnetCommand {
    struct Faucet: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "faucet", abstract: "Send test tokens to an account.",
            discussion: "Example:\n  althing devnet faucet alice 500alt")

        @Argument(help: "An address, or the name of a key.")
        var account: String

        @Argument(help: "An amount like 500alt.")
        var amount = "1000alt"

        @OptionGroup var options: DevnetOptions

        func run() async throws {
            let devnet = try options.devnet()
            let chain = try await chainInfo(of: devnet)
            // The keys of people are in another home than the faucet's.
            let address = chain.text(try chain.address(account, home: devnet.path))
            // The faucet's home has no genesis, and a pin there would outlast a reset.
            var words = [
                "--from", DevnetFounder.faucet, "--yes", "--no-verify",
                "--home", "\(devnet.path)/\(DevnetFounder.faucet)", "--node", devnet.nodes[0].api,
            ]
            if let format = options.output.output { words += ["--output", format.rawValue] }
            if options.output.quiet { words.append("--quiet") }
            do {
                try await Transfer(to: address, amount: amount, options: .parse(words)).send()
            } catch let error as CommandError
                where error.code == "tx.unsettled" && error.hint?.contains("--memo") == true
            {
                // The faucet has no memo, and `tx wait` would not find its journal.
                throw CommandError(
                    error.code, error.message,
                    hint: "nothing was sent; to send more, choose another amount", exit: error.exit)
            }
        }

        private func chainInfo(of devnet: Devnet) async throws -> ChainInfo {
            do {
                return try await ChainInfo(Client(base: devnet.nodes[0].api))
            } catch let error as CommandError where error.code == "node.unreachable" {
                throw CommandError(
                    error.code, error.message, hint: devnet.startHint, exit: error.exit)
            }
        }
    }
}
