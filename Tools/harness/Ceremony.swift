import Foundation

/// Creates a development network through the CLI, by the steps of a real launch.
public struct Ceremony {
    private let program: String
    private let folder: String

    /// - Parameter folder: receives `genesis.json`, the clients' keys and the validators' homes.
    public init(program: String, folder: String) {
        self.program = program
        self.folder = folder
    }

    /// Returns validators of equal power, none of which runs yet.
    ///
    /// - Parameters:
    ///   - ports: each validator's P2P port. Its API port is 100 higher.
    ///   - parameters: each NAME=VALUE.
    ///   - accounts: the names of the keys to create and fund.
    public func found(
        ports: Range<Int>, parameters: [String], accounts: [String]
    ) async throws -> [TestNode] {
        let genesis = folder + "/genesis.json"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try await run("genesis", "new", "--chain-id", "trial", "--kind", "dev", "--output", genesis)
        for each in parameters { try await run("genesis", "set", each, "--genesis", genesis) }
        for name in accounts { try await fund(name, "1000000alt", in: genesis) }
        var nodes: [TestNode] = []
        for port in ports {
            let (peer, api) = ("127.0.0.1:\(port)", "127.0.0.1:\(port + 100)")
            let node = TestNode(nodes.count + 1, in: folder, program: program, apiPort: port + 100)
            let entry = node.home + ".entry.json"
            try await run(
                "init", "--home", node.home, "--moniker", node.name, "--peer-address", peer,
                "--api-address", api)
            try await fund(node.name, "1000alt", in: genesis)
            try await run(
                "genesis", "entry", "--home", node.home, "--keys", folder, "--operator", node.name,
                "--genesis", genesis, "--self-bond", "100000alt", "--moniker", node.name,
                "--endpoint", peer, "--output", entry)
            try await run("genesis", "add-validator", entry, "--genesis", genesis)
            nodes.append(node)
        }
        try await run("genesis", "check", "--genesis", genesis)
        for node in nodes { try await run("init", "--home", node.home, "--genesis", genesis) }
        return nodes
    }

    private func fund(_ name: String, _ amount: String, in genesis: String) async throws {
        try await run("keys", "new", name, "--home", folder, "--unencrypted")
        try await run(
            "genesis", "add-account", name, amount, "--home", folder, "--genesis", genesis)
    }

    private func run(_ arguments: String...) async throws {
        try await Command.output(program, arguments + ["-q"])
    }
}
