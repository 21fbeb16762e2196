import ArgumentParser
import Chain
import Foundation
import Harness
import Terminal

/// Measures what this machine can do with the chain, and prints a table.
///
/// First the parts by themselves, on one core in this process; then four validators, each an
/// `althing node start` of its own over loopback, with real keys, sockets and disks. Everything it
/// starts is stopped, and its folder removed, also after an error or an interrupt.
@main
struct Benchmark: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "benchmark",
        abstract:
            "Measure the chain on this machine: its parts, and four validators over loopback.",
        discussion: """
            Build both programs in release first:
              swift build -c release --product althing
              swift build -c release --product benchmark
              .build/release/benchmark --quick

            Times are of this program's clock. A transfer counts once its block is final and the
            balances of all recipients say that none failed.
            """)

    enum Part: String, CaseIterable, ExpressibleByArgument {
        case core, state, stake, governance, contracts, gas, latency, throughput, restart, join
        case growth, community, committees, signer, voting, launch, audience, cold
    }

    @Flag(help: "Less of everything: done in under a minute.")
    var quick = false

    @Option(name: .shortAndLong, help: "table or json.")
    var output: OutputFormat = .table

    @Option(help: "The program to measure; the one beside this one if not given.")
    var althing: String?

    @Option(help: "Milliseconds between blocks while throughput is measured.")
    var blockInterval: UInt64 = 100

    @Option(help: "Transfers that may wait for finality at once while throughput is measured.")
    var window = 6_000

    @Option(help: "Transfers in one request.")
    var batch = 250

    @Option(help: "How many validators run for latency, throughput, voting and cold.")
    var validators = 4

    @Option(help: "Idle accounts in the state then, beside the 1,000 that send.")
    var accounts = 0

    @Option(help: "When transfers come while latency is measured.")
    var arrivals = LatencyFigures.Arrivals.even

    @Option(help: "Transfers per second while latency is measured.")
    var rate = 50

    @Option(help: "Milliseconds between blocks while latency is measured.")
    var latencyInterval: UInt64 = 20

    @Option(help: "Only these parts.")
    var only: [Part] = []

    @Option(help: "State sizes for voting and cold. (default: 50000 and 1000000)")
    var holders: [Int] = []

    @Option(help: "How many holders vote. (default: all)")
    var turnout: Int?

    @Option(help: "Only these voting workloads.")
    var workload: [VotingFigures.Workload] = []

    @Option(help: "Only the cold actions whose names contain this text.")
    var action: [String] = []

    @Option(help: "Another binary to measure in turns, for voting, launch and audience.")
    var baseline: [String] = []

    @Option(help: "How often each binary is measured in those parts.")
    var rounds = 1

    @Option(
        name: .customLong("protocol"),
        help: "The nodes' protocol version. (default: 3 with --baseline, otherwise the newest)")
    var protocolVersion: UInt8?

    @Option(help: "A binary that migrates each older database after the ballots workload.")
    var migrateTo: String?

    @Option(help: "A new file through which two benchmarks start voting and cold runs together.")
    var pair: String?

    func validate() throws {
        let versions = Revision.three.rawValue...Revision.newest.rawValue
        guard protocolVersion.map(versions.contains) ?? true else {
            throw ValidationError("--protocol must be 3 to \(versions.upperBound)")
        }
        let sizes = holders + [turnout].compactMap(\.self)
        guard sizes.allSatisfy((10_000...2_000_000).contains) else {
            throw ValidationError("--holders and --turnout must be 10,000 to 2,000,000")
        }
        guard !only.contains(.cold) || holders.allSatisfy({ $0 >= 50_000 }) else {
            throw ValidationError("--only cold needs at least 50,000 holders")
        }
        guard rounds > 0 else { throw ValidationError("--rounds must be at least 1") }
        guard (1...2_000).contains(batch) else {
            throw ValidationError("--batch is 1 to 2,000: a request has at most 1 MiB")
        }
        guard (batch...16_000).contains(window) else {
            throw ValidationError("--window is at least --batch and at most 16,000")
        }
        // Other parts stop a validator, and the chain must continue without it.
        let allowsOne = !only.isEmpty && Set(only).isSubset(of: [.voting, .cold])
        guard (4...32).contains(validators) || validators == 1 && allowsOne else {
            throw ValidationError("--validators must be 4 to 32, or 1 for voting and cold")
        }
        guard (0...10_000_000).contains(accounts) else {
            throw ValidationError("--accounts is at most 10,000,000")
        }
        guard (1...500).contains(rate) else { throw ValidationError("--rate must be 1 to 500") }
        guard max(blockInterval, latencyInterval) <= 10_000 else {
            throw ValidationError("--block-interval and --latency-interval are at most 10,000 ms")
        }
    }

    func run() async throws {
        #if DEBUG
            Console.note("warning: this is a development build; use `swift build -c release`")
        #endif
        let signals = Cleanup.shared.catchSignals()
        defer { signals.forEach { $0.cancel() } }
        var report = Report(isQuick: quick)
        do {
            try await measure(into: &report)
        } catch {
            Cleanup.shared.run()
            // What was measured before the failure is worth seeing.
            report.print(as: output)
            throw error
        }
        Cleanup.shared.run()
        report.print(as: output)
        guard report.failures.isEmpty else {
            throw CommandError("benchmark.incomplete", report.failures.joined(separator: "\n"))
        }
    }

    private func measure(into report: inout Report) async throws {
        let parts = only.isEmpty ? Part.allCases : only
        if parts.contains(.core) {
            CoreFigures.measure(isQuick: quick, into: &report)
        }
        if parts.contains(.state) {
            try StateFigures.measure(isQuick: quick, into: &report)
        }
        if parts.contains(.stake) {
            StakeFigures.measure(isQuick: quick, into: &report)
        }
        if parts.contains(.governance) {
            GovernanceFigures.measure(isQuick: quick, into: &report)
        }
        if parts.contains(.contracts) {
            ContractFigures.measure(isQuick: quick, into: &report)
        }
        if parts.contains(.community) { CommunityFigures.measure(into: &report) }
        if only.contains(.committees) { CommitteeFigures.measure(isQuick: quick, into: &report) }
        let own: [Part] = [.core, .state, .stake, .governance, .contracts, .community, .committees]
        guard parts.contains(where: { !own.contains($0) }) else { return }
        let program = try program(althing)
        let size = ClusterSize(validators: validators, idleAccounts: accounts)
        if parts.contains(.gas), !quick || only.contains(.gas) {
            try await FullBlockFigures.measure(
                program: program, idleAccounts: accounts, isQuick: quick, into: &report)
        }
        let latency = LatencyFigures(
            program: program, arrivals: arrivals, size: size, seconds: quick ? 6 : 30,
            perSecond: rate, blockInterval: latencyInterval)
        let throughput = ThroughputFigures(
            program: program, size: size, blockInterval: blockInterval, window: window,
            batch: batch,
            transfers: quick ? 40_000 : 200_000, secondsMax: quick ? 10 : 60,
            catchUpTransfers: quick ? 12_000 : 200_000, catchUpSecondsMax: quick ? 8 : 60,
            showsRestart: quick)
        if parts.contains(.latency) { try await latency.measure(into: &report) }
        if parts.contains(.throughput) { try await throughput.measure(into: &report) }
        if only.contains(.signer) {
            try await SignerFigures(latency: latency, rounds: 3).measure(into: &report)
        }
        if only.contains(.growth) {
            try await GrowthFigures(
                sizes: quick ? [10_000, 100_000] : [10_000, 1_000_000, 10_000_000],
                rounds: quick ? 2 : 3, latency: latency, throughput: throughput
            ).measure(into: &report)
        }
        if parts.contains(.restart), !quick || only.contains(.restart) {
            try await RestartFigures(program: program, blocks: quick ? 1_000 : 10_000)
                .measure(into: &report)
        }
        if only.contains(.join) {
            try await JoinFigures(program: program, accounts: quick ? 50_000 : 1_000_000)
                .measure(into: &report)
        }
        try await measureVoting([program] + baseline.map(self.program), latency, into: &report)
    }

    private func measureVoting(
        _ programs: [Program], _ latency: LatencyFigures, into report: inout Report
    ) async throws {
        let sizes = holders.isEmpty ? quick ? [50_000] : [50_000, 1_000_000] : holders
        let barrier = pair.map(Barrier.init)
        let voting = VotingFigures(
            programs: programs, rounds: rounds, blockInterval: blockInterval, window: window,
            batch: batch, validators: validators, barrier: barrier,
            successor: try migrateTo.map(program))
        for size in sizes where only.contains(.voting) {
            let turnout = min(size, turnout ?? (quick ? 10_000 : size))
            let holders = await Holders(count: size, signers: turnout)
            for workload in workload.isEmpty ? VotingFigures.Workload.allCases : workload {
                try await voting.measure(workload, holders, turnout: turnout, into: &report)
            }
        }
        if only.contains(.launch) {
            try await LaunchFigures.measure(
                programs, rounds: rounds, delegators: quick ? 5_000 : 50_000, into: &report)
        }
        if only.contains(.audience) {
            try await AudienceFigures(programs: programs, rounds: rounds, latency: latency)
                .measure(into: &report)
        }
        if only.contains(.cold), let size = sizes.max() {
            try await ColdBlockFigures.measure(
                program: programs[0], holders: size, validators: validators, actions: action,
                barrier: barrier, into: &report)
        }
    }

    private func program(_ althing: String?) throws -> Program {
        let own = URL(fileURLWithPath: Bundle.main.executablePath ?? CommandLine.arguments[0])
        let path = althing ?? own.deletingLastPathComponent().path + "/althing"
        guard FileManager.default.isExecutableFile(atPath: path) else {
            throw CommandError(
                "benchmark.no_althing", "there is no program \(path)",
                hint: "swift build -c release --product althing, or name one with --althing",
                exit: .notFound)
        }
        let revision = protocolVersion.flatMap(Revision.init(rawValue:))
        return Program(path: path, revision: revision ?? (baseline.isEmpty ? .newest : .three))
    }
}
