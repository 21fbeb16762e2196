import Chain
import Codec
import Cryptography
import Ledger
import StateTree

// Which blocks the journal lacks: those that state sync skipped or an older release committed.
extension Journal {
    /// Oldest first.
    var gaps: [JournalGap] {
        let bytes = tables.value(.meta, MetaKey.journalGaps.bytes) ?? []
        var reader = ByteReader(bytes.span.bytes)
        return (try? reader.readList(limit: bytes.count)) ?? []
    }

    /// The gap that opens if the next blocks are not recorded.
    var end: JournalGap? { tables.decoded(.meta, MetaKey.journalThrough.bytes) }

    /// The blocks that are missing for all but the `permanentAccounts`.
    var unavailable: JournalGap? {
        let (gap, lowest) = (gaps.last, blocks.lowest)
        let pruned = lowest.lowered(by: 1)
        if let inherited, inherited.restart == pruned { return inherited.missing }
        guard pruned > gap?.last ?? .genesis else {
            return gap.map { JournalGap(last: $0.last, until: $0.until) }
        }
        // The pruner may have just deleted the header.
        let header =
            blocks.header(at: lowest) ?? blocks.header(at: blocks.lowest)
            ?? blocks.header(at: pruned)
        return JournalGap(last: pruned, until: header?.timestamp ?? Timestamp(0))
    }

    /// Throws unless all balances after a block can be restored.
    ///
    /// - Parameter isContinued: whether an earlier page has passed this check.
    func checkAvailable(_ height: Height, isContinued: Bool) throws(JournalPruned) {
        let oldest = unavailable?.last ?? .genesis
        let kept = max(gaps.last?.last ?? .genesis, oldest.lowered(by: Self.graceBlocks / 2))
        guard height >= (isContinued ? kept : oldest) else { throw JournalPruned(oldest: oldest) }
    }

    func putEnd(_ head: BlockSummary, in writes: inout [RowWrite]) {
        let end = JournalGap(after: head)
        writes.append(.put(.meta, MetaKey.journalThrough.bytes, end.encoded()))
    }

    func putGaps(_ gaps: [JournalGap], in writes: inout [RowWrite]) {
        var writer = ByteWriter()
        writer.writeList(gaps)
        writes.append(.put(.meta, MetaKey.journalGaps.bytes, writer.bytes))
    }

    /// Notes the blocks that were committed without the journal. Call it before the first commit.
    public func begin(at head: BlockSummary, over state: some StateReader) {
        discoverStreams(over: state)
        if end?.first != head.height.advanced(by: 1) { addGap(through: head, over: state) }
        openStreams(over: state)
    }

    private func addGap(through head: BlockSummary, over state: some StateReader) {
        var writes: [RowWrite] = []
        // A node that has all blocks replays them instead (`RecordReplay`).
        if let end, end.first > Height(1), end.first <= head.height, blocks.lowest > Height(1) {
            let gap = JournalGap(
                first: end.first, last: head.height, since: end.since, until: head.timestamp)
            bridge(gap, to: state, in: &writes)
            putGaps(gaps + [gap], in: &writes)
        } else if head.height > .genesis {
            putGaps([JournalGap(last: head.height, until: head.timestamp)], in: &writes)
        }
        putOpeningFlows(at: head.timestamp, over: state, in: &writes)
        putEnd(head, in: &writes)
        tables.write(writes)
    }

    /// Books the permanent accounts' net changes over a gap, so that their statements continue.
    private func bridge(_ gap: JournalGap, to state: some StateReader, in writes: inout [RowWrite])
    {
        var journal = BlockJournal(height: gap.last, time: gap.until)
        for account in permanentAccounts.sorted() {
            let isTreasury = account == ModuleAccounts.treasury
            let old = isTreasury ? lastTreasuryBalances() : lastBalances(of: account)
            let new = Self.balances(of: account, over: state)
            for asset in Set(old.keys).union(new.keys).sorted() {
                let (before, after) = (old[asset] ?? .zero, new[asset] ?? .zero)
                guard before != after else { continue }
                journal.movements.append(
                    Movement(
                        .unrecorded, max(before, after).lowered(by: min(before, after).value),
                        of: asset,
                        from: after < before ? account : nil, to: after < before ? nil : account))
                let key = JournalKey.undo(BalanceID(account, asset).key, gap.last)
                writes.append(.put(.index, key, before == .zero ? [] : before.encoded()))
                guard isTreasury else { continue }
                put(TreasuryFlow(time: gap.until, balance: after), of: asset, in: &writes)
            }
        }
        put(journal, in: &writes)
    }

    /// Copies the permanent books into a database that a snapshot was installed in.
    ///
    /// - Parameter last: the snapshot's height. A continued chain discards the blocks above it.
    public func copyTreasury(through last: Height, to other: Journal) {
        copy(through: last, to: other, withMembers: false, restart: nil)
    }

    /// - Parameter restart: the time of a restart after `last`, in case that block is pruned.
    func copy(through last: Height, to other: Journal, withMembers: Bool, restart: Timestamp?) {
        guard var end, end.first > Height(1), gaps.allSatisfy({ $0.last <= last }) else { return }
        if end.first > last.advanced(by: 1) {
            let next = blocks.header(at: last)?.timestamp.advanced(by: 1)
            guard let since = next ?? restart else { return }
            end = JournalGap(
                first: last.advanced(by: 1), last: end.last, since: since, until: end.until)
        }
        // This release may never have run on the database.
        if let state = tables.state() { discoverStreams(over: state) }
        let permanent = permanentAccounts
        tables.forEachPage(.receipts, prefix: JournalKey.blocks) { rows in
            var writes: [RowWrite] = []
            for row in rows where Height(endOf: row.key) <= last {
                let journal = try? BlockJournal(decoding: row.value)
                if let kept = withMembers ? journal : journal?.part(of: permanent) {
                    put(kept, in: &writes)
                }
            }
            other.tables.write(writes)
        }
        let balances = permanent.sorted().map { StateKeyRange.balances(of: $0).lower }
        for prefix in withMembers ? [[]] : balances {
            tables.copyIndex(prefix: JournalKey.undos + prefix, to: other.tables) {
                Height(endOf: $0.key) <= last
            }
        }
        tables.copyIndex(prefix: JournalKey.streams, to: other.tables)
        tables.copyIndex(prefix: JournalKey.flows, to: other.tables) {
            ~bigEndian($0.key.suffix(8)) < end.since.value
        }
        var writes = [RowWrite.put(.meta, MetaKey.journalThrough.bytes, end.encoded())]
        putGaps(gaps, in: &writes)
        copyStreamCoverage(to: other, in: &writes)
        other.tables.write(writes)
    }
}

extension JournalGap {
    fileprivate init(after head: BlockSummary) {
        self.init(
            first: head.height.advanced(by: 1), last: Height(.max),
            since: head.timestamp.advanced(by: 1),
            until: Timestamp(.max))
    }
}
