import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import Logging
import Node
import Synchronization
import Terminal

/// Shows how far the node of this process is, in the place of its log, until it is ready.
final class JoinWatch: Sendable {
    private struct Seen {
        var port: Int?
        var fetching: FetchProgress?
        var addressNote: @Sendable () -> String? = { nil }
        var isReady = false
        /// Whether the log has the terminal to itself.
        var showsLog = false
    }

    private let seen = Mutex(Seen())
    private let api: NodeConfiguration.Endpoint
    /// A node without peers may take itself for ready; the one that was named had this block.
    private let goal: Height
    /// Then no node runs before a snapshot is here.
    private let isContinued: Bool

    init(api: NodeConfiguration.Endpoint, goal: Height, isContinued: Bool) {
        self.isContinued = isContinued
        self.api = api
        self.goal = goal
    }

    var observer: NodeRun.Observer {
        NodeRun.Observer(
            admits: { [self] level in
                guard !seen.withLock({ $0.showsLog }) else { return true }
                if level >= .warning { Console.showInPlace("") }
                return level >= .warning
            },
            fetches: { [self] progress in seen.withLock { ($0.fetching, $0.port) = (progress, nil) }
            },
            listens: { [self] port in seen.withLock { $0.port = port } },
            tellsAddress: { [self] note in seen.withLock { $0.addressNote = note } })
    }

    /// Runs the node.
    ///
    /// - Parameter exits: whether it is stopped once it is ready.
    func follow(_ run: NodeRun, exits: Bool) async throws {
        let start = Shell.command(["node", "start", "--home", run.home.path])
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { [self] in
                guard let text = await wait() else { return }
                seen.withLock { ($0.isReady, $0.showsLog) = (true, !exits) }
                Console.showInPlace("")
                Console.write(text)
                if let note = seen.withLock({ $0.addressNote })() { Console.note(note) }
                Console.note(
                    (exits ? "start it: " : "The node keeps running. To start it again later: ")
                        + start)
                if exits { kill(getpid(), SIGTERM) }
            }
            defer {
                group.cancelAll()
                Console.showInPlace("")
            }
            try await run.run()
        }
        guard !seen.withLock({ $0.isReady }) else { return }
        throw CommandError(
            "join.stopped", "the node was stopped before it was ready",
            hint: "to resume, repeat this command or run " + start)
    }

    /// - Returns: what there is to say once the node is ready; nil if it was stopped before.
    private func wait() async -> String? {
        let began = ContinuousClock.now
        var progress = JoinProgress()
        var (said, saidAt) = ("", began - .seconds(5))
        while (try? await Task.sleep(for: .milliseconds(200))) != nil {
            let (port, snapshot) = seen.withLock { ($0.port, $0.fetching?.current) }
            let base = port.map { "http://" + address(at: $0) }
            let client = base.flatMap { try? Client(base: $0, patience: 2) }
            let status =
                snapshot == nil ? try? await client?.unverified(Routes.status).marked.value : nil
            let milliseconds = UInt64((ContinuousClock.now - began) / .milliseconds(1))
            var line = progress.line(stage(snapshot, status), atMilliseconds: milliseconds)
            if let status, status.height >= goal, let checks = try? await client?.readiness().checks
            {
                guard let failing = checks.first(where: { !$0.ok }) else {
                    return "ready at block \(status.height) after \(milliseconds / 1_000) s; the "
                        + "API is at \(base ?? "")"
                }
                if failing.name != "behind" || status.height >= status.networkHeight ?? goal {
                    line = "not ready: " + printable(failing.reason ?? failing.name)
                }
            }
            Console.showInPlace(line)
            if !Console.isErrorTerminal, line != said, ContinuousClock.now > saidAt + .seconds(2) {
                Console.note(line)
                (said, saidAt) = (line, .now)
            }
        }
        return nil
    }

    private func address(at port: Int) -> String {
        let host = ["0.0.0.0": "127.0.0.1", "::": "::1"][api.host] ?? api.host
        return NodeConfiguration.Endpoint(host: host, port: port).description
    }

    private func stage(_ snapshot: SnapshotProgress?, _ status: StatusJSON?) -> JoinProgress.Stage {
        if let snapshot { return .snapshot(snapshot) }
        guard let status else {
            let hasNoNode = seen.withLock { $0.fetching != nil && $0.port == nil }
            return isContinued && hasNoNode ? .waiting : .starting
        }
        guard status.peers.value > 0 else { return .searching }
        return .blocks(status.height, of: max(goal, status.networkHeight ?? goal))
    }
}
