import Chain

/// The lanes in which something waits behind a sequence that is missing, by the height at which
/// that has lasted too long.
///
/// Nobody pays for what no block can contain, so that it may neither stay for long nor keep out
/// what can be in the next block.
struct LaneGaps: Sendable {
    private var missing = LaneGroups<Height, UInt64>()

    var isEmpty: Bool { missing.isEmpty }

    /// The sequence that a lane lacks.
    func missing(in lane: Mempool.Lane) -> UInt64? { missing[lane]?.value }

    /// Until when a lane's gap may last.
    func due(of lane: Mempool.Lane) -> Height? { missing[lane]?.key }

    /// The lanes whose gaps may not last until a height, the one that has waited longest first.
    func oldest(before due: Height) -> some Sequence<Mempool.Lane> {
        missing.keys.lazy.prefix { $0 < due }.flatMap { missing.group($0) }.map(\.lane)
    }

    /// Those whose time is over at a height.
    func due(at height: Height) -> [Mempool.Lane] {
        missing.keys.prefix { $0 <= height }.flatMap { missing.group($0) }.map(\.lane)
    }

    /// Follows a change of a lane.
    ///
    /// - Parameters:
    ///   - sequence: the one that it lacks now; nil if it has no gap.
    ///   - due: until when a gap may last that begins now.
    mutating func note(_ sequence: UInt64?, in lane: Mempool.Lane, due: Height) {
        let old = missing[lane]
        guard old?.value != sequence else { return }
        missing.remove(lane)
        guard let sequence else { return }
        // Time begins anew only where the lane has moved on. One that falls back, as what stood
        // before the gap goes, would never end otherwise.
        let isProgress = old.map { $0.value < sequence } ?? true
        missing.insert(lane, sequence, in: isProgress ? due : old?.key ?? due)
    }
}
