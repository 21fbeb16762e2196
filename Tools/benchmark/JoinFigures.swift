import Chain
import Cryptography
import Foundation
import Harness
import Terminal

/// How long `althing node join` takes on a chain with a large state: beside idle validators, beside
/// a full load of transfers, and when it is killed again and again.
struct JoinFigures {
    let program: Program
    let accounts: Int

    private static let kills = 50

    func measure(into report: inout Report) async throws {
        let cluster = try Cluster(program: program, blockInterval: 100, idleInterval: 100)
        try cluster.writeState(accounts: accounts, haveSigned: true)
        try await prune(cluster)
        let idle = try await join(cluster, as: "idle")
        report.add(
            "join", thousandths: idle / 1_000, digits: 1, "s",
            "\(accounts) accounts, from the start of the process until it is ready")
        try await joinUnderKills(cluster, into: &report)
        try await joinUnderLoad(cluster, into: &report)
        await cluster.remove()
    }

    // MARK: The chain

    /// Runs the chain until all have a snapshot, and none the first block, which the genesis alone
    /// does not lead to. No later snapshot takes their time then.
    private func prune(_ cluster: Cluster) async throws {
        let interval = cluster.genesis.parameters.epochLength
        try cluster.startAll(settings: ["disk.keep=small", "snapshots.interval=\(interval)"])
        let watch = Stopwatch()
        for node in cluster.nodes {
            try await node.wait(within: 900, on: watch, every: 200, else: "has no snapshot") {
                () async -> UInt64? in
                let status = try? await cluster.client.json(node.address, "/v1/status")
                return status?["oldestHeight"]?.integer.flatMap { $0 == 1 ? nil : $0 }
            }
        }
        try await cluster.stopAll()
        try cluster.startAll(settings: ["snapshots.interval=0"])
        try await cluster.wait(for: interval)
    }

    // MARK: Joining

    private func run(_ words: [String]) throws -> ChildProcess {
        try ChildProcess([program.path] + words, output: .standardError)
    }

    private func begin(_ cluster: Cluster, as name: String) throws -> ChildProcess {
        try run([
            "node", "join", cluster.addresses[0], "--home", "\(cluster.folder)/\(name)", "--exit",
            "--genesis-hash", cluster.genesis.hash.hex, "--peer-address", "127.0.0.1:0",
            "--api-address", "127.0.0.1:0",
        ])
    }

    /// - Returns: whether it has ended well.
    private func end(of process: ChildProcess) async -> Bool {
        await process.wait(seconds: 600) == .exited(0)
    }

    /// - Returns: how long it took, in microseconds.
    private func join(_ cluster: Cluster, as name: String) async throws -> Int64 {
        let watch = Stopwatch()
        guard try await end(of: begin(cluster, as: name)) else {
            throw CommandError("benchmark.not_ready", "the node has not joined")
        }
        return watch.microseconds
    }

    private func joinUnderKills(_ cluster: Cluster, into report: inout Report) async throws {
        var random = SplitMix(seed: 1)
        for _ in 0..<Self.kills {
            let process = try begin(cluster, as: "killed")
            try await Task.sleep(for: .milliseconds(Int.random(in: 100...2_000, using: &random)))
            await process.wait(seconds: 0)
        }
        let time = try await join(cluster, as: "killed")
        guard try await end(of: run(["db", "check", "--home", cluster.folder + "/killed"])) else {
            throw CommandError("benchmark.damaged", "the node that was killed has a wrong state")
        }
        report.add(
            "join after kills", thousandths: time / 1_000, digits: 1, "s",
            "the run after \(Self.kills) that were killed within 2 s; `db check` passes")
    }

    private func joinUnderLoad(_ cluster: Cluster, into report: inout Report) async throws {
        var plan = cluster.transfers
        let queues = await plan.queues(of: accounts / 5, nodes: cluster.addresses.count, size: 250)
        let load = Load(
            client: cluster.client, addresses: cluster.addresses, window: 6_000,
            microsecondsMax: 90_000_000)
        let watch = Stopwatch()
        let process = try begin(cluster, as: "loaded")
        let result = try await load.run(queues, cluster: cluster)
        guard await end(of: process) else {
            throw CommandError("benchmark.not_ready", "the node has not joined under load")
        }
        report.add(
            "join under load", thousandths: watch.microseconds / 1_000, digits: 1, "s",
            "at most; \(result.accepted) transfers at full speed took "
                + "\(result.last.microseconds / 1_000_000) s of it, on the same cores")
    }
}
