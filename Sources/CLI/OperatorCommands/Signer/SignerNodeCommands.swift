import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import Node
import Terminal

// The commands that pair nodes with a signer and choose the active one.
extension SignerCommand {
    struct Connect: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "connect", abstract: "Configure a stopped node to use a remote signer.",
            discussion: """
                Run this on the node's machine. Prints the client ID, which `signer allow` needs.

                Example:
                  althing signer connect SIGNER-ADDRESS --node-home ~/standby
                """)

        @Argument(help: "The signer's ID@HOST:PORT, from `signer init` or `signer status`.")
        var address: String

        @Option(help: "The node's home directory.")
        var nodeHome: String

        func run() throws {
            let home = NodeHome(nodeHome)
            var settings = try home.settings()
            let key = OperationsSettings.signerKey
            if let problem = settings.set(key, to: address)
                ?? (address.isEmpty ? "the address is empty" : nil)
            {
                throw ValidationError(problem)
            }
            try home.whileStopped {
                if !home.exists(home.file(of: .signerClient)) { try prepare(home) }
                try NodeSettings.change(key, to: address, in: home)
            }
            let id = try home.readKey(.signerClient).publicKey.hex
            Console.write(id)
            Console.note(
                "next, on the signer: "
                    + Shell.command(["signer", "allow", "NAME", id, "--home", "HOME"]))
        }

        /// A founder has not voted yet, and a jailed validator's votes may have been pruned.
        private func hasRegisteredKey(_ home: NodeHome) -> Bool {
            let founders = try? GenesisFile.read(home.genesis).validatorSet()
            let remembered = try? GivenText.read(file: HomeFolder(path: home.path).validator)
            return (try? SignerRecord.lastVote(in: home.signedVotes)) != nil
                || home.localPublicKeys.contains {
                    founders?.index(of: $0) != nil || remembered?.contains($0.hex) == true
                }
        }

        private func prepare(_ home: NodeHome) throws {
            try home.makeFolders()
            // A home without a record was restored from a backup, possibly the validator's.
            if home.exists(home.tombstone) || !home.exists(home.signedVotes) {
                // The signer has the validator's network key now, and a standby needs its own.
                try home.archive(.network)
                try home.writeKey(.network, seed: SignerKeys.newSeed())
                Console.note(
                    "once the validator votes again, `doctor` lists the plaintext keys to delete")
            } else if hasRegisteredKey(home) {
                throw CommandError(
                    "signer.local_key",
                    "this node has a validator's local key, which it would stop using",
                    hint: "export the key, and pass the file to `signer init --import`: "
                        + Shell.command(["validator", "export", "FILE", "--node-home", home.path]),
                    exit: .refused)
            }
            try home.writeKey(.signerClient, seed: SignerKeys.newSeed())
        }
    }

    struct Allow: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "allow",
            abstract: "Allow a node: the first as active, others as standbys.",
            discussion: "Example:\n  althing signer allow standby CLIENT-ID --home ~/signer")

        @Argument(help: "A name for the node.")
        var name: String

        @Argument(help: "The client ID from `signer connect`.")
        var id: String

        @OptionGroup var home: SignerHome

        func run() throws {
            guard name.wholeMatch(of: /[a-zA-Z0-9][a-zA-Z0-9._-]{0,39}/) != nil else {
                throw ValidationError("a name has up to 40 letters, digits, dots and dashes")
            }
            guard let key = PublicKey(hex: id.trimmingInvisible.lowercased()) else {
                throw ValidationError("a client ID has 64 hexadecimal digits")
            }
            let client = SignerSettings.Client(name: name, id: key)
            let active = try home.edit { settings in
                guard key != settings.id else {
                    throw ValidationError(
                        "that is the signer's ID; pass the one from `signer connect`")
                }
                guard !settings.nodes.contains(client) else { return settings.active }
                if let other = settings.nodes.first(where: { $0.name == name || $0.id == key }) {
                    throw CommandError(
                        "signer.node_exists",
                        "the node \(printable(other.name)) has this name or ID",
                        hint: "choose another name or, to replace that node, first run: "
                            + home.command("revoke", other.name),
                        exit: .refused)
                }
                if settings.nodes.isEmpty { settings.active = name }
                settings.nodes.append(client)
                return settings.active
            }
            Console.write("\(name) is \(active == name ? "the active node" : "a standby")")
        }
    }

    struct Promote: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "promote", abstract: "Fail over to a standby, and fence the active node.",
            discussion: """
                Safe whether or not the active node is still running. Neither the signer nor the \
                nodes need a restart.

                Example:
                  althing signer promote standby --home ~/signer
                """)

        @Argument(help: "The node's name from `signer allow`.")
        var name: String

        @Flag(help: "Promote the node even if it is unreachable or behind.")
        var force = false

        @OptionGroup var home: SignerHome

        func run() throws {
            let current = try home.settings()
            try current.require(name)
            if !force, current.active != name { try checkReady() }
            let previous = try home.edit { settings in
                try settings.require(name)
                defer { settings.active = name }
                return settings.active
            }
            guard previous != name else {
                return Console.write("\(name) is the active node already; nothing changed")
            }
            Console.write("\(name) is the active node")
            Console.note("check that `node status` on that node shows it voting")
        }

        private func checkReady() throws {
            guard home.isLocked else {
                return Console.note("warning: the signer is stopped, so the node was not checked")
            }
            let duplicate = SignerMonitor.Cause.keyInUse.rawValue
            if let problem = home.snapshot?.problems.first(where: { $0.cause == duplicate }) {
                throw CommandError(
                    "validator.key_in_use", problem.message, hint: problem.advice, exit: .refused)
            }
            var state: NodeContact.State?
            // A node that has just changed its role needs a moment to reload.
            for _ in 0..<25 {
                state = home.snapshot?[name]?.state
                if state == .ready { return }
                usleep(200_000)
            }
            guard state != .connected else {
                return Console.note("warning: \(name) does not report whether it is synced")
            }
            throw CommandError(
                "signer.node_not_ready",
                (state.map { "\(name) \($0.explanation)" }
                    ?? "the signer does not report on \(name)") + "; nothing was changed",
                hint: "check the node with `doctor`, or fence the active node anyway: "
                    + home.command("promote", name, "--force"), exit: .refused)
        }
    }

    struct Revoke: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "revoke", abstract: "Remove a node's access to the signer.",
            discussion: "Example:\n  althing signer revoke standby --home ~/signer")

        @Argument(help: "The node's name from `signer allow`.")
        var name: String

        @OptionGroup var home: SignerHome

        func run() throws {
            let active = try home.edit { settings in
                try settings.require(name)
                settings.nodes.removeAll { $0.name == name }
                if settings.active == name { settings.active = nil }
                return settings.active
            }
            Console.write("revoked \(name)")
            Console.note("back up \(home.settingsFile) again: older copies still allow this node")
            guard active == nil else { return }
            Console.note(
                "warning: no node is active, so the validator does not vote: "
                    + home.command("promote", "NAME"))
        }
    }
}
