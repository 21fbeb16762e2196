import Chain
import Codec
import Cryptography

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

    /// Lists a final block under all accounts that it concerns.
    ///
    /// - Parameters:
    ///   - receipts: of the transactions, in order.
    ///   - events: of the block's own steps.
    func list(_ block: Block, _ receipts: [Receipt], _ events: [Event], in writes: inout [RowWrite])
    {
        writes += Self.rows(of: block, receipts, events)
        writes.append(
            .put(.meta, MetaKey.accountsThrough.bytes, bigEndian(block.header.height.value)))
    }

    private static func rows(
        of block: Block, _ receipts: [Receipt], _ events: [Event]
    ) -> [RowWrite] {
        var mentions = Mentions()
        var position: UInt32 = 1
        for (signed, receipt) in zip(block.body.transactions, receipts) {
            mentions.add(signed.transaction, at: position)
            mentions.add(receipt.events, at: position)
            position += 1 + UInt32(receipt.events.count)
        }
        mentions.add(events, at: position)
        return mentions.merged.map {
            let place = Place(height: block.header.height, position: $0.position)
            return .put(.index, key($0.account, place), [$0.activity.rawValue])
        }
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
            writes += Self.rows(of: block, receipts, events)
        }
        writes.append(.put(.meta, MetaKey.accountsFrom.bytes, bigEndian(from.value)))
        tables.write(writes)
        return from > lowest
    }

    /// Takes a block out that is deleted.
    public func remove(
        _ block: Block, _ receipts: [Receipt], _ events: [Event], in writes: inout [RowWrite]
    ) {
        for case .put(let column, let key, _) in Self.rows(of: block, receipts, events) {
            writes.append(.delete(column, key))
        }
    }
}

extension AccountIndex: Sendable where Disk: Sendable {}

/// The accounts that a block's transactions and its own steps concern, and what it was to each.
private struct Mentions {
    struct Mention {
        let account: Address
        let position: UInt32
        var activity: Activity
    }

    private var all: [Mention] = []

    mutating func add(_ events: [Event], at position: UInt32) {
        for event in events {
            for account in event.accounts { add(account, event.activity, at: position) }
        }
    }

    /// Its sender and its payer are concerned as well: a transaction that failed has no events.
    mutating func add(_ transaction: Transaction, at position: UInt32) {
        for action in transaction.actions { add(transaction.sender, action.activity, at: position) }
        if let payer = transaction.feePayer { add(payer, [], at: position) }
    }

    private mutating func add(_ account: Address, _ activity: Activity, at position: UInt32) {
        all.append(Mention(account: account, position: position, activity: activity))
    }

    /// One for each account and position, in the order of their rows: a database finds the place of
    /// a row soonest from that of the row before it.
    var merged: [Mention] {
        let sorted = all.sorted {
            $0.account == $1.account ? $0.position > $1.position : $0.account < $1.account
        }
        var merged: [Mention] = []
        for mention in sorted {
            if let last = merged.last, last.account == mention.account,
                last.position == mention.position
            {
                merged[merged.count - 1].activity.formUnion(mention.activity)
            } else {
                merged.append(mention)
            }
        }
        return merged
    }
}
