import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import Node
import Terminal

/// One validator of a devnet: the home of an ordinary node.
struct DevnetNode: Sendable {
    /// From 1.
    let number: Int
    let home: NodeHome
    /// What the node printed, of all its runs.
    let log: String
    /// Its network key.
    let key: PublicKey
    let settings: NodeConfiguration
    /// The API's address, which `up --listen` may override.
    let listen: NodeConfiguration.Endpoint
    /// The node's command line, without the binary.
    let arguments: [String]

    init(number: Int, in devnet: String, listen host: String? = nil) throws {
        self.number = number
        home = NodeHome("\(devnet)/validator\(number)")
        log = "\(devnet)/logs/validator\(number)"
        key = try home.readKey(.network).publicKey
        settings = try NodeSettings.load(home.configuration, environment: [:])
        listen = .init(host: host ?? settings.api.host, port: settings.api.port)
        arguments =
            NodeProcess.words + [
                home.path, "--log-format", "text", "--set",
                "development.conditions=\(DevnetClock.file(in: devnet))",
            ] + (host == nil ? [] : ["--set", "api.listen=\(listen)"])
    }

    static func number(named name: String) -> Int? {
        name.wholeMatch(of: /validator([1-9][0-9]?)/).flatMap { Int($0.1) }
    }

    var name: String { "validator\(number)" }
    var api: String {
        listen.host == "0.0.0.0" ? "http://127.0.0.1:\(listen.port)" : "http://\(listen)"
    }

    /// - Throws: if another program has one of its ports.
    func checkPorts() throws {
        for endpoint in [settings.listen, settings.api] where !LocalPort.isFree(endpoint.port) {
            throw CommandError(
                "devnet.port", "port \(endpoint.port), which \(name) needs, is already in use",
                hint: "stop the process that uses it, or create another devnet with --home",
                exit: .refused)
        }
    }

    /// Begins a process that outlives this one.
    func start() throws {
        let file = open(log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw CommandError("file.write", "cannot write \(log)") }
        let output = FileHandle(fileDescriptor: file, closeOnDealloc: true)
        let process = Process.ofThisProgram(arguments)
        // Settings for a node of the user's own are none for these.
        process.environment = ProcessInfo.processInfo.environment.filter {
            !$0.key.hasPrefix("ALTHING_")
        }
        process.standardOutput = output
        process.standardError = output
        try process.run()
    }

    /// Why the last run ended, as far as the log says it.
    var lastWords: String {
        let lines = LogFile(log).lastLines(12)
        return lines.last { $0.hasPrefix("error[") } ?? lines.last ?? "its log is empty"
    }

    /// Nobody waits long for a node on this machine.
    func client() throws -> Client { try Client(base: api, patience: 2) }

    /// What the node says of itself; nil while it does not answer.
    func status() async -> StatusJSON? {
        try? await client().unverified(Routes.status).marked.value
    }

    /// The block of a height; nil if it does not have one, or does not answer.
    func block(at height: Height) async -> BlockHeadJSON? {
        try? await client().unverified(Routes.block, "\(height)").marked.value.first
    }
}

extension Process {
    /// Not begun yet; without input, and in a group of its own, so that what is typed into the
    /// terminal does not end it.
    static func ofThisProgram(_ arguments: [String]) -> Process {
        let process = Process()
        process.executableURL = URL(
            fileURLWithPath: Bundle.main.executablePath ?? CommandLine.arguments[0])
        process.arguments = arguments
        process.standardInput = FileHandle.nullDevice
        return process
    }
}
