import API
import Chain

/// How far a joining node is, how fast it gets on and how long the rest may take, as one line.
struct JoinProgress {
    enum Stage: Equatable {
        case starting
        case searching
        /// A chain that was founded anew has no other way to its state.
        case waiting
        case snapshot(SnapshotProgress)
        case blocks(Height, of: Height)
    }

    private struct Sample {
        let milliseconds: UInt64
        let done: UInt64
        let left: UInt64
    }

    /// The speed is that of so long a time.
    private static let windowMilliseconds: UInt64 = 5_000
    private static let barWidth: UInt64 = 12

    private var samples: [Sample] = []
    /// What the samples count, and where the bar begins.
    private var counted: (what: String, first: UInt64)?

    mutating func line(_ stage: Stage, atMilliseconds now: UInt64) -> String {
        switch stage {
        case .starting: return "starting the node"
        case .searching: return "looking for peers"
        case .waiting: return "waiting for a peer that has a snapshot"
        case .snapshot(let snapshot) where snapshot.fetched == snapshot.chunks:
            return "restoring the snapshot of block \(snapshot.height)"
        case .snapshot(let snapshot):
            return line(
                "snapshot \(snapshot.height): chunk", UInt64(snapshot.fetched),
                of: UInt64(snapshot.chunks), from: 0, at: now)
        case .blocks(let height, let all):
            return line(
                "block", height.value, of: max(height, all).value, from: height.value, at: now)
        }
    }

    private mutating func line(
        _ what: String, _ done: UInt64, of all: UInt64, from first: UInt64, at now: UInt64
    ) -> String {
        if counted?.what != what || done < samples.last?.done ?? 0 {
            (counted, samples) = ((what, first), [])
        }
        samples.removeAll { $0.milliseconds + Self.windowMilliseconds < now }
        samples.append(Sample(milliseconds: now, done: done, left: all - done))
        let start = counted?.first ?? 0
        let filled = all > start ? (done - start) * Self.barWidth / (all - start) : Self.barWidth
        let bar =
            String(repeating: "#", count: Int(filled))
            + String(repeating: "-", count: Int(Self.barWidth - filled))
        return "[\(bar)] \(what) \(done) of \(all)" + pace
    }

    /// The chain goes on meanwhile, so the time follows from how the rest shrinks.
    private var pace: String {
        guard let first = samples.first, let last = samples.last,
            last.milliseconds >= first.milliseconds + 1_000
        else { return "" }
        let time = last.milliseconds - first.milliseconds
        let speed = ", \((last.done - first.done) * 1_000 / time)/s"
        guard last.left < first.left else { return speed }
        let rest = UInt128(last.left) * UInt128(time) / UInt128(first.left - last.left)
        let seconds = UInt64(clamping: (rest + 999) / 1_000)
        let text =
            seconds < 120
            ? "\(seconds) s" : seconds < 7_200 ? "\(seconds / 60) min" : "\(seconds / 3_600) h"
        return speed + ", \(text) left"
    }
}
