import API
import Chain
import Foundation
import Node
import Terminal
import Texts

extension Devnet {
    /// Does something to the validators, and returns when it is done.
    func perform(_ fault: DevnetFault) async throws {
        let processes = processes()
        switch fault {
        case .partition(let groups):
            try await tell { conditions in
                for (group, numbers) in groups.enumerated() {
                    place(numbers, in: &conditions) { $0.group = group }
                }
            }
        case .heal:
            try await tell { conditions in
                place(nodes.map(\.number), in: &conditions) { place in
                    place.group = 0
                    place.delayMilliseconds = 0
                }
            }
        case .delay(let milliseconds, let numbers):
            try await tell { conditions in
                place(numbers, in: &conditions) {
                    $0.delayMilliseconds = Int64(clamping: milliseconds)
                }
            }
        case .kill(let numbers):
            NodeProcess.end(try find(numbers, in: processes))
        case .start(let numbers):
            try start(numbers)
            try await reach(.genesis, on: numbers, within: Devnet.patience)
        case .pause(let numbers): try await setPaused(true, numbers)
        case .resume(let numbers): try await setPaused(false, numbers)
        case .warp(let milliseconds):
            try await warp(by: milliseconds)
        }
        try noteChange()
    }

    /// A signal takes effect later, and callers decide by the state which validators to wait for.
    private func setPaused(_ isPaused: Bool, _ numbers: [Int]) async throws {
        for process in try find(numbers, in: processes()) {
            Foundation.kill(process.id, isPaused ? SIGSTOP : SIGCONT)
        }
        for _ in 0..<250 {
            let current = processes()
            if numbers.allSatisfy({ current[$0]?.isPaused != !isPaused }) { return }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    private func place(
        _ numbers: [Int], in conditions: inout DevelopmentConditions,
        _ body: (inout DevelopmentConditions.Place) -> Void
    ) {
        let keys = nodes.filter { numbers.contains($0.number) }.map(\.key)
        for index in conditions.places.indices where keys.contains(conditions.places[index].node) {
            body(&conditions.places[index])
        }
    }

    /// - Throws: if one of them does not run; nothing is done then.
    private func find(
        _ numbers: [Int], in processes: [Int: NodeProcess]
    ) throws -> [NodeProcess] {
        try numbers.map { number in
            guard let process = processes[number] else {
                throw CommandError(
                    "devnet.stopped", "validator \(number) is not running",
                    hint: Shell.command(["devnet", "start", "\(number)"]) + " starts it",
                    exit: .notFound)
            }
            return process
        }
    }

    // MARK: Waiting

    /// Waits until some validators have a block that none of them has now.
    ///
    /// - Returns: its height.
    @discardableResult
    func awaitBlock(on numbers: [Int]) async throws -> Height {
        // One that has just been started does not know its height yet.
        try await reach(.genesis, on: numbers, within: DevnetWatch.healing)
        var height = Height.genesis
        for node in nodes where numbers.contains(node.number) {
            height = max(height, await node.status()?.height ?? height)
        }
        height = height.advanced(by: 1)
        let idle = try genesis().parameters.idleInterval
        try await reach(height, on: numbers, within: DevnetWatch.healing + idle)
        return height
    }

    /// Waits until some validators have a height.
    ///
    /// - Throws: if one of them ends, or does not come so far in time.
    func reach(_ height: Height, on numbers: [Int], within milliseconds: UInt64) async throws {
        let end = ContinuousClock.now.advanced(by: .milliseconds(milliseconds))
        for node in nodes where numbers.contains(node.number) {
            while await node.status().map({ $0.height < height }) ?? true {
                guard processes()[node.number] != nil else {
                    throw CommandError(
                        "devnet.ended", "\(node.name) exited: \(printable(node.lastWords))",
                        hint: "see the full log in \(node.log)")
                }
                guard ContinuousClock.now < end else {
                    throw CommandError(
                        "devnet.no_block",
                        "\(node.name) did not reach block \(height) within "
                            + DurationText.print(milliseconds),
                        hint: "see the log in \(node.log)", exit: .timedOut)
                }
                try await Task.sleep(for: .milliseconds(20))
            }
        }
    }
}
