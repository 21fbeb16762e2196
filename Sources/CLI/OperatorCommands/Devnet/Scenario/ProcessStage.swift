import API
import Chain
import Foundation
import Terminal

/// Processes of this machine.
struct ProcessStage: ScenarioStage {
    let devnet: Devnet
    private let start = ContinuousClock.now

    var time: UInt64 {
        let passed = (ContinuousClock.now - start).components
        return UInt64(passed.seconds) * 1_000 + UInt64(passed.attoseconds / 1_000_000_000_000_000)
    }

    func pass(milliseconds: UInt64) async throws {
        try await Task.sleep(for: .milliseconds(milliseconds))
    }

    func perform(_ fault: DevnetFault) async throws { try await devnet.perform(fault) }

    func heights() async -> [Int: Height] {
        let processes = devnet.processes().filter { !$0.value.isPaused }
        var heights: [Int: Height] = [:]
        for node in devnet.nodes where processes[node.number] != nil {
            heights[node.number] = await node.status()?.height
        }
        return heights
    }

    func violations() async throws -> [String] { try await DevnetWatch(devnet).violations }
}
