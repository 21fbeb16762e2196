import Chain
import StateTree

/// The chain's own time, which stands still while the chain does, so that nobody loses the time to
/// vote, to object or to report because no block came.
///
/// A block adds what passed since its parent, at most `stepMax`; the rest of a longer gap is what
/// the chain stood still for. Deadlines are kept and compared on this clock. A chain of development
/// has wall-clock time, because its periods are shorter than a step.
public enum ChainTime {
    /// A chain that lives has no longer gaps, and no minority of the power can make time vanish by
    /// holding headers back until an honest leader catches up.
    public static let stepMax = 2 * Milliseconds.minute

    /// How long the chain has stood still before the block after the state.
    public static func stood(over reader: some StateReader) -> UInt64 {
        stood(in: State(over: reader))
    }

    static func stood(in state: State) -> UInt64 {
        state.read(.chainClock, as: ChainClock.self)?.stood ?? 0
    }

    /// How long the chain will have stood still in its next block, if that comes at a time.
    ///
    /// - Parameter last: the block that the state is after.
    public static func stood(
        at time: Timestamp, after last: ChainPoint, over reader: some StateReader
    ) -> UInt64 {
        let next = BlockContext(
            height: last.height.advanced(by: 1), view: .zero, parentView: .zero,
            headerTime: max(time, last.time), parentTimestamp: last.time, proposer: 0,
            gasLimit: 0
        ).placed(over: reader)
        return next.headerTime.value - next.now.value
    }

    /// How long the chain had stood still when an epoch ended; nil for one that has not.
    public static func stood(atEndOf epoch: Epoch, over reader: some StateReader) -> UInt64? {
        let state = State(over: reader)
        let record: EpochRecord? = state.read(.epoch(epoch))
        guard let end = record?.endTime else { return nil }
        let next: EpochRecord? = state.read(.epoch(epoch.advanced(by: 1)))
        // The next epoch names the header of this one's last block. Until it has begun, the state
        // is the one after that block.
        guard let base = next?.base else { return stood(in: state) }
        return base.timestamp.lowered(by: end.value).value
    }

    /// What a gap between two blocks adds to the time that the chain stood still.
    public static func standstill(
        from parent: Timestamp, to time: Timestamp, kind: ChainKind
    ) -> UInt64 {
        guard kind != .development, time > parent else { return 0 }
        let gap = time.value - parent.value
        return gap - min(gap, stepMax)
    }
}

extension BlockContext {
    /// The context with what the state before the block says of it: the revision of the rules, and
    /// the time on the chain's own clock.
    ///
    /// - Returns: besides, the clock if this block changes it.
    func placed(
        _ rules: Rules, in state: State
    ) -> (context: BlockContext, changedClock: ChainClock?) {
        var context = self
        context.revision = rules.revision
        guard rules.revision >= .two else { return (context, nil) }
        let before = ChainTime.stood(in: state)
        // Between the genesis and the first block nobody could do anything, and nothing ran.
        let isFirst = height == Height.genesis.advanced(by: 1)
        let more =
            isFirst
            ? 0
            : ChainTime.standstill(
                from: parentTimestamp, to: headerTime, kind: rules.facts.kind)
        let stood = before + more
        context.now = headerTime.lowered(by: stood)
        return (context, more > 0 ? ChainClock(stood: stood) : nil)
    }

    /// The same for a question about the block after the state.
    public func placed(over reader: some StateReader) -> BlockContext {
        placed(Rules(over: reader), in: State(over: reader)).context
    }
}
