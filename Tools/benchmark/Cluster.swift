import Chain
import Cryptography
import Foundation
import GenesisTool
import Harness
import Node

/// Validators, each a process of its own with a home of its own in one temporary folder.
final class Cluster {
    let genesis: Genesis
    let accounts: Accounts
    let client = HTTPClient()
    /// The binary that the next start runs.
    var program: Program {
        didSet { for node in nodes { node.program = program.path } }
    }
    let folder: String
    let nodes: [TestNode]
    let homes: [NodeHome]
    /// The bases of the APIs.
    let addresses: [String]
    private let ports: [Int]

    /// Makes the homes; nothing runs yet. Unlike `Ceremony`, it derives the keys from fixed seeds
    /// and builds the genesis in memory, so that runs can share a large prepared state.
    ///
    /// - Parameters:
    ///   - idleInterval: milliseconds between blocks while there is nothing to put in them.
    ///   - followers: nodes without a seat, which come last.
    init(
        program: Program, blockInterval: UInt64, idleInterval: UInt64, validators: Int = 4,
        followers: Int = 0, accounts: Accounts = Accounts(count: 1_000),
        defaults: Parameters = Parameters(kind: .development),
        editGenesis: (inout Genesis) -> Void = { _ in }
    ) throws {
        let count = validators + followers
        let ports = try FreePorts.take(2 * count)
        self.ports = ports
        self.program = program
        self.accounts = accounts
        let members = Members(
            ports: Array(ports[..<validators]), defaults: defaults, revision: program.revision)
        var genesis = members.genesis(
            accounts: accounts,
            [("consensus.blockInterval", blockInterval), ("consensus.idleInterval", idleInterval)])
        // As the nodes do when they read the file.
        genesis.parameters.raiseCommitteeDelay(for: genesis.revision)
        editGenesis(&genesis)
        self.genesis = genesis
        let folder = NSTemporaryDirectory() + "althing-benchmark-\(UUID().uuidString)"
        self.folder = folder
        nodes = (0..<count).map {
            TestNode($0 + 1, in: folder, program: program.path, apiPort: ports[count + $0])
        }
        homes = nodes.map { NodeHome($0.home) }
        addresses = nodes.map(\.address)
        Cleanup.shared.add(folder: folder)
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try GenesisFile.write(genesis, to: folder + "/genesis.json")
        try makeHomes()
    }

    /// Stops the nodes and returns them to the genesis, to run `program` next.
    func reset(for program: Program) async throws {
        try await stopAll()
        self.program = program
        for home in homes { try FileManager.default.removeItem(atPath: home.path) }
        try makeHomes()
    }

    private func makeHomes() throws {
        for (index, home) in homes.enumerated() {
            try home.makeFolders()
            try home.writeKey(.consensus, seed: Members.consensusSeed(index))
            try home.writeKey(.network, seed: Members.networkSeed(index))
            // An older release would reject the newer keys of a complete settings file.
            let settings = """
                [node]
                moniker = "validator\(index + 1)"
                [p2p]
                listen = "127.0.0.1:\(ports[index])"
                [api]
                listen = "127.0.0.1:\(ports[homes.count + index])"

                """
            try settings.write(toFile: home.configuration, atomically: true, encoding: .utf8)
            try FileManager.default.copyItem(atPath: folder + "/genesis.json", toPath: home.genesis)
        }
    }

    var transfers: Transfers { Transfers(genesis: genesis, accounts: accounts) }

    // MARK: Processes

    /// - Parameter settings: each KEY=VALUE, for this run.
    func startAll(settings: [String] = []) throws {
        for node in nodes {
            node.extraArguments = settings.map { "--set=\($0)" }
            try node.start()
        }
    }

    func stopAll() async throws {
        for node in nodes { try await node.stop() }
    }

    func remove() async { await nodes.remove(with: folder) }

    func checkRunning() throws {
        for node in nodes { try node.checkRunning() }
    }

    // MARK: What the system says

    private var processes: [Int32?] { nodes.map { $0.process?.id } }

    /// The most memory that one of the processes has resident, in bytes.
    var residentBytesMax: Int64? { memory("VmRSS:", of: processes.indices) }

    /// The same at any time since they started.
    var peakResidentBytes: Int64? { peakResidentBytes(of: processes.indices) }

    func peakResidentBytes(of nodes: Range<Int>) -> Int64? { memory("VmHWM:", of: nodes) }

    private func memory(_ field: String, of nodes: Range<Int>) -> Int64? {
        processes[nodes].compactMap { $0.flatMap { Cluster.bytes(field, of: $0) } }.max()
    }

    private static func bytes(_ field: String, of process: Int32) -> Int64? {
        guard
            let text = try? String(contentsOfFile: "/proc/\(process)/status", encoding: .utf8),
            let line = text.split(separator: "\n").first(where: { $0.hasPrefix(field) }),
            let kilobytes = line.split(whereSeparator: { $0 == " " || $0 == "\t" }).dropFirst()
                .first.flatMap({ Int64($0) })
        else { return nil }
        return kilobytes * 1_024
    }

    /// The processor time that all processes have used so far, in microseconds.
    var processorMicroseconds: Int64 { processorMicroseconds(of: processes.indices) }

    func processorMicroseconds(of nodes: Range<Int>) -> Int64 {
        processes[nodes].compactMap(\.self).reduce(0) { sum, process in
            var (clock, time) = (clockid_t(), timespec())
            guard clock_getcpuclockid(process, &clock) == 0,
                clock_gettime(clock, &time) == 0
            else { return sum }
            return sum + Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000
        }
    }

    /// The mean CPU time of the nodes' ledger threads, which more cores cannot shorten.
    var ledgerMicroseconds: Int64 {
        let threads = processes.compactMap(\.self).flatMap { process in
            let tasks = "/proc/\(process)/task/"
            return ((try? FileManager.default.contentsOfDirectory(atPath: tasks)) ?? [])
                .map { tasks + $0 }
        }
        func read(_ path: String) -> String {
            (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
        }
        let nanoseconds = threads.filter { read($0 + "/comm") == "althing.ledger\n" }
            .compactMap { Int64(read($0 + "/schedstat").prefix { $0 != " " }) }
        return nanoseconds.reduce(0, +) / Int64(max(nanoseconds.count, 1)) / 1_000
    }

    func dataBytes(_ index: Int) -> Int64 { Self.bytes(below: homes[index].data) }

    func databaseBytes(_ index: Int) -> Int64 {
        Self.bytes(below: HomeFolder(path: homes[index].path).database)
    }

    /// Excludes the disk space that RocksDB preallocates for its log.
    private static func bytes(below directory: String) -> Int64 {
        var sum: Int64 = 0
        for file in FileManager.default.enumerator(atPath: directory) ?? .init() {
            var status = stat()
            guard let file = file as? String, stat("\(directory)/\(file)", &status) == 0 else {
                continue
            }
            sum += Int64(status.st_size)
        }
        return sum
    }
}
