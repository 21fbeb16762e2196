import Foundation
import Harness

/// Faults in the tree files. None may cause a wrong state root or proof.
enum TreeScenarios {
    static let all = [
        Scenario("stale-tree", "tree files are behind or ahead of the database", body: stale),
        Scenario("damaged-tree", "tree files are missing or damaged at startup", body: damaged),
        Scenario("damaged-open-tree", "tree files are damaged while in use", body: damagedOpen),
        Scenario("full-tree-disk", "there is no disk space for tree files", body: fullDisk),
    ]

    private enum Damage: CaseIterable {
        case missing, empty, truncated, flipped, swapped
    }

    private static func stale(_ trial: Trial) async throws -> String {
        try await run(trial) { node, restart in
            let (old, new) = (node.home + "/old-db", node.home + "/new-tree")
            try await node.stop()
            try replace(old, withCopyOf: node.database)
            try await restart("a clean shutdown", .reused)

            try await node.stop(by: SIGKILL)
            try await restart("kill -9", .reused)

            try await node.stop()
            try replace(node.tree, withCopyOf: old + "/tree")
            try await restart("stale files", .reused)

            // A power failure can keep any of the unsynced files.
            try await node.stop()
            for name in try FileManager.default.contentsOfDirectory(atPath: old + "/tree").sorted()
            where name.hasSuffix(".leaves") || trial.random.chance(oneIn: 2) {
                try replace("\(node.tree)/\(name)", withCopyOf: "\(old)/tree/\(name)")
            }
            try await restart("files of different ages", .reused)

            try await node.stop()
            try replace(new, withCopyOf: node.tree)
            try replace(node.database, withCopyOf: old)
            try replace(node.tree, withCopyOf: new)
            try await restart("files ahead of the database", .rebuilt)
        }
    }

    private static func damaged(_ trial: Trial) async throws -> String {
        try await run(trial) { node, restart in
            try await node.stop(by: SIGKILL)
            try FileManager.default.removeItem(atPath: node.tree)
            try await restart("a missing directory", .rebuilt)
            for suffix in [".index", ".leaves"] {
                for damage in Damage.allCases {
                    // After a clean shutdown, every file is in use.
                    try await node.stop()
                    let paths = try files(suffix, of: node).shuffled(using: &trial.random)
                    try apply(damage, to: paths[0], other: paths[1], trial)
                    try await restart("\(damage) \(paths[0])", .rebuilt)
                }
            }
        }
    }

    private static func damagedOpen(_ trial: Trial) async throws -> String {
        try await run(trial) { node, restart in
            // Open files stay readable.
            for path in try files(".leaves", of: node) { unlink(path) }
            try await Holders.check(node, in: restart.network, trial)
            try await node.stop()
            try await restart("deleted open files", .rebuilt)

            for damage in [Damage.truncated, .flipped, .swapped] {
                let (before, paths) = (try node.logSize(), try files(".leaves", of: node))
                for (path, other) in zip(paths, paths.dropFirst()) {
                    try apply(damage, to: path, other: other, flips: 16, trial)
                }
                let isRunning = try await Holders.compareProofs(
                    2_000, of: node, with: restart.network.node(1), trial)
                try require(!isRunning, "\(node.name) does not notice \(damage) files")
                let (ending, said) = (try await node.ending(within: 0), try node.log(after: before))
                try require(
                    ending == .exited(74) && said.contains("the tree file is damaged"),
                    "\(node.name) does not report \(damage) files with exit code 74: \(said)")
                try await restart("\(damage) open files", .rebuilt)
            }
        }
    }

    /// Only the tree's writes fail here. In `full-disk`, the database stops the node first.
    private static func fullDisk(_ trial: Trial) async throws -> String {
        try trial.isolation.require()
        return try await run(trial) { node, restart in
            try await node.stop()
            try await Tool.mount.run("-t", "tmpfs", "-o", "size=512k", "tmpfs", node.tree)
            try await restart("a full disk", .rebuilt)

            try await node.stop()
            try await restart("a shutdown on a full disk", .rebuilt)

            try await Tool.mount.run("-o", "remount,size=32m", node.tree)
            try await Holders.check(node, in: restart.network, trial)
            try await node.stop()
            try await restart("freed disk space", .reused)

            try await node.stop()
            try await Tool.umount.run(node.tree)
            try await restart("the original files", .reused)
        }
    }

    /// Starts the stopped node, and checks its blocks, its proofs and how it got its tree.
    private struct Restart {
        enum Tree { case reused, rebuilt }

        let node: TestNode
        let network: TestNetwork
        let trial: Trial

        func callAsFunction(_ fault: String, _ expected: Tree) async throws {
            let before = try node.logSize()
            try node.start()
            do {
                try await Holders.check(node, in: network, trial)
            } catch let failure as Failure {
                throw Failure("\(fault): \(failure)")
            }
            let isRebuilt = try node.log(after: before).contains("Building the state tree")
            try require(
                isRebuilt == (expected == .rebuilt), "\(fault): the tree was not \(expected)")
        }
    }

    private static func run(
        _ trial: Trial, faults: (TestNode, Restart) async throws -> Void
    ) async throws -> String {
        // No epoch ends, so the restarts jail nobody.
        let network = try await trial.network(epochLength: 10_000)
        try await Holders.add(to: network)
        try await network.startAll()
        let (node, transfers) = (network.node(4), Transfers(network))
        let count = try files(".leaves", of: node).count
        try await transfers.flow {
            try await network.rise(by: 5)
            try await faults(node, Restart(node: node, network: network, trial: trial))
        }
        try await network.awaitBlock(of: node)
        let health = try await network.checkHealth()
        let there = try await transfers.check(on: network.nodes)
        return "\(count) leaf files, identical proofs; \(there); \(health)"
    }

    private static func files(_ suffix: String, of node: TestNode) throws -> [String] {
        let names = try FileManager.default.contentsOfDirectory(atPath: node.tree)
            .filter { $0.hasSuffix(suffix) }
        try require(names.count >= 32, "\(node.name) has only \(names.count) \(suffix) files")
        return names.sorted().map { "\(node.tree)/\($0)" }
    }

    /// Writes in place, so that a node that has the file open reads the damage.
    private static func apply(
        _ damage: Damage, to path: String, other: String, flips: Int = 1, _ trial: Trial
    ) throws {
        // A running node deletes a file as soon as it finds damage.
        guard let file = FileHandle(forUpdatingAtPath: path), var bytes = try file.readToEnd()
        else { return }
        switch damage {
        case .missing: unlink(path)
        case .empty: bytes = Data()
        case .truncated: bytes = bytes.prefix(trial.random.below(bytes.count))
        case .swapped: bytes = FileManager.default.contents(atPath: other) ?? Data()
        case .flipped:
            for _ in 0..<flips {
                let (offset, bit) = (trial.random.below(bytes.count), trial.random.below(8))
                bytes[offset] ^= 1 << UInt8(bit)
            }
        }
        try file.seek(toOffset: 0)
        try file.write(contentsOf: bytes)
        try file.truncate(atOffset: UInt64(bytes.count))
        try file.close()
    }
}
