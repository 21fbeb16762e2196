import ArgumentParser
import Chain
import Terminal

/// Throughput when every account signs once, so that no cache helps.
struct VotingFigures {
    enum Workload: String, CaseIterable, ExpressibleByArgument {
        case ballots, represented, transfers, defaults

        var title: String {
            switch self {
            case .ballots: "ballots"
            case .represented: "ballots with representatives"
            case .transfers: "one-time transfers"
            case .defaults: "ballots at the default interval"
            }
        }
    }

    let programs: [String]
    let rounds: Int
    let blockInterval: UInt64
    let window: Int
    let batch: Int

    func measure(_ workload: Workload, _ holders: Holders, turnout: Int, into report: inout Report)
        async throws
    {
        let chain = try VotingChain(
            holders, isRepresented: workload == .represented,
            blockInterval: workload == .defaults
                ? VotingChain.parameters.blockInterval : blockInterval)
        let isVote = workload != .transfers
        let count = min(turnout, holders.addresses.count / (isVote ? 1 : 2))
        let batches = await holders.batches(
            from: 0..<count, size: batch, gas: isVote ? VotingChain.ballotGas : 40_000,
            on: chain.facts
        ) { [ballot = chain.ballot] in
            isVote
                ? [.castBallot(ballot)]
                : [.transfer(to: holders.recipient($0), asset: .native, amount: Transfers.amount)]
        }
        let title = "\(count) \(workload.title), \(holders.addresses.count) holders"
        try await report.compare(programs, rounds: rounds, title) { program, report in
            try await chain.restart(with: program)
            try await rate(of: batches, on: chain, into: &report)
            if isVote { try await chain.checkTally(ballots: count) }
            if workload == .ballots { try await pages(on: chain.cluster, into: &report) }
        }
        try await chain.cluster.remove()
    }

    private func rate(of batches: [Batch], on chain: VotingChain, into report: inout Report)
        async throws
    {
        let checksBefore = CoreFigures.verificationsPerSecond()
        let (load, time) = try await chain.send(batches, window: window)
        let memory = chain.cluster.peakResidentBytes ?? 0
        try await chain.cluster.waitUntilIdle()
        let checks = (checksBefore + CoreFigures.verificationsPerSecond()) / 2
        let rate = perSecond(load.middle.transfers, load.middle.microseconds)
        let cost = time / Int64(load.accepted)
        report.add(
            "finalized/s", rate, "1/s",
            "\(load.middle.transfers) in \(load.middle.blocks) blocks; all in "
                + "\(load.last.microseconds / 1_000_000) s")
        report.add("finalized per check", rate, per: checks, "\(checks) checks/s on one core")
        report.add("CPU per transaction", cost, "µs", "per node")
        report.add("CPU in checks", cost * checks, per: 1_000_000)
        report.add("peak memory", memory >> 20, "MiB", "per node")
    }

    /// Pages through ballots and events as a client would. Compares the node's CPU time, because
    /// the round trip of a `/livez` request is mostly the client's.
    private func pages(on cluster: Cluster, into report: inout Report) async throws {
        let (client, node) = (cluster.client, cluster.addresses[0])
        let lists = [
            ("ballots", VotingChain.proposalPath + "/votes", "cursor"),
            ("events", "/v1/events", "since"),
        ]
        for (name, path, parameter) in lists {
            var paths = ["\(path)?limit=100"]
            while paths.count < 300, let last = paths.last,
                let next = try await client.json(node, last)["next"]?.text
            {
                paths.append("\(paths[0])&\(parameter)=\(next)")
            }
            let page = try await cpuTime(of: paths, on: cluster)
            let probe = try await cpuTime(of: Array(repeating: "/livez", count: 2_000), on: cluster)
            report.add("page of \(name)", page, "µs", "CPU time for 100 items")
            report.add("page of \(name) in /livez requests", page, per: probe)
        }
    }

    /// In microseconds per request.
    private func cpuTime(of paths: [String], on cluster: Cluster) async throws -> Int64 {
        let before = cluster.processorMicroseconds(of: 0..<1)
        for path in paths {
            guard try await cluster.client.get(cluster.addresses[0], path).status == 200 else {
                throw CommandError("benchmark.refused", "the node refused \(path)")
            }
        }
        return (cluster.processorMicroseconds(of: 0..<1) - before) / Int64(paths.count)
    }
}
