import Foundation
import Harness

/// The signer's own record, without which a validator might vote twice.
enum SignerScenarios {
    static let all = [
        Scenario(
            "lost-signer-record", "the signing record is gone: no vote (S41)", body: lostRecord),
        Scenario(
            "lost-everything", "Resumed without a node: no vote before the next epoch (S14)",
            body: lostEverything),
        Scenario(
            "restored-backup", "one of three comes from a backup, and the chain stood still for it",
            body: restoredBackup),
    ]

    private static func lostRecord(_ trial: Trial) async throws -> String {
        let network = try await trial.runningNetwork()
        try await network.rise(by: 3)
        let node = network.node(4)
        try await node.stop()
        let kept = node.home + "/kept-signed-votes"
        let files = FileManager.default
        try files.moveItem(atPath: node.signedVotes, toPath: kept)
        try await requireRefusal(of: node, code: 6, naming: [node.signedVotes, "hint:"])
        // The same key on another host: neither a record nor data.
        try files.moveItem(atPath: node.data, toPath: node.home + "/kept-data")
        try await requireRefusal(of: node, code: 6, naming: [node.signedVotes, "hint:"])
        try? files.removeItem(atPath: node.data)
        try files.moveItem(atPath: node.home + "/kept-data", toPath: node.data)
        try files.moveItem(atPath: kept, toPath: node.signedVotes)
        let file = try DamagedFile(node.signedVotes)
        try file.write(
            flipping: trial.random.below(file.bytes.count / 2), bit: trial.random.below(8))
        try await requireRefusal(
            of: node, code: 6, naming: ["signing record", node.signedVotes, "hint:"])
        try file.write(file.bytes)
        try node.start()
        try await network.awaitBlock(of: node)
        return
            "refused beside its data, without, and with a flipped bit; back with the record; "
            + (try await network.checkHealth())
    }

    private static func lostEverything(_ trial: Trial) async throws -> String {
        let network = try await trial.runningNetwork(epochLength: 60)
        try await network.rise(by: 5)
        let node = network.node(4)
        let seat = try await node.answer("its seat") { await $0.status()?.validator.index }
        try await node.stop(by: SIGKILL)
        for path in [node.signedVotes, node.data] {
            try FileManager.default.removeItem(atPath: path)
        }
        try await requireRefusal(of: node, code: 6, naming: ["althing validator resume"])
        try await Command.output(
            network.program, ["validator", "resume", "--node-home", node.home, "--yes"])
        try node.start()
        try await network.rise(by: 2)
        let first = try await network.height() + 1
        // The record keeps the silence across a restart.
        try await node.stop(by: SIGKILL)
        try node.start()
        // It was away for most of the epoch that was under way, and is jailed at its end.
        try await network.awaitBlock(of: node, within: 180)
        let last = try await network.height(of: [node])
        try await network.reach(last)
        let blocks = try await network.node(1).blocks(from: first, through: last)
        let own = blocks.filter { $0.proposer == seat }
        try require(
            own.allSatisfy { $0.epoch > 0 }, "\(node.name) led in the epoch that it had forgotten")
        try require(!own.isEmpty, "\(node.name) never led again")
        return "silent until height \(own[0].height), where epoch \(own[0].epoch) had begun; "
            + (try await network.checkHealth())
    }

    private static func restoredBackup(_ trial: Trial) async throws -> String {
        let network = try await trial.network(epochLength: 10_000, validators: 3)
        try await network.startAll()
        try await network.rise(by: 5)
        let node = network.node(3)
        let others = network.others(than: node)
        try await node.stop()
        let files = FileManager.default
        let backup = node.home + "-backup"
        try files.copyItem(atPath: node.home, toPath: backup)
        try node.start()
        try await network.rise(by: 10)
        try await node.stop(by: SIGKILL)
        try files.removeItem(atPath: node.home)
        try files.moveItem(atPath: backup, toPath: node.home)
        // On a development chain a validator listens for no time before it votes.
        node.extraArguments = ["--set", "signer.watchMilliseconds=20000"]
        try await requireRefusal(
            of: node, code: 70, naming: ["restored from a backup", "althing validator resume"])
        let height = try await network.height(of: others)
        try await pause(milliseconds: 3_000)
        try require(
            try await network.height(of: others) <= height + 1, "two of three went on alone")
        try await Command.output(
            network.program,
            [
                "validator", "resume", "--node-home", node.home, "--node", others[0].api.base,
                "--yes",
            ])
        try node.start()
        let milliseconds = try await network.reach(height + 10, within: 180)
        return "10 blocks \(milliseconds) ms after the start; "
            + (try await network.checkHealth(tolerated: ["the node stopped:"]))
    }
}
