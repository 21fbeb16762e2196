import Chain
import Codec
import Cryptography
import Ledger

/// Where finalized blocks say something of an account, for histories that an API shows.
///
/// A row has no more than an account and a place; what is there stands in the block's receipts. The
/// rows of a block come in the write that makes it final (`list`), so that no final block is
/// missing, whatever crashes.
///
/// A database that a program without the index has written to gets it from its newest block down,
/// a step at a time, while new blocks come (`begin`, `extend`). Two rows tell how far it reaches:
/// only commits write the upper end, and only steps the lower one.
public struct AccountIndex<Disk: Tables> {
    /// A place in all that final blocks say: 0 is the block, then comes each transaction followed
    /// by its events, then the events of the block's own steps.
    public struct Place: Hashable, Sendable {
        public let height: Height
        public let position: UInt32

        public init(height: Height, position: UInt32) {
            self.height = height
            self.position = position
        }
    }

    private let blocks: BlockStore<Disk>
    private var tables: Disk { blocks.tables }

    public init(_ blocks: BlockStore<Disk>) {
        self.blocks = blocks
    }

    // MARK: Rows

    /// Half of an address, which is a hash, tells accounts apart.
    private static func prefix(_ account: Address) -> [UInt8] {
        [UInt8(ascii: "a")] + account.bytes.prefix(16)
    }

    /// Places go down, so that the newest one is the first row.
    private static func key(_ account: Address, _ place: Place) -> [UInt8] {
        var key = ByteWriter(capacity: 29)
        key.write(UInt8(ascii: "a"), account.words.w0, account.words.w1)
        key.write((~place.height.value).byteSwapped, (~place.position).byteSwapped)
        return key.bytes
    }

    private static func place(_ key: [UInt8]) -> Place {
        Place(
            height: Height(~bigEndian(key[17..<25])),
            position: ~key[25...].reduce(0) { $0 << 8 | UInt32($1) })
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
        return Self.rows(of: mentions)
    }

    private static func rows(
        of block: Block, _ receipts: [Receipt], _ events: [Event]
    ) -> [Row] {
        var mentions = Mentions()
        mentions.add(block, receipts, events)
        return rows(of: mentions).rows
    }

    private static func rows(of mentions: Mentions) -> RowList {
        var rows = RowList()
        for mention in mentions.inOrderOfRows {
            let place = Place(height: mention.height, position: mention.position)
            rows.append(key(mention.account, place), [mention.activity.rawValue])
        }
        return rows
    }

    // MARK: Reading

    /// Rows that one question looks through; an account may have many of other kinds.
    private static var scannedMax: Int { 8_192 }
    private static var scannedAtOnce: Int { 256 }

    /// Where an account is spoken of, the newest place first.
    ///
    /// - Parameters:
    ///   - activity: only places with some of this; nil for all.
    ///   - before: only older places than this one.
    /// - Returns: also the place to go on behind; nil if there is nothing older.
    public func places(
        of account: Address, with activity: Activity? = nil, before: Place? = nil, limit: Int
    ) -> (found: [Place], next: Place?) {
        let end = Self.prefix(account) + [UInt8](repeating: .max, count: 13)
        var lower = before.map { Self.key(account, $0) + [0] } ?? Self.prefix(account)
        var found: [Place] = []
        var last: Place?
        for _ in 0..<(Self.scannedMax / Self.scannedAtOnce) {
            let rows = tables.rows(.index, from: lower, to: end, limit: Self.scannedAtOnce)
            for row in rows {
                // There is one more than was asked for.
                guard found.count < limit else { return (found, last) }
                last = Self.place(row.key)
                lower = row.key + [0]
                guard let last, let kinds = row.value.first else { continue }
                if activity?.isDisjoint(with: Activity(rawValue: kinds)) ?? false { continue }
                found.append(last)
            }
            if rows.count < Self.scannedAtOnce { return (found, nil) }
        }
        return (found, last)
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
            writes += Self.rows(of: block, receipts, events).map { .put(.index, $0.key, $0.value) }
        }
        writes.append(.put(.meta, MetaKey.accountsFrom.bytes, bigEndian(from.value)))
        tables.write(writes)
        return from > lowest
    }

    /// Takes a block out that is deleted.
    public func remove(
        _ block: Block, _ receipts: [Receipt], _ events: [Event], in writes: inout [RowWrite]
    ) {
        writes += Self.rows(of: block, receipts, events).map { .delete(.index, $0.key) }
    }
}

extension AccountIndex: Sendable where Disk: Sendable {}

/// The accounts that the transactions and the own steps of blocks concern, and what it was to each.
private struct Mentions {
    struct Mention {
        let account: Address
        let height: Height
        let position: UInt32
        var activity: Activity
    }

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
                all.append(
                    Mention(
                        account: account, height: height, position: position, activity: activity))
            }
        }
        atHand.removeAll(keepingCapacity: true)
    }

    /// A database finds the place of a row soonest from that of the row before it.
    var inOrderOfRows: [Mention] {
        Array(all.reversed()).sorted(byWord: { $0.account.words.w0.bigEndian })
    }
}
