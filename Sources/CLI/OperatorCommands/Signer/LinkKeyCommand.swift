import ArgumentParser
import Chain
import Cryptography
import Foundation
import Host
import KeyTool
import Terminal

extension SignerCommand {
    struct LinkKey: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "link-key",
            abstract: "Use a consensus key in an HSM, through an SSH agent.",
            discussion: """
                The agent must hold an Ed25519 key. Anyone who can reach its socket can sign votes \
                past the signing record, so start a separate agent and never forward it.

                Example:
                  althing signer link-key --agent /run/althing-agent/socket --home ~/signer
                """)

        /// A block needs two signatures in sequence.
        private static let slowMilliseconds = 50
        private static let samples = 5

        @Option(help: ArgumentHelp("The SSH agent's socket.", valueName: "path"))
        var agent: String

        @Option(help: "Which key, if the agent has several, as `ssh-add -l` prints it.")
        var fingerprint: String?

        @OptionGroup var home: SignerHome

        func run() throws {
            let known = try home.settings().linkedKeys
            let agent = SSHAgent(socket: URL(fileURLWithPath: Home.expanded(agent)).path)
            guard let key = try agent.choose(fingerprint: fingerprint).ed25519 else {
                throw CommandError(
                    "agent.key_missing", "a consensus key must be an Ed25519 key, not P-256",
                    hint: "generate an Ed25519 key on the device", exit: .refused)
            }
            let linked = LinkedKey(key: key, agent: agent.socket)
            let milliseconds = try measure(linked)
            try home.edit { settings in
                // A known key keeps its place, so that only its socket changes.
                if let index = settings.linkedKeys.firstIndex(where: { $0.key == key }) {
                    settings.linkedKeys[index] = linked
                } else if settings.linkedKeys.count < LinkedKey.countMax {
                    settings.linkedKeys.append(linked)
                } else {
                    throw CommandError(
                        "signer.refused", "a signer can link \(LinkedKey.countMax) keys at most",
                        hint: "remove retired keys from \(home.settingsFile)", exit: .refused)
                }
            }
            Console.write(key.hex)
            Console.note(
                milliseconds > Self.slowMilliseconds
                    ? "warning: a signature takes \(milliseconds) ms, and a block needs two. Above "
                        + "\(Self.slowMilliseconds) ms, the validator slows blocks or misses votes"
                    : "a signature takes \(milliseconds) ms")
            if agent.isLoginAgent {
                Console.note(
                    "warning: this agent is your $SSH_AUTH_SOCK, so any server to which you "
                        + "forward it can get your validator slashed")
            }
            if home.isLocked, !isServed(key) {
                Console.note("warning: the running signer has not loaded the key; restart it")
            }
            guard !known.contains(where: { $0.key == key }) else {
                return Console.note(
                    "this key was already linked; the agent offers a new key on the device only "
                        + "after you restart it")
            }
            Console.note(
                "next: back up \(home.settingsFile). If the validator exists, register the key on "
                    + "its active node: "
                    + Shell.command([
                        "validator", "rotate-key", "--node-home", "HOME", "--from", "NAME",
                    ]))
        }

        private func isServed(_ key: PublicKey) -> Bool {
            for _ in 0..<30 {
                if home.snapshot?.keys.contains(key.hex) == true { return true }
                usleep(100_000)
            }
            return false
        }

        /// The median time of a signature, in milliseconds.
        private func measure(_ key: LinkedKey) throws -> Int {
            let times = try (0..<Self.samples).map { _ in
                try ContinuousClock().measure {
                    _ = try key.sign(Digest(.message, SecureRandom.bytes(count: 32)).bytes)
                }
            }
            return Int((times.sorted()[Self.samples / 2] / .milliseconds(1)).rounded(.up))
        }
    }
}
