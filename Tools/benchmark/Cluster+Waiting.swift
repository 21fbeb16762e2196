import Chain
import Cryptography
import Foundation
import Harness
import Terminal

extension Cluster {
    /// A node's final height, or nil while it does not answer.
    func height(_ index: Int) async -> UInt64? {
        try? await client.json(addresses[index], "/v1/status")["height"]?.integer
    }

    /// Waits until the nodes have a height of at least `height`.
    func wait(
        for height: UInt64, on indices: [Int]? = nil, secondsMax: Int64 = 30
    ) async throws {
        let awaited = indices?.map { nodes[$0] } ?? nodes
        try await awaited.reach(height, within: secondsMax) { await self.height($0.number - 1) }
        try checkRunning()
    }

    /// Waits up to a minute for compactions, which would slow down the next measurement.
    func waitUntilIdle() async throws {
        for _ in 0..<120 {
            let before = processorMicroseconds
            try await Task.sleep(for: .milliseconds(500))
            if processorMicroseconds - before < 100_000 { return }
        }
    }

    /// Starts a stopped node and waits until it calls itself ready.
    ///
    /// - Returns: the time from the start of the process, in microseconds.
    func startUntilReady(_ index: Int, secondsMax: Int64 = 60) async throws -> Int64 {
        let watch = Stopwatch()
        try nodes[index].start()
        return try await nodes[index].wait(
            within: secondsMax, on: watch, every: max(2, Int(watch.milliseconds) / 100),
            else: "is not ready"
        ) { () async -> Int64? in
            let answer = try? await client.get(addresses[index], "/readyz")
            return answer?.status == 200 ? watch.microseconds : nil
        }
    }

    /// How many transfers did not fail, as the balances of all recipients say.
    func received() async throws -> Int {
        var sum = 0
        for (index, recipient) in accounts.recipients.enumerated() {
            let address = addresses[index % 2]
            let account = try await client.json(address, "/v1/accounts/\(recipient.text())")
            let balance = account["balances"]?.items?.first?["amount"]?.integer ?? 0
            sum += Int(balance)
        }
        return sum / Int(Transfers.amount.value)
    }
}
