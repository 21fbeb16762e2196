import API
import Chain
import Foundation
import Terminal

/// The lane for a long-lived transaction (<doc:CLIReference#Transaction-files>).
struct LaneChoice {
    private(set) var lane: UInt16
    private(set) var sequence: UInt64 = 0
    /// A lane restarts at sequence 0 when it expires, so no transaction may outlive a reused lane.
    private(set) var validUntil: Height
    /// Set if the transaction depends on other saved files.
    private(set) var warning: String?

    /// Prefers a new lane, then a live lane that no file is waiting for, then the lane of a file
    /// that is gone, then the sequence after a saved file.
    ///
    /// - Parameter path: the file that is about to be written.
    init(
        for heights: ClosedRange<Height>, live: [LaneJSON], saved: [SavedLanes.Slot],
        sessions: [UInt16], path: String?
    ) {
        let taken = Set(live.map(\.lane) + saved.map(\.lane)).subtracting(sessions)
        lane = TransactionPlanner.freeLane(beside: sessions + taken)
        validUntil = heights.upperBound
        guard taken.count >= Limits.lanesPerAccountMax || live.count >= Limits.allLanesMax else {
            return
        }
        let present = Self.present(saved, overwriting: path)
        let tails = Dictionary(present.map { ($0.lane, $0) }) { $1 }
        let free = live.filter { taken.contains($0.lane) && tails[$0.lane] == nil }
            .sorted { $0.validUntil > $1.validUntil }
        let idle = free.filter { lane in !saved.contains { $0.lane == lane.lane } }
        let halfway = Height(heights.lowerBound.value / 2 + heights.upperBound.value / 2)
        let risk = "this file may conflict with files that were moved, deleted or overwritten"
        // Other homes choose among the same lanes, so chance makes a collision less likely.
        if let lane = idle.filter({ $0.validUntil >= halfway }).randomElement() {
            reuse(lane.lane, lane.sequence.value, lane.validUntil)
        } else if free.count + tails.count < Limits.lanesPerAccountMax {
            warning = risk
        } else if let tail = tails.values.min(by: {
            ($0.sequence, $1.validUntil) < ($1.sequence, $0.validUntil)
        }),
            tail.validUntil > free.first?.validUntil ?? .genesis
        {
            reuse(tail.lane, tail.sequence.advanced(clampingBy: 1), tail.validUntil)
            let name = tail.file.map(printable) ?? "the earlier transaction of lane \(lane)"
            warning = "submit or cancel \(name) before this file"
        } else if let lane = idle.first ?? free.first {
            reuse(lane.lane, lane.sequence.value, lane.validUntil)
            if idle.isEmpty { warning = risk }
        }
    }

    private mutating func reuse(_ lane: UInt16, _ sequence: UInt64, _ end: Height) {
        (self.lane, self.sequence, validUntil) = (lane, sequence, min(validUntil, end))
    }

    /// Nobody could submit or cancel a lost file, so nothing may queue behind one.
    private static func present(_ saved: [SavedLanes.Slot], overwriting path: String?)
        -> [SavedLanes.Slot]
    {
        var seen: Set = [path]
        return saved.reversed().filter { slot in
            slot.file.map { seen.insert($0).inserted && FileManager.default.fileExists(atPath: $0) }
                ?? true
        }.reversed()
    }
}
