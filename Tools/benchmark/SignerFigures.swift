import Foundation
import GenesisTool
import Harness
import Terminal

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
        let signers = try isRemote ? cluster.homes.map(startSigner) : []
        try cluster.startAll()
        try await cluster.wait(for: 3)
        var plan = cluster.transfers
        try await latency.finality(cluster, &plan, into: &report)
        try await cluster.stopAll()
        for signer in signers {
            kill(signer.processIdentifier, SIGKILL)
            Cleanup.shared.remove(process: signer.processIdentifier)
        }
        try await cluster.remove()
    }

    /// Moves a validator's key to a signer, as an operator would.
    private func startSigner(for node: NodeHome) throws -> Process {
        let (file, home) = (node.path + ".key", "--home=\(node.path)-signer")
        _ = try output("validator", "export", file, "--node-home", node.path)
        let listen = "127.0.0.1:\(try FreePorts.take(1)[0])"
        let address = try output(
            "signer", "init", home, "--genesis", node.genesis, "--import", file, "--listen", listen)
        let client = try output("signer", "connect", address, "--node-home", node.path)
        _ = try output("signer", "allow", "node", client, home)
        let signer = try launch(["signer", "start", home], output: Pipe())
        Cleanup.shared.add(process: signer.processIdentifier)
        return signer
    }

    private func output(_ arguments: String...) throws -> String {
        let pipe = Pipe()
        let process = try launch(arguments, output: pipe)
        let bytes = pipe.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            throw CommandError("benchmark.signer", "failed: " + Shell.command(arguments))
        }
        return String(decoding: bytes.dropLast(), as: UTF8.self)
    }

    private func launch(_ arguments: [String], output: Pipe) throws -> Process {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: latency.program.path)
        process.arguments = arguments
        process.environment = ["ALTHING_PASSWORD": "benchmark"]
        (process.standardOutput, process.standardError) = (output, FileHandle.nullDevice)
        try process.run()
        return process
    }
}
