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
        /// The address of `up --listen`, until the next `up` or `down`.
        var listen: String?
    }

    let path: String
    private(set) var nodes: [DevnetNode] = []

    /// - Parameter readsNodes: false leaves `nodes` empty, so that a devnet with a damaged home can
    ///   still be stopped.
    /// - Throws: if there is none in the directory.
    init(_ path: String, readsNodes: Bool = true) throws {
        guard DevnetDirectory.exists(path) else {
            let home = path == DevnetOptions.usual ? [] : ["--home", path]
            throw CommandError(
                "devnet.missing", "there is no devnet in \(path)",
                hint: "create one: " + Shell.command(["devnet", "up"] + home), exit: .notFound)
        }
        self.path = Devnet.resolved(path)
        try StoredLocalnet.convert(self)
        guard readsNodes else { return }
        let (path, listen) = (self.path, (try? record())?.listen)
        let numbers = Devnet.names(in: path).compactMap(DevnetNode.number(named:))
        nodes = try (1...).prefix { $0 == 1 || numbers.contains($0) }.map {
            try DevnetNode(number: $0, in: path, listen: listen)
        }
    }

    /// A command line that reaches this devnet, whichever is the default.
    func command(_ words: String...) -> String {
        let isUsual = path == Devnet.resolved(DevnetOptions.usual)
        return Shell.command(["devnet"] + words + (isUsual ? [] : ["--home", path]))
    }

    var startHint: String { "start the devnet: " + command("up") }

    /// Makes it the home of commands that name none, while it runs.
    func becomeDefault() throws {
        try DevnetLinks().add(path, number: Timestamp.machine.milliseconds)
    }

    // MARK: Files

    var recordFile: String { "\(path)/\(DevnetDirectory.record)" }
    var conditionsFile: String { DevnetClock.file(in: path) }

    /// Processes are found by their homes' paths, so each directory must have one spelling.
    static func resolved(_ path: String) -> String {
        guard let resolved = realpath(path, nil) else { return path }
        defer { free(resolved) }
        return String(cString: resolved)
    }

    static func names(in directory: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []).sorted()
    }

    func record() throws -> Record { try read(recordFile) }

    func genesis() throws -> Genesis { try GenesisFile.read(HomeEntry.genesis.path(in: path)) }

    func conditions() throws -> DevelopmentConditions { try read(conditionsFile) }

    func change(_ body: (inout Record) -> Void) throws {
        var record = try record()
        body(&record)
        try Devnet.write(record, to: recordFile)
    }

    /// Changes what the nodes are told, all at one moment, and returns when it is in force.
    func tell(_ body: (inout DevelopmentConditions) -> Void) async throws {
        try StoredLocalnet.checkIsRestarted(self)
        var conditions = try conditions()
        let placed = conditions.places.map(\.node)
        conditions.places += nodes.filter { !placed.contains($0.key) }.map { .init(node: $0.key) }
        body(&conditions)
        conditions.since = Timestamp.machine.advanced(by: DevelopmentConditions.noticeMilliseconds)
        try Devnet.write(conditions, to: conditionsFile)
        try await Task.sleep(for: .milliseconds(DevelopmentConditions.noticeMilliseconds + 20))
    }

    private func read<Value: Decodable>(_ file: String) throws -> Value {
        let text = try GivenText.read(file: file)
        do {
            return try JSONDecoder().decode(Value.self, from: Data(text.utf8))
        } catch {
            throw CommandError(
                "devnet.damaged", "\(file) is corrupt",
                hint: "recreate the devnet: " + command("up", "--new"))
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
        var processes: [Int: NodeProcess] = [:]
        for process in NodeProcess.all() where process.home.hasPrefix(path + "/") {
            let name = String(process.home.dropFirst(path.count + 1))
            if let number = DevnetNode.number(named: name) { processes[number] = process }
        }
        return processes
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

    /// Starts those of the validators that are stopped. A frozen clock resumes where it stopped.
    func start(_ numbers: [Int]) throws {
        let running = processes()
        let stopped = nodes.filter { numbers.contains($0.number) && running[$0.number] == nil }
        try DurableFile.createDirectory(path + "/logs", access: .shared)
        for node in stopped { try node.checkPorts() }
        if let stopped = try record().stopped {
            var conditions = try conditions()
            conditions.clockOffsetMilliseconds -=
                Int64(clamping: Timestamp.machine.lowered(by: stopped.value).value)
            try Devnet.write(conditions, to: conditionsFile)
            try change { $0.stopped = nil }
        }
        try updateProfile()
        for node in stopped { try node.start() }
        guard let host = stopped.first?.listen.host, !host.hasPrefix("127.") else { return }
        Console.note(
            "warning: the API and web app listen on \(host), without authentication or TLS. Treat "
                + "the test keys as public. The wallet signs only on localhost or over HTTPS.")
    }

    /// An API address changes with `--listen` and with the node settings.
    private func updateProfile() throws {
        var profile = try Profile.read(home: path)
        guard !nodes.contains(where: { $0.api == profile.node }) else { return }
        profile.node = nodes[0].api
        let file = Profile.file(home: path)
        try profile.written(into: (try? GivenText.read(file: file)) ?? "").save(as: file)
    }

    /// Ends all, and their time with them.
    func stop(within milliseconds: UInt32 = 20_000) throws {
        let processes = processes()
        NodeProcess.end(Array(processes.values), within: milliseconds)
        try change { $0.listen = nil }
        guard !processes.isEmpty else { return }
        try noteChange()
        try change { $0.stopped = .machine }
    }
}
