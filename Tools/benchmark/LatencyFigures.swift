import ArgumentParser
import Chain
import Codec
import Cryptography
import Foundation
import Harness
import Terminal

/// How soon: the start of a network, and a transfer's way to finality under a light load.
struct LatencyFigures {

    /// When transfers come.
    enum Arrivals: String, CaseIterable, ExpressibleByArgument {
        /// Evenly spaced, so that the chain is never idle.
        case even
        /// As those of people who do not know of each other.
        case random

        /// Microseconds from the start, ascending; the same in every run.
        func times(count: Int, perSecond: Int) -> [Int] {
            let gap = 1_000_000 / perSecond
            switch self {
            case .even: return (0..<count).map { $0 * gap }
            case .random:
                return (0..<UInt64(count)).map {
                    Int(Digest(.address, encoding: $0).words.w0 % UInt64(count * gap))
                }.sorted()
            }
        }
    }

    let program: Program
    let arrivals: Arrivals
    let size: ClusterSize
    let seconds: Int
    let perSecond: Int
    let blockInterval: UInt64

    func measure(into report: inout Report) async throws {
        let cluster = try size.cluster(
            program, blockInterval: blockInterval)
        let watch = Stopwatch()
        try cluster.startAll()
        try await cluster.wait(for: 1)
        report.add(
            "start to first block", thousandths: watch.microseconds / 1_000, digits: 2, "s",
            "until all processes have block 1")
        try await Task.sleep(for: .seconds(2))
        if let bytes = cluster.residentBytesMax {
            report.add("memory per node, idle", bytes / 1_048_576, "MiB", "the most of all")
        }
        var plan = cluster.transfers
        try await finality(cluster, &plan, into: &report)
        await cluster.remove()
    }

    /// - Precondition: the cluster runs at `blockInterval`.
    func finality(_ cluster: Cluster, _ plan: inout Transfers, into report: inout Report)
        async throws
    {
        let checksBefore = CoreFigures.verificationsPerSecond()
        let bodies = plan.next(transactionCount).map { $0.encoded() }
        let timeBefore = cluster.processorMicroseconds
        let (first, watch) = (await cluster.height(0), Stopwatch())
        let times = try await submit(bodies, to: cluster)
        if let first, let last = await cluster.height(0), last > first {
            report.add(
                "observed block interval", thousandths: watch.microseconds / Int64(last - first),
                digits: 1, "ms", "mean")
        }
        let time = cluster.processorMicroseconds - timeBefore
        let checks = (checksBefore + CoreFigures.verificationsPerSecond()) / 2
        func percentile(_ hundredths: Int) -> Int64 {
            times[min(times.count - 1, times.count * hundredths / 100)]
        }
        let note =
            "\(perSecond)/s for \(seconds) s, \(arrivals), wait=final,"
            + " block interval \(blockInterval) ms"
        report.add(
            "submission to finality p50", thousandths: percentile(50), digits: 1, "ms", note)
        report.add("submission to finality p99", thousandths: percentile(99), digits: 1, "ms", note)
        report.add(
            "processor time under that load",
            thousandths: time / Int64((seconds + 1) * size.validators), digits: 0, "ms/s",
            "of one node; one core checks \(checks) signatures a second")
    }

    /// Includes one second of warm-up.
    var transactionCount: Int { perSecond * (seconds + 1) }

    /// Submits transactions to the validators in turn, and waits for the finality of each.
    ///
    /// - Returns: the times until the answers, in microseconds, ascending.
    func submit(_ bodies: [[UInt8]], to cluster: Cluster) async throws -> [Int64] {
        let warmUp = perSecond
        let starts = arrivals.times(count: bodies.count, perSecond: perSecond)
        let client = cluster.client
        let addresses = cluster.addresses.prefix(cluster.genesis.validators.count)
        let times = try await withThrowingTaskGroup(of: (Int, Int64).self) { group in
            let start = ContinuousClock.now
            for (index, body) in bodies.enumerated() {
                let due = start.advanced(by: .microseconds(starts[index]))
                try await Task.sleep(until: due, clock: .continuous)
                let address = addresses[index % addresses.count]
                group.addTask {
                    let watch = Stopwatch()
                    let answer = try await client.post(address, "/v1/txs?wait=final", body)
                    let time = watch.microseconds
                    guard answer.status == 200, answer.json?["status"]?.text == "ok" else {
                        throw CommandError(
                            "benchmark.refused",
                            "a transfer ended with \(answer.status): "
                                + String(decoding: answer.body, as: UTF8.self))
                    }
                    return (index, time)
                }
            }
            return try await group.reduce(into: [Int64]()) { list, item in
                // Connections open and caches fill in the first second.
                if item.0 >= warmUp {
                    list.append(item.1)
                }
            }
        }
        try cluster.checkRunning()
        return times.sorted()
    }
}
