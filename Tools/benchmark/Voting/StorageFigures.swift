import Chain
import Cryptography
import Harness
import Terminal

/// Disk use, restarts, queries and migration on the first node, after a vote.
struct StorageFigures {
    private static let recentHeights: UInt64 = 4
    private static let samples = 9
    private static let readsPerSample = 20

    let chain: VotingChain
    let voters: Int

    private var cluster: Cluster { chain.cluster }
    private var node: String { cluster.addresses[0] }

    /// - Precondition: the node was killed at the end of the vote.
    func measure(migratingTo successor: Program?, into report: inout Report) async {
        report.add("database after the load", cluster.databaseBytes(0) >> 20, "MiB")
        await report.attempt { report in
            try await start("restart after kill -9", into: &report)
            try await chain.checkTally(ballots: voters)
        }
        for step in [recentReads, pastProofs, pages, cleanRestart, pastPages] {
            await report.attempt(step)
        }
        guard let successor, chain.isLegacy else { return }
        await report.attempt { try await migrate(to: successor, into: &$0) }
    }

    // MARK: Restarts

    private func start(_ name: String, into report: inout Report) async throws {
        let time = try await cluster.startUntilReady(0, secondsMax: 3_600)
        report.add(
            name, thousandths: time / 1_000, digits: 2, "s",
            "until ready; \(cluster.processorMicroseconds(of: 0..<1) / 1_000) ms of CPU time")
        report.add("\(name): peak memory", (cluster.peakResidentBytes(of: 0..<1) ?? 0) >> 20, "MiB")
    }

    private func cleanRestart(into report: inout Report) async throws {
        try await cluster.nodes[0].stop()
        report.add("database after a clean stop", cluster.databaseBytes(0) >> 20, "MiB")
        try await start("clean restart", into: &report)
    }

    private func migrate(to successor: Program, into report: inout Report) async throws {
        let heights = try await retainedHeights()
        var responses: [(path: String, body: JSON)] = []
        for sample in 0..<Self.samples {
            let offset = (heights.count - 1) * sample / (Self.samples - 1)
            for path in reads(sample, at: heights.lowerBound + UInt64(offset)) {
                responses.append((path, try await get(path)))
            }
        }
        // If the chain continued meanwhile, the oldest heights would be pruned.
        try await cluster.stopAll()
        cluster.program = successor
        for index in cluster.homes.indices.dropFirst() { try cluster.nodes[index].start() }
        try await start("migration", into: &report)
        report.add("database after the migration", cluster.databaseBytes(0) >> 20, "MiB")
        for (path, before) in responses {
            guard try await get(path) == before else {
                throw CommandError(
                    "benchmark.changed", "the migration changed the response to \(path)")
            }
        }
        report.add(
            "identical verified responses", Int64(responses.count), "",
            "at heights \(heights.lowerBound) to \(heights.upperBound)")
    }

    // MARK: Queries

    private func recentReads(into report: inout Report) async throws {
        // A restarted node has no recent states in memory yet.
        try await cluster.wait(
            for: retainedHeights().upperBound + Self.recentHeights, secondsMax: 120)
        try await cluster.waitUntilIdle()
        for depth in 0..<Self.recentHeights {
            let cost = try await readCost(series: Int(depth)) { $0.upperBound - depth }
            report.add("verified read at depth \(depth)", cost.read, "µs", cost.note)
        }
    }

    private func pastProofs(into report: inout Report) async throws {
        for (index, name) in ["oldest", "middle"].enumerated() {
            let cost = try await readCost(series: Int(Self.recentHeights) + index) {
                $0.lowerBound + UInt64($0.count * index / 2)
            }
            report.add("proof at the \(name) height", cost.proof, "µs", cost.note)
        }
    }

