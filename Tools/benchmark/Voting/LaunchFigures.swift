import Chain
import Harness

/// The time from starting four validators to their first block, with a large genesis file.
enum LaunchFigures {
    static func measure(
        _ programs: [Program], rounds: Int, delegators: Int, into report: inout Report
    ) async throws {
        let holders = await Holders(count: delegators, signers: 0)
        let parameters = VotingChain.parameters
        let cluster = try Cluster(
            program: programs[0], blockInterval: parameters.blockInterval,
            idleInterval: parameters.idleInterval, defaults: parameters
        ) { genesis in
            genesis.accounts = holders.addresses.map {
                GenesisAccount(address: $0, balances: [AssetBalance(amount: Holders.stake)])
            }
            genesis.delegations = holders.delegations(in: genesis)
        }
        try await report.compare(programs, rounds: rounds, "\(delegators) delegators") {
            program, report in
            try await cluster.reset(for: program)
            let watch = Stopwatch()
            try cluster.startAll()
            try await cluster.wait(for: 1, secondsMax: 600)
            report.add("first block", thousandths: watch.microseconds / 1_000, digits: 1, "s")
            report.add("peak memory", (cluster.peakResidentBytes ?? 0) >> 20, "MiB", "per node")
            try await cluster.waitUntilIdle()
            report.add("idle memory", (cluster.residentBytesMax ?? 0) >> 20, "MiB", "per node")
        }
        await cluster.remove()
    }
}
