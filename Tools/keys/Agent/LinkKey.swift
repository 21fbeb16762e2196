import ArgumentParser
import Chain
import Cryptography
import Foundation
import Terminal

struct LinkKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "link", abstract: "Use a key in a smart card or HSM, through an SSH agent.",
        discussion: """
            The agent must hold an Ed25519 or P-256 key. Anyone who can reach its socket can \
            request signatures, so start a separate agent for this key and never forward it.

            Example: althing keys link card --agent ~/.althing/agent
            """)

    @Argument(help: "A name for the key.") var name: String
    @Option(help: ArgumentHelp("The SSH agent's socket.", valueName: "path")) var agent: String
    @Option(help: "Which key, if the agent has several, as `ssh-add -l` prints it.")
    var fingerprint: String?
    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func run() throws {
        let store = try keystore.keystore()
        try store.checkIsFree(name)
        let agent = SSHAgent(socket: URL(fileURLWithPath: Home.expanded(agent)).path)
        let key = try agent.choose(fingerprint: fingerprint)
        if agent.isLoginAgent {
            Console.note(
                "warning: this agent is your $SSH_AUTH_SOCK, so any server to which you forward "
                    + "it can sign your transactions")
        }
        _ = try agent.sign(Digest(.message, SecureRandom.bytes(count: 32)).bytes, with: key)
        let view = KeyView(
            try store.add(KeyFile(key, agent: agent.socket), as: name), prefix: keystore.prefix)
        try output.deliver(view, id: view.id, fields: view.fields)
        output.note(
            "add it to an account with `account authority`, together with a backup key: a "
                + "device has no recovery phrase")
    }
}
