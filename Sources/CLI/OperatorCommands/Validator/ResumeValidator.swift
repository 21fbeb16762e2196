import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import Host
import Terminal

extension ValidatorCommand {
    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume",
            abstract:
                "Resume voting after restoring a backup or losing the double-sign record.",
            discussion: """
                With an outdated record, the validator could double-sign and be slashed. This \
                command gets the current view from another validator's node. Your validator then \
                votes immediately, even if the chain is stalled without it, but for a few views it \
                skips votes that could conflict with earlier ones.

                Make sure that no other host runs with this key, now or later. If the chain is \
                stalled, all other validators must be running, because only one of them may have \
                seen your last vote. The command waits for them and lists any that are missing.

                If yours is the only validator, pass the follower with the highest block.

                Example:
                  althing validator resume --node-home ~/v5 --node http://10.0.0.2:7070
                """)

        @Option(help: "The validator's home directory; stop the node first.")
        var nodeHome: String

        @Flag(name: .shortAndLong, help: "Skip the confirmation.")
        var yes = false

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let home = NodeHome(nodeHome)
            try home.requireLocalSigner(otherwise: "run `signer resume` on the signer's machine")
            try home.checkPresent()
            let genesis = try GenesisFile.readChecked(home.genesis)
            let first = try home.readKey(.consensus).publicKey
            try home.whileStopped {}
            let start = ["node", "start", "--home", home.path]
            let rotate = ["validator", "rotate-key", "--node-home", home.path, "--from", "NAME"]
            let point = try await Resumer(
                client: try options.unverifiedClient(),
                keys: try home.consensusKeys.map { try home.readKey($0).publicKey },
                networkKey: try home.readKey(.network).publicKey,
                isOnChain: { $0.genesisHash == genesis.hash }, isQuiet: options.quiet,
                ifRetired: "restore a backup from after the rotation. Without one, start the node, "
                    + "register a new key, and then unjail the validator if necessary:\n  "
                    + Shell.command(start + ["--i-lost-state"]) + "\n  " + Shell.command(rotate)
            ).find(isConfirmed: yes)
            try home.whileStopped {
                try point.write(to: home.signedVotes)
                try home.adopt(home.signedVotes)
            }
            let key = point.key ?? first
            options.output.show(
                JSON.object([
                    "publicKey": .string(key.hex), "epoch": .number(point.mark.epoch.value),
                    "view": .number(point.mark.first.value),
                ]), id: key.hex
            ) { [.success(point.summary), .sentence("next: " + Shell.command(start)).hint] }
        }
    }
}
