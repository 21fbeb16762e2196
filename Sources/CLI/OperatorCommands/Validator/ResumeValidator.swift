import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import Terminal

extension ValidatorCommand {
    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume",
            abstract: "Resume signing after a lost or outdated signing record, or a duplicate key.",
            discussion: """
                Make sure that no other host runs with this key, now or later.

                The command asks another validator's node how far the key can have voted, and \
                your validator then votes in this epoch. If the chain is stalled, all other \
                validators must be running. If yours is the only validator, pass the follower \
                with the highest block.

                Without a node, the validator sits out this epoch, and a chain's only validator \
                continues from its own data.

                Example:
                  althing validator resume --node-home ~/v5 --node http://10.0.0.2:7070
                """)

        @Option(help: "The home directory of the stopped node, or of its remote signer.")
        var nodeHome: String

        @OptionGroup var resume: ResumeOptions
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let home = NodeHome(nodeHome)
            let isSigner = home.exists(HomeEntry.sealedKeys.path(in: home.path))
            let client = try await witness(for: home)
            let result =
                try await isSigner
                ? resume.run(in: SignerHome.parse(["--home", home.path]), asking: client)
                : resume.run(in: home, asking: client, isQuiet: options.quiet)
            let key = result.key?.hex
            options.output.show(
                JSON.object([
                    "publicKey": key.map(JSON.string) ?? .null,
                    "epoch": result.mark.map { .number($0.epoch.value) } ?? .null,
                    "view": result.mark.map { .number($0.first.value) } ?? .null,
                ]), id: key ?? ""
            ) {
                let start = [isSigner ? "signer" : "node", "start", "--home", home.path]
                return [.success(result.summary), .sentence("next: " + Shell.command(start)).hint]
            }
        }

        /// A node that the operator named must answer. The profile's counts only if it does.
        private func witness(for home: NodeHome) async throws -> Client? {
            let client = try options.unverifiedClient()
            guard options.node == nil else { return client }
            guard resume.genesis == nil else { return nil }
            guard ProcessInfo.processInfo.environment["ALTHING_NODE", default: ""].isEmpty,
                let chain = try? GenesisFile.read(home.genesis)
            else { return client }
            let status = try? await client.unverified(Routes.status).marked.value
            return status?.chainID == chain.chainID.text ? client : nil
        }
    }
}
