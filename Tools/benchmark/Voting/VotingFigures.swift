import ArgumentParser
import Chain
import Foundation
import Harness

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

    let programs: [Program]
    let rounds: Int
    let blockInterval: UInt64
    let window: Int
    let batch: Int
    let validators: Int
    let barrier: Barrier?
    /// Migrates the database of an older binary after the vote.
    let successor: Program?

    func measure(_ workload: Workload, _ holders: Holders, turnout: Int, into report: inout Report)
        async throws
    {
        let chain = try VotingChain(
            holders, for: programs, validators: validators, isRepresented: workload == .represented,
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
            try await chain.restart(with: program, after: barrier)
            try await rate(of: batches, workload, on: chain, into: &report)
            guard workload == .ballots else { return }
            await StorageFigures(chain: chain, voters: count).measure(
                migratingTo: successor, into: &report)
        }
        await chain.cluster.remove()
    }

    private func rate(
        of batches: [Batch], _ workload: Workload, on chain: VotingChain, into report: inout Report
    )
        async throws
    {
        let checksBefore = CoreFigures.verificationsPerSecond()
        let (load, time) = try await chain.send(batches, window: window)
        let memory = chain.cluster.peakResidentBytes ?? 0
        if workload != .transfers {
            try await chain.checkTally(ballots: batches.reduce(0) { $0 + $1.count })
        }
        // `StorageFigures` measures the recovery, so the node gets no time to settle.
        if workload == .ballots { try await chain.cluster.nodes[0].stop(by: SIGKILL) }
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
}
