import API
import APIServer
import Chain
import Consensus
import Logging
import ServiceLifecycle
import Texts

/// Says in the log how it goes: at once where that is not as usual, while the chain stands still or
/// the node fetches what the others have already, and else now and then.
struct ProgressLog {
    struct Line: Hashable {
        let level: Logger.Level
        let message: String
    }

    /// How often the same is said again.
    static let repeatMilliseconds: UInt64 = 60_000
    static let syncRepeatMilliseconds: UInt64 = 10_000
    /// How many blocks behind is worth a word, and with how many that is over.
    static let lagMin: UInt64 = 32
    static let lagEnd: UInt64 = 2

    private enum State {
        case usual
        case standing(said: Instant, missing: [UInt16])
        /// Since when it fetches blocks, and from which height.
        case syncing(since: Instant, from: Height, said: Instant)
    }

    /// How long after the start somebody is likely to look still, and how often it is said later.
    static let firstPulseMilliseconds: UInt64 = 10_000
    static let pulseMilliseconds: UInt64 = 60_000

    private var state = State.usual
    /// What was said last while all went as usual, the start included.
    private var pulse: (at: Instant, height: Height, isFirst: Bool)?

    /// - Returns: what is to be said now.
    mutating func note(_ status: NodeStatus, at now: Instant) -> Line? {
        let isSyncing = if case .syncing = state { true } else { false }
        if status.lag > (isSyncing ? ProgressLog.lagEnd : ProgressLog.lagMin) {
            return noteSync(status, at: now)
        }
        if let standstill = status.standsStill { return note(standstill, at: now) }
        defer { state = .usual }
        switch state {
        case .usual: return notePulse(status, at: now)
        case .standing: return Line(level: .notice, message: "The chain has resumed.")
        case .syncing:
            return Line(
                level: .notice, message: "Synced to block \(status.height).")
        }
    }

    /// `Height 57, 20 blocks in 10s, 3 peers.`
    private mutating func notePulse(_ status: NodeStatus, at now: Instant) -> Line? {
        guard let last = pulse else {
            pulse = (now, status.height, true)
            return nil
        }
        let pause =
            last.isFirst ? ProgressLog.firstPulseMilliseconds : ProgressLog.pulseMilliseconds
        guard now >= last.at.advanced(byMilliseconds: pause) else { return nil }
        pulse = (now, status.height, false)
        let blocks = status.height.lowered(by: last.height.value).value
        let seconds = (now.nanoseconds - last.at.nanoseconds) / 1_000_000_000
        return Line(
            level: .info,
            message: "Height \(status.height), \(blocks) blocks in \(seconds)s, "
                + "\(status.peerCount) peers.")
    }

    private mutating func note(_ standstill: Standstill, at now: Instant) -> Line? {
        let missing = standstill.presence?.missing.map(\.index) ?? []
        if case .standing(let said, let before) = state, before == missing,
            now < said.advanced(byMilliseconds: ProgressLog.repeatMilliseconds)
        {
            return nil
        }
        state = .standing(said: now, missing: missing)
        return Line(level: .error, message: "The chain has stalled: \(standstill.message).")
    }

    private mutating func noteSync(_ status: NodeStatus, at now: Instant) -> Line? {
        guard case .syncing(let since, let from, let said) = state else {
            state = .syncing(since: now, from: status.height, said: now)
            return Line(level: .notice, message: "Syncing: \(status.progress).")
        }
        guard now >= said.advanced(byMilliseconds: ProgressLog.syncRepeatMilliseconds) else {
            return nil
        }
        state = .syncing(since: since, from: from, said: now)
        let fetched = status.height.lowered(by: from.value).value
        let elapsed = (now.nanoseconds - since.nanoseconds) / 1_000_000
        let left = status.networkHeight.lowered(by: status.height.value).value
        let time = ProgressLog.milliseconds(for: left, after: fetched, in: elapsed)
        let end = time.map { ", about \(DurationText.print($0)) left" } ?? ""
        return Line(level: .notice, message: "Syncing: \(status.progress)\(end).")
    }

    /// How long the rest takes at the pace so far, in whole seconds; nil if nothing came yet.
    static func milliseconds(for rest: UInt64, after done: UInt64, in elapsed: UInt64) -> UInt64? {
        guard done > 0 else { return nil }
        let seconds = UInt128(rest) * UInt128(elapsed) / UInt128(done) / 1_000
        return UInt64(exactly: min(seconds, 365 * 86_400)).map { ($0 + 1) * 1_000 }
    }

    /// Looks once a second until the node stops.
    static func run(_ node: NodeAccess, _ logger: Logger) async {
        await cancelWhenGracefulShutdown {
            var log = ProgressLog()
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                if let line = log.note(await node.status(), at: MonotonicClock.now()) {
                    logger.log(level: line.level, "\(line.message)")
                }
            }
        }
    }
}
