import Chain
import Codec
import Cryptography
import Ledger

/// Where finalized blocks say something of an account, for histories that an API shows.
///
/// A row has no more than an account and places (`AccountRow`); what is there stands in the blocks'
/// receipts. The rows of a block come in the write that makes it final (`list`), so that no final
/// block is missing, whatever crashes.
///
/// A database that a program without the index has written to gets it from its newest block down,
/// a step at a time, while new blocks come (`begin`, `extend`). Two rows tell how far it reaches:
/// only commits write the upper end, and only steps the lower one.
public struct AccountIndex<Disk: Tables> {
    public typealias Place = AccountPlace

    private let blocks: BlockStore<Disk>
    private var tables: Disk { blocks.tables }

    public init(_ blocks: BlockStore<Disk>) {
        self.blocks = blocks
    }

    /// Notes that the index reaches through these consecutive final blocks.
    ///
    /// - Returns: the rows that list them under all accounts that they concern, in order.
    func list(_ blocks: [FinalBlock], in writes: inout [RowWrite]) -> RowList {
        guard let last = blocks.last?.block.header.height else { return RowList() }
        var mentions = Mentions()
        for final in blocks {
            mentions.add(final.block, final.execution.receipts, final.execution.blockEvents)
        }
        writes.append(.put(.meta, MetaKey.accountsThrough.bytes, bigEndian(last.value)))
        return AccountRow.rows(of: mentions.inOrderOfRows)
    }

    private static func mentions(
        in block: Block, _ receipts: [Receipt], _ events: [Event]
    ) -> [AccountRow.Mention] {
        var mentions = Mentions()
        mentions.add(block, receipts, events)
        return mentions.inOrderOfRows
    }

    // MARK: Reading

    /// Places that one question looks through; an account may have many of other kinds.
    private static var scannedMax: Int { 8_192 }
    private static var rowsAtOnce: Int { 256 }

    /// Where an account is spoken of, the newest place first.
    ///
    /// - Parameters:
    ///   - activity: only places with some of this; nil for all.
    ///   - before: only older places than this one.
    /// - Returns: also the place to go on behind; nil if there is nothing older.
    public func places(
        of account: Address, with activity: Activity? = nil, before: Place? = nil, limit: Int
    ) -> (found: [Place], next: Place?) {
        let (start, end) = AccountRow.keys(of: account)
        // The row before a place may have older ones.
        var lower = before.map { AccountRow.key(account, $0) + [0] } ?? start
        if before != nil { lower = tables.lastRow(.index, from: start, to: lower)?.key ?? lower }
        let lowest = blocks.lowest
        var (found, last, scanned) = ([Place](), before, 0)
        while true {
            let rows = tables.rows(.index, from: lower, to: end, limit: Self.rowsAtOnce)
            for (place, kinds) in rows.lazy.flatMap(AccountRow.places) {
                guard scanned < Self.scannedMax else { return (found, last) }
                scanned += 1
                // A row stays until the block of its newest place is pruned.
                guard place.height >= lowest else { return (found, nil) }
                // While blocks are listed once more, two rows may have one place.
                guard last.map({ place < $0 }) ?? true else { continue }
                // There is one more than was asked for.
                guard found.count < limit else { return (found, last) }
                last = place
                if activity?.isDisjoint(with: kinds) ?? false { continue }
                found.append(place)
            }
            guard rows.count == Self.rowsAtOnce, let row = rows.last else { return (found, nil) }
            lower = row.key + [0]
        }
    }

    /// The height from which on no block is missing; nil before `begin`.
    public var completeFrom: Height? { height(.accountsFrom).map { max($0, blocks.lowest) } }

    /// Whether `extend` has older blocks to list.
    public var isShort: Bool { completeFrom ?? .genesis > blocks.lowest }

    private func height(_ key: MetaKey) -> Height? {
        tables.value(.meta, key.bytes).map { Height(bigEndian($0[...])) }
    }

    // MARK: Building