    /// The older the height, the more later ballots a page must skip.
    private func pastPages(into report: inout Report) async throws {
        try await cluster.waitUntilIdle()
        for (name, halves) in [("middle", 1), ("oldest", 0)] {
            let heights = try await retainedHeights().clamped(
                to: chain.openingHeight()...UInt64.max)
            let height = heights.lowerBound + UInt64(heights.count * halves / 2)
            let path = VotingChain.proposalPath + "/votes?limit=100&at=\(height)"
            let (time, responses) = try await cpuTime(of: [path])
            report.add(
                "page of ballots at the \(name) height", time, "µs",
                "CPU time for \(responses[0].json?["items"]?.items?.count ?? 0) items at height "
                    + "\(height) of \(heights.upperBound)")
        }
    }

    /// CPU microseconds in the median sample, which excludes the work on new blocks.
    ///
    /// - Parameter series: selects the voters, so that no series warms the caches for another.
    private func readCost(series: Int, at choose: (ClosedRange<UInt64>) -> UInt64) async throws
        -> (read: Int64, proof: Int64, note: String)
    {
        var costs: [(read: Int64, proof: Int64, note: String)] = []
        for sample in 0..<Self.samples {
            let heights = try await retainedHeights()
            let paths = reads(series * Self.samples + sample, at: choose(heights))
            let (time, responses) = try await cpuTime(of: paths)
            let proofs = responses.reduce(0) {
                $0 + ($1.json?["proof"]?["records"]?.items?.count ?? 0)
            }
            guard proofs > 0 else {
                throw CommandError("benchmark.no_proof", "\(paths[0]) returned no proof")
            }
            let note =
                "CPU time at height \(choose(heights)) of \(heights.upperBound); "
                + "\(proofs / paths.count) proofs per read"
            costs.append((time, time * Int64(paths.count) / Int64(proofs), note))
        }
        return costs.sorted { $0.read < $1.read }[costs.count / 2]
    }

    /// The web app's account query, for voters from all stages of the vote.
    private func reads(_ sample: Int, at height: UInt64) -> [String] {
        (0..<Self.readsPerSample).map {
            let voter = chain.holders.addresses[$0 * voters / Self.readsPerSample + sample]
            return "/v1/accounts/\(voter.text())?proof=1&at=\(height)"
        }
    }

    /// Omits the heights that the next ten blocks will prune.
    private func retainedHeights() async throws -> ClosedRange<UInt64> {
        let newest = try await get("/v1/status")["height"]?.integer ?? 1
        return newest - min(newest - 1, 990)...newest
    }

    private func get(_ path: String) async throws -> JSON {
        try await cluster.client.json(node, path)
    }

    /// Pages through ballots and events as a client would. Compares the node's CPU time, because
    /// the round trip of a `/livez` request is mostly the client's.
    private func pages(into report: inout Report) async throws {
        let lists = [
            ("ballots", VotingChain.proposalPath + "/votes", "cursor"),
            ("events", "/v1/events", "since"),
        ]
        for (name, path, parameter) in lists {
            var paths = ["\(path)?limit=100"]
            while paths.count < 300, let last = paths.last,
                let next = try await get(last)["next"]?.text
            {
                paths.append("\(paths[0])&\(parameter)=\(next)")
            }
            let page = try await cpuTime(of: paths).time
            let probe = try await cpuTime(of: Array(repeating: "/livez", count: 2_000)).time
            report.add("page of \(name)", page, "µs", "CPU time for 100 items")
            report.add("page of \(name) in /livez requests", page, per: probe)
        }
    }

    /// In microseconds per request.
    private func cpuTime(of paths: [String]) async throws -> (
        time: Int64, responses: [HTTPClient.Answer]
    ) {
        var responses: [HTTPClient.Answer] = []
        let before = cluster.processorMicroseconds(of: 0..<1)
        for path in paths {
            responses.append(try await cluster.client.get(node, path))
            guard responses.last?.status == 200 else {
                throw CommandError("benchmark.refused", "the node refused \(path)")
            }
        }
        return ((cluster.processorMicroseconds(of: 0..<1) - before) / Int64(paths.count), responses)
    }
}
