import Chain
import Ledger

/// The blocks to which a node with the default retention can go back (<doc:NodeReference#Pruning>).
/// That takes a snapshot at or before the oldest of them, and the pruner keeps all later blocks.
public struct ReplayWindow: Sendable {
    /// More steps would cost more snapshots, and fewer would keep more surplus blocks.
    private static let steps: UInt64 = 3

    let head: BlockSummary
    /// The oldest stored block.
    let lowest: Height
    /// The unbonding period.
    let milliseconds: UInt64

    /// The heights of the snapshots to keep: the newest before the window, and a few within it to
    /// take its place later.
    ///
    /// - Parameter snapshots: their blocks, oldest first.
    func bases(among snapshots: [BlockSummary]) -> [Height] {
        let usable = snapshots.filter { $0.height.advanced(by: 1) >= lowest }
        let first = usable.lastIndex { spans(from: $0, to: head, part: 1) } ?? 0
        var kept: [BlockSummary] = []
        for block in usable[first...]
        where kept.last.map({ spans(from: $0, to: block, part: Self.steps) }) ?? true {
            kept.append(block)
        }
        return kept.map(\.height)
    }

    private func spans(from old: BlockSummary, to new: BlockSummary, part: UInt64) -> Bool {
        new.timestamp >= old.timestamp.advanced(by: milliseconds / part)
            && new.height >= old.height.advanced(by: Retention.standardBlocksMin / part)
    }
}

extension ReplayWindow {
    /// Nil before the first block.
    public init?(_ blocks: BlockStore<some Tables>) {
        guard let state = blocks.tables.state(), let header = blocks.header(at: state.height)
        else { return nil }
        self.init(
            head: header.summary, lowest: blocks.lowest,
            milliseconds: Queries.parameters(over: state).unbonding)
    }
}
