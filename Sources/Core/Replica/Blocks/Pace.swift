import Chain

/// How soon transactions get their block (<doc:BlockProposals#Pacing>).
///
/// A chain saves the time by which a block was late, up to two intervals, and later blocks may come
/// that much sooner. If every leader counted from its parent alone, one late block would delay all
/// that follow it for as long as transactions keep coming.
///
/// This is a token bucket with room for three blocks. Every node fills it from the times in the
/// headers, so that leaders agree on it without a message.
struct Pace: Sendable {
    /// After a stall one block takes the first transaction that arrives and another the rest. With
    /// less saved, those two would leave the chain behind its clients.
    private static let savedIntervalsMax: UInt64 = 2

    private var last: Timestamp
    private var savedMilliseconds: UInt64 = 0

    /// A node that has not followed the blocks before this one takes nothing as saved.
    init(after block: BlockSummary) {
        last = block.timestamp
    }

    /// Takes in the next block of the chain. A leader that came too early leaves no debt, since
    /// the honest ones after it would pay that.
    mutating func note(blockAt time: Timestamp, intervalMilliseconds interval: UInt64) {
        let savedMax = Self.savedIntervalsMax * interval
        let gap = min(time.lowered(by: last.value).value, interval + savedMax)
        let available = savedMilliseconds + gap
        savedMilliseconds = available > interval ? min(available - interval, savedMax) : 0
        last = time
    }

    /// How long after the last block the next one may come.
    func gapMilliseconds(intervalMilliseconds interval: UInt64) -> UInt64 {
        interval - min(savedMilliseconds, interval)
    }
}