    /// Notes how far the index reaches as a program starts. Where another program has committed
    /// blocks since, what it did is unknown, and all is listed once more.
    ///
    /// - Parameter head: the last committed block.
    public func begin(at head: Height) {
        guard completeFrom == nil || height(.accountsThrough) != head else { return }
        tables.write([
            .put(.meta, MetaKey.accountsFrom.bytes, bigEndian(head.advanced(by: 1).value)),
            .put(.meta, MetaKey.accountsThrough.bytes, bigEndian(head.value)),
        ])
    }

    /// Rows of one step: blocks may be small or full.
    private static var rowsOfStepMax: Int { 4_096 }

    /// Lists the newest blocks that are missing, in one write.
    ///
    /// - Parameter limit: how many blocks at most.
    /// - Returns: whether older ones are missing still.
    public func extend(by limit: Int) -> Bool {
        let lowest = blocks.lowest
        guard var from = completeFrom, from > lowest else { return false }
        var writes: [RowWrite] = []
        for _ in 0..<limit where from > lowest && writes.count < Self.rowsOfStepMax {
            from = from.lowered(by: 1)
            // What is no longer kept is in no history.
            guard let block = blocks.hash(at: from).flatMap({ blocks.block($0) }),
                let (receipts, events) = blocks.outcome(of: block)
            else { continue }
            writes += AccountRow.rows(of: Self.mentions(in: block, receipts, events)).rows
                .map { .put(.index, $0.key, $0.value) }
        }
        writes.append(.put(.meta, MetaKey.accountsFrom.bytes, bigEndian(from.value)))
        tables.write(writes)
        return from > lowest
    }

    /// Takes a block out that is deleted. Any of its places may be the newest of a row.
    ///
    /// - Precondition: no older block stays.
    public func remove(
        _ block: Block, _ receipts: [Receipt], _ events: [Event], in writes: inout [RowWrite]
    ) {
        writes += Self.mentions(in: block, receipts, events)
            .map { .delete(.index, AccountRow.key($0.account, $0.place)) }
    }
}

extension AccountIndex: Sendable where Disk: Sendable {}

/// The accounts that the transactions and the own steps of blocks concern, and what it was to each.
private struct Mentions {
    typealias Mention = AccountRow.Mention

    /// One for each account and place, the oldest place first.
    private var all: [Mention] = []
    /// Of the place at hand.
    private var atHand: [(account: Address, activity: Activity)] = []

    /// - Parameters:
    ///   - receipts: of the transactions, in order.
    ///   - events: of the block's own steps.
    mutating func add(_ block: Block, _ receipts: [Receipt], _ events: [Event]) {
        var position: UInt32 = 1
        for (signed, receipt) in zip(block.body.transactions, receipts) {
            // Its sender and its payer are concerned as well: one that failed has no events.
            let transaction = signed.transaction
            for action in transaction.actions {
                atHand.append((transaction.sender, action.activity))
            }
            if let payer = transaction.feePayer { atHand.append((payer, [])) }
            close(with: receipt.events, block.header.height, position)
            position += 1 + UInt32(receipt.events.count)
        }
        close(with: events, block.header.height, position)
    }

    private mutating func close(with events: [Event], _ height: Height, _ position: UInt32) {
        for event in events {
            for account in event.accounts { atHand.append((account, event.activity)) }
        }
        atHand.sort { $0.account < $1.account }
        let first = all.count
        for (account, activity) in atHand {
            if all.count > first, all[all.count - 1].account == account {
                all[all.count - 1].activity.formUnion(activity)
            } else {
                let place = AccountPlace(height: height, position: position)
                all.append(Mention(account: account, place: place, activity: activity))
            }
        }
        atHand.removeAll(keepingCapacity: true)
    }

    /// A database finds the place of a row soonest from that of the row before it.
    var inOrderOfRows: [Mention] {
        all.reversed().map { $0.account.words.w0.bigEndian }.sortedIndices()
            .map { all[all.count - 1 - $0] }
    }
}
