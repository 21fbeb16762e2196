import Foundation
import Harness

/// Genesis accounts that make the state large enough for leaf files.
enum Holders {
    /// Each has several records with its stake. A node keeps 32,768 leaves without files.
    private static let count = 10_000
    /// A node keeps 1,000 past states, and the chain advances while a sample is compared.
    private static let depthMax: UInt64 = 800

    /// - Precondition: no node has started yet.
    static func add(to network: TestNetwork) async throws {
        let (list, genesis) = (network.folder + "/holders.csv", network.folder + "/genesis.json")
        let rows = ["address,amount"] + (0..<count).map { "\(address($0)),4" }
        try Data(rows.joined(separator: "\n").utf8).write(to: URL(fileURLWithPath: list))
        try await Command.output(
            network.program,
            [
                "genesis", "add-accounts", list, "--stake", "50%", "--genesis", genesis, "--home",
                network.folder,
            ])
        for node in network.nodes {
            try replace(node.home + "/genesis.json", withCopyOf: genesis)
        }
    }

    /// Requires the proofs of an undamaged node, for random accounts at recent and past heights.
    ///
    /// - Returns: false if the node exited instead of responding.
    static func compareProofs(
        _ samples: Int, of node: TestNode, with other: TestNode, _ trial: Trial
    ) async throws -> Bool {
        for sample in 0..<samples {
            let newest = try await other.answer("its height") { await $0.status()?.height }
            let depth = sample % 2 == 0 ? 0 : trial.random.below(Int(min(newest, depthMax)))
            let height = newest - UInt64(depth)
            let account = address(trial.random.below(count))
            let subject = "the proof of \(account) at height \(height)"
            let expected = try await other.answer(subject) { await $0.proof(account, at: height) }
            try require(!expected.records.isEmpty, "\(subject) is empty")
            let found: NodeAPI.Proof
            do {
                found = try await node.answer(subject) { await $0.proof(account, at: height) }
            } catch  where !node.isRunning {
                return false
            }
            try require(found == expected, "\(subject) differs on \(node.name): \(found)")
        }
        return true
    }

    /// The node executes new blocks, which verifies their roots, and serves correct proofs.
    static func check(_ node: TestNode, in network: TestNetwork, _ trial: Trial) async throws {
        try await network.rise(by: 3)
        _ = try await compareProofs(16, of: node, with: network.others(than: node)[0], trial)
        try node.checkRunning()
    }

    /// A Bech32m address (BIP 350).
    private static func address(_ number: Int) -> String {
        var random = SplitMix(seed: UInt64(number))
        let data: [Int] = (0..<51).map { _ in random.below(32) } + [0]
        let expandedPrefix = [3, 3, 3, 3, 0, 1, 12, 20, 8]
        let generator = [0x3B6A_57B2, 0x2650_8E6D, 0x1EA1_19FA, 0x3D42_33DD, 0x2A14_62B3]
        var sum = 1
        for group in expandedPrefix + data + [Int](repeating: 0, count: 6) {
            let top = sum >> 25
            sum = (sum & 0x1FF_FFFF) << 5 ^ group
            for bit in generator.indices where top >> bit & 1 == 1 { sum ^= generator[bit] }
        }
        sum ^= 0x2BC8_30A3
        let checksum: [Int] = [25, 20, 15, 10, 5, 0].map { sum >> $0 & 31 }
        let alphabet = Array("qpzry9x8gf2tvdw0s3jn54khce6mua7l")
        return "alth1" + String((data + checksum).map { alphabet[$0] })
    }
}

func replace(_ path: String, withCopyOf source: String) throws {
    try? FileManager.default.removeItem(atPath: path)
    try FileManager.default.copyItem(atPath: source, toPath: path)
}
