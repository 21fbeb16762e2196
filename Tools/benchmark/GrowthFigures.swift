/// What a larger state costs: the same loads on chains with more and more idle accounts.
///
/// The pace of a machine changes within minutes, so the chains take turns, and each figure of
/// throughput is the median of its turns. A chain goes on where it stopped, with the merges that it
/// owes.
struct GrowthFigures {
    private struct Chain {
        let accounts: Int
        let cluster: Cluster
        var plan: Transfers
        var runs = Report(isQuick: false)
    }

    /// Of idle accounts, ascending.
    let sizes: [Int]
    let rounds: Int
    let latency: LatencyFigures
    /// It runs at the block interval of `latency`, since a chain has only one.
    let throughput: ThroughputFigures

    func measure(into report: inout Report) async throws {
        var chains = try sizes.map { accounts in
            let size = ClusterSize(validators: throughput.size.validators, idleAccounts: accounts)
            let cluster = try size.cluster(
                throughput.program, blockInterval: latency.blockInterval)
            return Chain(accounts: accounts, cluster: cluster, plan: cluster.transfers)
        }
        for round in 1...rounds {
            for index in chains.indices {
                try await takeTurn(&chains[index], isFirst: round == 1, isLast: round == rounds)
            }
        }
        let least = chains.first?.runs.median(of: ThroughputFigures.timeName) ?? 1
        for chain in chains {
            let circumstance = "\(chain.accounts) accounts"
            report.add(mediansOf: chain.runs, circumstance)
            let time = chain.runs.median(of: ThroughputFigures.timeName) ?? 0
            report.add(
                "cost of a transfer, \(circumstance)", thousandths: time * 1_000 / max(least, 1),
                digits: 2, "", "its processor time over that in the smallest state")
            await chain.cluster.remove()
        }
    }

    private func takeTurn(_ chain: inout Chain, isFirst: Bool, isLast: Bool) async throws {
        let cluster = chain.cluster
        try cluster.startAll()
        try await cluster.wait(for: 1)
        try await cluster.wait(for: (cluster.height(0) ?? 0) + 1)
        if isFirst { try await latency.finality(cluster, &chain.plan, into: &chain.runs) }
        try await throughput.rate(cluster, &chain.plan, into: &chain.runs)
        if isLast {
            try await throughput.catchUp(cluster, &chain.plan, into: &chain.runs)
            try await throughput.restart(cluster, into: &chain.runs)
        }
        try await cluster.stopAll()
    }
}
