import Foundation
import Harness
import Synchronization

/// A light stream of transfers, and of swaps where there is a pool. The program sends each, and
/// waits until it is final.
final class Transfers: Sendable {
    /// What the program prints.
    struct Final: Decodable, Sendable {
        let hash: String
        let height: UInt64
    }

    private struct State {
        var finals: [Final] = []
        var swapCount = 0
        var attempts = 0
        var isOver = false
    }

    private static let senders = ["alice", "bob", "carol"]

    private let program: String
    private let home: String
    private let addresses: [String]
    private let pool: String?
    private let state = Mutex(State())

    /// - Parameter pool: a contract that takes the native asset for another.
    init(_ network: TestNetwork, pool: String? = nil) {
        self.pool = pool
        program = network.program
        home = network.folder
        addresses = network.nodes.map(\.api.base)
    }

    /// The transfers that were reported final.
    var finals: [Final] { state.withLock { $0.finals } }

    /// Lets the stream flow while `body` runs.
    func flow<Value>(during body: () async throws -> Value) async throws -> Value {
        try await withThrowingTaskGroup(of: Void.self) { group in
            let names = Transfers.senders
            for (sender, recipient) in zip(names, names.dropFirst() + names) {
                group.addTask { try await self.send(["send", recipient, "0.01alt"], from: sender) }
            }
            if let pool {
                let swap = ["contract", "call", pool, "swap", "0", "--pay", "0.01alt"]
                group.addTask { try await self.send(swap, from: "dave") }
            }
            defer { state.withLock { $0.isOver = true } }
            return try await body()
        }
    }

    private func send(_ words: [String], from sender: String) async throws {
        while let attempt = next() {
            let options = [
                "--from", sender, "--node", addresses[attempt % addresses.count], "--home", home,
                "--timeout", "5s", "--yes", "--output", "json",
                // The CLI refuses to repeat a transfer that a fault has left unsettled.
                "--memo", "\(UUID())",
            ]
            let result = try await Command.run(program, words + options, seconds: 30)
            if result.status == 128 + SIGKILL {
                let line = "  a `\(words[0])` was killed after 30 s\n"
                FileHandle.standardError.write(Data(line.utf8))
            }
            // A node that is down takes none, and one that was killed leaves it open.
            if result.status == 0,
                let final = try? JSONDecoder().decode(Final.self, from: Data(result.output.utf8))
            {
                state.withLock {
                    $0.finals.append(final)
                    if words[0] == "contract" { $0.swapCount += 1 }
                }
            }
            try? await pause(milliseconds: 250)
        }
    }

    private func next() -> Int? {
        state.withLock { state in
            guard !state.isOver else { return nil }
            state.attempts += 1
            return state.attempts
        }
    }

    /// Every transfer that was reported final is where it was, on all nodes.
    func check(on nodes: [TestNode]) async throws -> String {
        let finals = finals
        try require(!finals.isEmpty, "no transfer was reported final")
        for node in nodes {
            for final in finals {
                let found = try await node.answer(
                    "what became of the transfer \(final.hash), final at \(final.height),"
                ) { await $0.transaction(final.hash) }
                try require(
                    found.height == final.height,
                    "\(node.name) lost the transfer \(final.hash), final at \(final.height)")
            }
        }
        let swapCount = state.withLock { $0.swapCount }
        let swaps = pool == nil ? "" : " and \(swapCount) swaps"
        return "\(finals.count - swapCount) final transfers\(swaps) still there"
    }
}
