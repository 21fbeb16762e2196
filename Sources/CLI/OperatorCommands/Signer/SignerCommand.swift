import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import KeyTool
import Node
import Storage
import Terminal
import Texts

/// `althing signer`: keeps a validator's keys and signing record on another machine.
package struct SignerCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "signer", abstract: "Run a remote signer and fail over between nodes.",
        subcommands: [
            Init.self, Connect.self, Allow.self, Start.self, Status.self, Promote.self,
            Configure.self, Revoke.self, Resume.self, RotateIdentity.self, LinkKey.self,
        ])

    package init() {}

    static func listener(_ text: String, flag: String = "--listen") throws
        -> NodeConfiguration.Endpoint
    {
        let problem = EndpointText.problem(text, isListener: true)
        guard problem == nil, let endpoint = NodeConfiguration.Endpoint(text) else {
            throw ValidationError("\(flag) `\(text)`: \(problem ?? "expected HOST:PORT")")
        }
        return endpoint
    }

    struct Init: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "init", abstract: "Create a signer with password-encrypted keys.",
            discussion: """
                Prints the signer's address, which `signer connect` needs.

                Example:
                  althing signer init --home ~/signer --genesis genesis.json
                """)

        @Option(help: "The chain's genesis file, or its draft.")
        var genesis: String

        @Option(help: "The private address on which the signer accepts nodes.")
        var listen = "127.0.0.1:26659"

        @Option(help: "Take the keys and the password of a file from `validator export`.")
        var `import`: String?

        @OptionGroup var home: SignerHome
        @OptionGroup var password: PasswordOptions

        func run() throws {
            let (endpoint, chain) = (try listener(listen), try GenesisFile.read(genesis))
            try checkUnused()
            var keys = SignerKeys()
            var secret: [UInt8] = []
            let transfer = try `import`.map { file in
                try ValidatorTransfer(file: file) {
                    let passwords = try password.passwords(for: file)
                    secret = passwords.first ?? []
                    return passwords
                }
            }
            if let transfer {
                try transfer.check(genesisHash: chain.hash)
                keys.consensus = [transfer.seed, transfer.nextSeed].compactMap(\.self)
                keys.network = transfer.networkSeed
            } else {
                secret = try password.newPassword(for: home.keysFile)
            }
            let id = SigningKey(seed: keys.identity).publicKey
            let settings = SignerSettings(chainID: chain.chainID, id: id, listen: endpoint)
            try create(settings, keys, password: secret, record: transfer?.record ?? [])
            Console.write(settings.address)
            Console.note("back up \(home.keysFile) and \(home.settingsFile), but no other file")
            if let file = `import` {
                Console.note("delete \(file): importing it again could cause double-signing")
            }
            Console.note(
                "next, on the node: "
                    + Shell.command(["signer", "connect", settings.address, "--node-home", "HOME"]))
        }

        private func checkUnused() throws {
            let nodeSettings = NodeHome(home.path).configuration
            let files = [home.keysFile, home.record, home.settingsFile, nodeSettings]
            guard let file = files.first(where: { access($0, F_OK) == 0 }) else { return }
            throw CommandError(
                "signer.exists", "\(file) already exists; nothing was changed",
                hint: "choose another --home", exit: .refused)
        }

        private func create(
            _ settings: SignerSettings, _ keys: SignerKeys, password: [UInt8], record: [UInt8]
        ) throws {
            try? DurableFile.createDirectory(home.path)
            try home.whileLocked {
                try checkUnused()
                do {
                    try home.write(record, to: home.record)
                    var file = try SignedVoteFile(
                        path: home.record, on: SystemFiles(), createIfMissing: false)
                    // This mark restricts nothing, but tells a new record from a truncated one.
                    file.prune(instance: .zero, through: .zero)
                    try home.save(keys, password: password)
                    try home.save(settings)
                } catch {
                    for file in [home.keysFile, home.record] { unlink(file) }
                    throw error
                }
            }
        }
    }

    struct Configure: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "configure", abstract: "Set up automatic failover and monitoring.",
            discussion: "Example:\n  althing signer configure --failover automatic --home ~/signer")

        enum Failover: String, CaseIterable, ExpressibleByArgument {
            case automatic, manual
        }

        @Option(help: "Whether the signer promotes a standby when the active node fails.")
        var failover: Failover?

        @Option(help: "A private HOST:PORT for /metrics, /healthz and /livez, or none.")
        var metricsListen: String?

        @Option(help: "The metric prefix, if your nodes' metrics.namespace is not althing.")
        var metricsNamespace: String?

        @OptionGroup var home: SignerHome

        func run() throws {
            guard metricsNamespace.map(SignerSettings.isNamespace) ?? true else {
                throw ValidationError("--metrics-namespace takes letters, digits and _")
            }
            let settings = try home.edit { settings in
                if let failover { settings.failsOver = failover == .automatic }
                if let text = metricsListen {
                    settings.metrics =
                        text == "none" ? nil : try listener(text, flag: "--metrics-listen")
                }
                guard settings.metrics?.port != settings.listen.port else {
                    throw ValidationError("--metrics-listen must not use the signing port")
                }
                settings.metricsNamespace = metricsNamespace ?? settings.metricsNamespace
                return settings
            }
            Console.write([
                .field("failover", "\(settings.failover)"),
                .field("metrics", "\(settings.metrics?.description ?? "none")"),
            ])
            if metricsListen ?? metricsNamespace != nil, home.isLocked {
                Console.note("restart the signer to apply the metrics settings")
            }
        }
    }

    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume", abstract: "Run `validator resume` on the signer's home.",
            discussion:
                "Example:\n  althing signer resume --home ~/signer --node http://10.0.0.2:7070")

        @Option(help: "Another validator's API, or a follower's if yours is the only validator.")
        var node: String?

        @OptionGroup var home: SignerHome
        @OptionGroup var resume: ResumeOptions

        func run() async throws {
            let client = try node.map { try Client(base: $0, patience: 30) }
            Console.write(try await resume.run(in: home, asking: client).summary)
            Console.note("next: " + home.command("start"))
        }
    }

    struct RotateIdentity: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate-identity",
            abstract: "Replace the validator's network key after a node was compromised.",
            discussion: """
                Stop the signer first. Peers reject your votes until you register the new key.

                Example:
                  althing signer rotate-identity --home ~/signer
                """)

        @OptionGroup var home: SignerHome
        @OptionGroup var password: PasswordOptions

        func run() throws {
            _ = try home.settings()
            try home.whileLocked {
                var (keys, secret) = try home.unlock(password)
                keys.network = SignerKeys.newSeed()
                unlink(home.session)
                try home.save(keys, password: secret)
                Console.write(keys.networkKey.hex)
            }
            Console.note(
                "next: back up \(home.keysFile), start the signer, and register the key: "
                    + Shell.command([
                        "validator", "edit", "--network-home", "HOME", "--from", "NAME",
                    ]))
        }
    }
}
