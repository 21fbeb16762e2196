import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import Node
import Terminal
import Texts

/// What the validators of a devnet say at one moment, and what is wrong with it.
///
/// A block names the one before it and the state after it, so that two validators which have the
/// same block at a height agree on all heights up to it.
struct DevnetWatch {
    struct Seen {
        let node: DevnetNode
        /// nil if it does not run.
        let process: NodeProcess?
        /// nil if it does not answer.
        let status: StatusJSON?
    }

    let seen: [Seen]
    let record: Devnet.Record
    let outlook: Outlook
    /// What the clocks of the validators are ahead of the machine's.
    let clockOffset: Int64
    /// What messages take longer, by validator.
    let delays: [Int: Int64]
    /// The newest block that all have who answer.
    let agreed: BlockHeadJSON?
    /// What must not be, now or at any time before.
    private(set) var violations: [String]

    /// How long after a fault blocks may still become final: what was under way.
    static let settling: UInt64 = 2_000
    /// How long after the end of a fault blocks may take to come again (<doc:FaultTrials>).
    static let healing: UInt64 = 30_000

    /// Asks all of them, and keeps what it finds to be wrong.
    init(_ devnet: Devnet) async throws {
        let processes = devnet.processes()
        record = try DevnetWatch.noteLosses(devnet, processes)
        let conditions = try devnet.conditions()
        clockOffset = conditions.clockOffsetMilliseconds
        seen = await DevnetWatch.ask(devnet.nodes, processes)
        let powers = await DevnetWatch.powers(seen)
        var outlook = Outlook(validators: devnet.nodes.count)
        var delays: [Int: Int64] = [:]
        for (index, node) in devnet.nodes.enumerated() {
            let place = conditions.places.first { $0.node == node.key }
            if let powers { outlook.seats[index].power = powers[node.key] ?? 0 }
            outlook.seats[index].group = place?.group ?? 0
            outlook.seats[index].isUp = processes[node.number].map { !$0.isPaused } ?? false
            if let place, place.delayMilliseconds > 0 {
                delays[node.number] = place.delayMilliseconds
            }
        }
        self.outlook = outlook
        self.delays = delays
        let forks: [String]
        (agreed, forks) = await DevnetWatch.compare(seen)
        violations = record.violations
        let found = (forks + halts + unexpectedBlock).filter { !record.violations.contains($0) }
        if !found.isEmpty {
            violations += found
            try devnet.change { $0.violations += found }
        }
        violations += await standstill
    }

    /// Somebody else may have ended a process: what theory expects is another thing since then.
    private static func noteLosses(
        _ devnet: Devnet, _ processes: [Int: NodeProcess]
    ) throws -> Devnet.Record {
        let record = try devnet.record()
        let running = processes.filter { !$0.value.isPaused }.keys.sorted()
        guard record.stopped == nil, running != record.running else { return record }
        let lost = record.running.filter { processes[$0] == nil }
        try devnet.change { $0.lost += lost }
        try devnet.noteChange()
        return try devnet.record()
    }

    /// The time as the validators have it.
    var time: Timestamp { Timestamp.machine.moved(byMilliseconds: clockOffset) }

    /// - Throws: `devnet.violation` if something is wrong.
    func check() throws {
        guard !violations.isEmpty else { return }
        throw CommandError(
            "devnet.violation", violations.joined(separator: "\n  "),
            hint: "see the validator logs: " + Shell.command(["devnet", "logs"]), exit: .halted)
    }

    private static func ask(
        _ nodes: [DevnetNode], _ processes: [Int: NodeProcess]
    ) async -> [Seen] {
        await withTaskGroup(of: Seen.self) { group in
            for node in nodes {
                let process = processes[node.number]
                group.addTask {
                    let answers = process.map { !$0.isPaused } ?? false
                    return Seen(
                        node: node, process: process, status: answers ? await node.status() : nil)
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
                .sorted { $0.node.number < $1.node.number }
        }
    }

    /// The power of each validator in the present epoch, as the one says that has most blocks; nil
    /// if none answers.
    private static func powers(_ seen: [Seen]) async -> [PublicKey: UInt64]? {
        let heights = seen.map { $0.status?.height ?? .genesis }
        guard let best = seen.first(where: { $0.status?.height == heights.max() }),
            let validators = try? await best.node.client().list(Routes.validators, limit: 100)
        else { return nil }
        return Dictionary(
            validators.map { ($0.networkKey, $0.seat?.power.value ?? 0) }, uniquingKeysWith: max)
    }

    /// The block of the greatest height that all have, and in whose place somebody has another one.
    private static func compare(_ seen: [Seen]) async -> (BlockHeadJSON?, [String]) {
        guard let height = seen.compactMap(\.status?.height).min(), height > .genesis else {
            return (nil, [])
        }
        var first: (name: String, block: BlockHeadJSON)?
        var forks: [String] = []
        for one in seen where one.status != nil {
            guard let block = await one.node.block(at: height) else { continue }
            guard let first else {
                first = (one.node.name, block)
                continue
            }
            guard block.hash != first.block.hash || block.stateRoot != first.block.stateRoot else {
                continue
            }
            forks.append(
                "fork at height \(height): \(first.name) has block \(first.block.hash) with state "
                    + "root \(first.block.stateRoot), but \(one.node.name) has \(block.hash) "
                    + "with \(block.stateRoot)")
        }
        return (forks.isEmpty ? first?.block : nil, forks)
    }

    private var halts: [String] {
        seen.compactMap { one in
            one.status?.halt.map { "\(one.node.name) has halted: \(printable($0.message))" }
        }
    }

    private var newest: StatusJSON? {
        seen.compactMap(\.status).max { $0.height < $1.height }
    }

    /// The block that became final while nobody could make one final.
    private var unexpectedBlock: [String] {
        let changed = record.changed.moved(byMilliseconds: clockOffset)
        guard outlook.quorum.isEmpty, let newest,
            newest.timeMs > changed.advanced(by: DevnetWatch.settling)
        else { return [] }
        return [
            "block \(newest.height) was finalized at \(newest.time.text), although \(outlook.text)"
        ]
    }

    /// That no block comes now though one could. A machine that has slept makes the next one soon.
    private var standstill: [String] {
        get async {
            let changed = record.changed.moved(byMilliseconds: clockOffset)
            guard !outlook.quorum.isEmpty, let newest,
                time > max(newest.timeMs, changed).advanced(by: DevnetWatch.healing)
            else { return [] }
            try? await Task.sleep(for: .seconds(5))
            let heights = await DevnetWatch.ask(
                seen.map(\.node), seen.reduce(into: [:]) { $0[$1.node.number] = $1.process }
            ).compactMap(\.status?.height)
            guard heights.allSatisfy({ $0 <= newest.height }) else { return [] }
            return [
                "no block was finalized after height \(newest.height), although \(outlook.text)"
            ]
        }
    }
}
