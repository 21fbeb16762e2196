import Foundation
import GenesisTool
import Harness

/// The finality latency that remote signers add, in alternating runs with local keys. Every
/// validator has a signer, so that no quorum forms without one.
struct SignerFigures {
    let latency: LatencyFigures
    let rounds: Int

    func measure(into report: inout Report) async throws {
        var (local, remote) = (Report(isQuick: false), Report(isQuick: false))
        for _ in 0..<rounds {
            try await run(isRemote: false, into: &local)
            try await run(isRemote: true, into: &remote)
        }
        report.add(mediansOf: local, "local keys")
        report.add(mediansOf: remote, "remote signers")
    }

    private func run(isRemote: Bool, into report: inout Report) async throws {
        let cluster = try latency.size.cluster(
            latency.program, blockInterval: latency.blockInterval)
        var signers: [ChildProcess] = []
        for home in cluster.homes where isRemote {
            signers.append(try await startSigner(for: home))
        }
        try cluster.startAll()
        try await cluster.wait(for: 3)
        var plan = cluster.transfers
        try await latency.finality(cluster, &plan, into: &report)
        try await cluster.stopAll()
        for signer in signers { await signer.wait(seconds: 0) }
        await cluster.remove()
    }

    /// Moves a validator's key to a signer, as an operator would.
    private func startSigner(for node: NodeHome) async throws -> ChildProcess {
        let (program, environment) = (latency.program.path, ["ALTHING_PASSWORD": "benchmark"])
        func output(_ arguments: String...) async throws -> String {
            try await Command.output(program, arguments, environment: environment)
        }
        let (file, home) = (node.path + ".key", "--home=\(node.path)-signer")
        _ = try await output("validator", "export", file, "--node-home", node.path)
        let listen = "127.0.0.1:\(try FreePorts.take(1)[0])"
        let address = try await output(
            "signer", "init", home, "--genesis", node.genesis, "--import", file, "--listen", listen)
        let client = try await output("signer", "connect", address, "--node-home", node.path)
        _ = try await output("signer", "allow", "node", client, home)
        return try ChildProcess(
            [program, "signer", "start", home], environment: environment, output: .nullDevice)
    }
}
