import Chain
import Cryptography
import Foundation
import GenesisTool
import Harness
import Node
import Terminal

/// Validators, each a process of its own with a home of its own in one temporary folder.
final class Cluster {
    let genesis: Genesis
    let accounts: Accounts
    let client = HTTPClient()
    /// The binary that the next start runs.
    var program: Program
    let folder: String
    let homes: [NodeHome]
    /// The bases of the APIs.
    let addresses: [String]
    private let ports: [Int]
    private var processes: [Process?]

    /// Makes the homes; nothing runs yet.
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
        ports = try FreePorts.take(2 * count)
        self.program = program
        self.accounts = accounts
        let members = Members(
            ports: Array(ports[..<validators]), defaults: defaults, revision: program.revision)
        var genesis = members.genesis(
            accounts: accounts,
            [("consensus.blockInterval", blockInterval), ("consensus.idleInterval", idleInterval)])
        editGenesis(&genesis)
        self.genesis = genesis
        addresses = ports[count...].map { "http://127.0.0.1:\($0)" }
        processes = [Process?](repeating: nil, count: count)
        let folder = NSTemporaryDirectory() + "althing-benchmark-\(UUID().uuidString)"
        self.folder = folder
        homes = (0..<count).map { NodeHome("\(folder)/validator\($0 + 1)") }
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
    func start(_ index: Int, settings: [String] = []) throws {
        let home = homes[index]
        let log = home.path + "/log"
        guard
            FileManager.default.fileExists(atPath: log)
                || FileManager.default.createFile(atPath: log, contents: nil),
            let output = FileHandle(forWritingAtPath: log)
        else {
            throw CommandError("file.write", "\(log) cannot be written")
        }
        try output.seekToEnd()
        let process = Process()
        process.executableURL = URL(fileURLWithPath: program.path)
        process.arguments = ["node", "start", "--home", home.path] + settings.map { "--set=\($0)" }
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        process.standardError = output
        try process.run()
        Cleanup.shared.add(process: process.processIdentifier)
        processes[index] = process
    }

    func startAll(settings: [String] = []) throws {
        for index in homes.indices {
            try start(index, settings: settings)
        }
    }

    /// Ends a process by its id and waits until it is gone.
    ///
    /// - Parameter signal: SIGTERM asks and, after a minute, becomes SIGKILL.
    func stop(_ index: Int, signal: Int32 = SIGTERM) async throws {
        guard let process = processes[index] else { return }
        processes[index] = nil
        let id = process.processIdentifier
        kill(id, signal)
        let watch = Stopwatch()
        while process.isRunning {
            if watch.seconds >= 60 {
                kill(id, SIGKILL)
            }
            try await Task.sleep(for: .milliseconds(2))
        }
        Cleanup.shared.remove(process: id)
    }

    func stopAll() async throws {
        for index in homes.indices {
            try await stop(index)
        }
    }

    /// Ends all processes and removes the folder.
    func remove() async throws {
        try await stopAll()
        try? FileManager.default.removeItem(atPath: folder)
    }

    /// - Throws: with the end of its log, if a process that should run does not.
    func checkRunning() throws {
        for (index, process) in processes.enumerated() {
            guard let process, !process.isRunning else { continue }
            let log = (try? String(contentsOfFile: homes[index].path + "/log", encoding: .utf8))
            let end = (log ?? "").split(separator: "\n").suffix(10).joined(separator: "\n")
            throw CommandError(
                "benchmark.node_died",
                "validator\(index + 1) ended with \(process.terminationStatus):\n\(end)")
        }
    }

    // MARK: What the system says

    /// The most memory that one of the processes has resident, in bytes.
    var residentBytesMax: Int64? { memory("VmRSS:", of: processes.indices) }

    /// The same at any time since they started.
    var peakResidentBytes: Int64? { peakResidentBytes(of: processes.indices) }

    func peakResidentBytes(of nodes: Range<Int>) -> Int64? { memory("VmHWM:", of: nodes) }

    private func memory(_ field: String, of nodes: Range<Int>) -> Int64? {
        processes[nodes].compactMap {
            $0.flatMap { Cluster.bytes(field, of: $0.processIdentifier) }
        }.max()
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
            guard clock_getcpuclockid(process.processIdentifier, &clock) == 0,
                clock_gettime(clock, &time) == 0
            else { return sum }
            return sum + Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000
        }
    }

    /// The mean CPU time of the nodes' ledger threads, which more cores cannot shorten.
    var ledgerMicroseconds: Int64 {
        let threads = processes.compactMap(\.self).flatMap { process in
            let tasks = "/proc/\(process.processIdentifier)/task/"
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
