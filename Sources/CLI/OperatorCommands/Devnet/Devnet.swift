import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import Node
import Terminal

/// A chain of development on this machine: a folder that is an ordinary home of clients, with the
/// homes of the validators in it.
struct Devnet: Sendable {
    /// What the folder knows that no node does.
    struct Record: Codable {
        /// When a fault or its end last changed what theory expects, by the machine's clock.
        var changed: Timestamp
        /// The validators that ran then.
        var running: [Int] = []
        /// Those that ended though no command here ended them.
        var lost: [Int] = []
        /// Since when no validator runs on purpose: as long as that, its time stands still.
        var stopped: Timestamp?
        /// What was found to be wrong, ever.
        var violations: [String] = []
    }

    let path: String
    let nodes: [DevnetNode]

    /// - Throws: if there is none in the folder.
    init(_ path: String) throws {
        self.path = path
        guard Devnet.exists(path) else {
            throw CommandError(
                "devnet.missing", "there is no devnet in \(path)",
                hint: "create one: " + Shell.command(["devnet", "up"]), exit: .notFound)
        }
        var nodes: [DevnetNode] = []
        while FileManager.default.fileExists(atPath: "\(path)/validator\(nodes.count + 1)") {
            nodes.append(try DevnetNode(number: nodes.count + 1, in: path))
        }
        self.nodes = nodes
    }

    /// The last file that is made says that the others are there.
    static func exists(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: path + "/" + recordName)
    }

    static let recordName = "devnet.json"

    var conditionsFile: String { DevnetClock.file(in: path) }

    // MARK: Files

    func record() throws -> Record { try Devnet.read(path + "/" + Devnet.recordName) }

    func genesis() throws -> Genesis { try GenesisFile.read(HomeEntry.genesis.path(in: path)) }

    func conditions() throws -> DevelopmentConditions { try Devnet.read(conditionsFile) }

    func change(_ body: (inout Record) -> Void) throws {
        var record = try record()
        body(&record)
        try Devnet.write(record, to: path + "/" + Devnet.recordName)
    }

    /// Changes what the nodes are told, all at one moment, and returns when it is in force.
    func tell(_ body: (inout DevelopmentConditions) -> Void) async throws {
        var conditions = try conditions()
        body(&conditions)
        conditions.since = Timestamp.machine.advanced(by: DevelopmentConditions.noticeMilliseconds)
        try Devnet.write(conditions, to: conditionsFile)
        try await Task.sleep(for: .milliseconds(DevelopmentConditions.noticeMilliseconds + 20))
    }

    static func read<Value: Decodable>(_ file: String) throws -> Value {
        let text = try GivenText.read(file: file)
        do {
            return try JSONDecoder().decode(Value.self, from: Data(text.utf8))
        } catch {
            throw CommandError(
                "devnet.damaged", "\(file) is corrupt",
                hint: "recreate the devnet: " + Shell.command(["devnet", "up", "--new"]))
        }
    }

    static func write(_ value: some Encodable, to file: String) throws {
        do {
            try DurableFile.replace(file, with: Array(JSONEncoder().encode(value)), access: .shared)
        } catch {
            throw CommandError("file.write", "cannot write \(file): \(reason(error))")
        }
    }

    /// The system's words, where an error has them: that a disk is full.
    static func reason(_ error: any Error) -> String {
        let code = ((error as NSError).userInfo[NSUnderlyingErrorKey] as? NSError)?.code
        return code.map { String(cString: strerror(Int32(truncatingIfNeeded: $0))) } ?? "\(error)"
    }

    // MARK: Processes

    /// The processes of the validators, by number.
    func processes() -> [Int: NodeProcess] {
        let all = NodeProcess.all()
        return Dictionary(
            uniqueKeysWithValues: nodes.compactMap { node in
                all.first { $0.home == node.home.path }.map { (node.number, $0) }
            })
    }

    /// Notes who runs after something was done to the validators, and that theory may expect
    /// something else from now on.
    func noteChange() throws {
        let running = processes().filter { !$0.value.isPaused }.keys.sorted()
        try change { record in
            record.changed = .machine
            record.running = running
            record.lost = record.lost.filter { !running.contains($0) }
        }
    }

    func start(_ nodes: [DevnetNode]) throws {
        try DurableFile.createDirectory(path + "/logs", access: .shared)
        for node in nodes { try node.checkPorts() }
        for node in nodes { try node.start(following: conditionsFile) }
    }

    /// Starts all, and lets the time go on from where it was when they were stopped.
    func start() throws {
        if let stopped = try record().stopped {
            var conditions = try conditions()
            conditions.clockOffsetMilliseconds -=
                Int64(clamping: Timestamp.machine.lowered(by: stopped.value).value)
            try Devnet.write(conditions, to: conditionsFile)
            try change { $0.stopped = nil }
        }
        try start(nodes)
    }

    /// Ends all, and their time with them.
    func stop(within milliseconds: UInt32 = 20_000) throws {
        let processes = processes()
        guard !processes.isEmpty else { return }
        NodeProcess.end(Array(processes.values), within: milliseconds)
        try noteChange()
        try change { $0.stopped = .machine }
    }
}
