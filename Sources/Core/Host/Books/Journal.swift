import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// A node's books: the movements of each block, and an undo log from which `PastBalances` restores
/// balances and stake. Rows are written with the commit of their block and pruned after it, except
/// for those of the treasury and the streams that it funded.
///
/// | Key | Value |
/// |---|---|
/// | `m` ‖ height, in `receipts` | `BlockJournal`; absent if nothing changed |
/// | `d` ‖ time | that block's height |
/// | `w` ‖ state key ‖ height | the value before that block; empty for none |
/// | `y` ‖ asset ‖ ~time | `TreasuryFlow` |
/// | `z` ‖ a stream's account | the proposal that funded it |
public struct Journal<Disk: Tables> {
    /// Rows outlive their block by this many blocks, so that pruning does not overtake a reader.
    static var graceBlocks: UInt64 { 1_024 }

    let blocks: BlockStore<Disk>
    var tables: Disk { blocks.tables }

    public init(_ blocks: BlockStore<Disk>) {
        self.blocks = blocks
    }

    // MARK: Writing

    /// - Parameter before: the state that the block was executed over.
    func add(_ journal: BlockJournal, before: some StateReader, in writes: inout [RowWrite]) {
        guard !journal.movements.isEmpty || !journal.stakeKeys.isEmpty else { return }
        put(journal, in: &writes)
        var undo = RowList()
        for key in journal.balances.map(\.key) + journal.stakeKeys {
            undo.append(JournalKey.undo(key, journal.height), before.value(for: key) ?? [])
        }
        writes.append(.putAll(.index, undo))
        addFlows(of: journal, before: before, in: &writes)
        addStreams(of: journal, in: &writes)
    }

    func put(_ journal: BlockJournal, in writes: inout [RowWrite]) {
        writes.append(.put(.receipts, JournalKey.block(journal.height), journal.encoded()))
        writes.append(.put(.index, JournalKey.time(journal.time), journal.height.encoded()))
    }

    /// - Parameter pruned: the block that the same write deletes.
    func prune(behind pruned: Height, keeping permanent: Set<Address>, in writes: inout [RowWrite])
    {
        putStreamsLowest(pruned.advanced(by: 1), in: &writes)
        guard let journal = journal(at: pruned.lowered(by: Self.graceBlocks)) else { return }
        let balances = journal.balances.filter { !permanent.contains($0.account) }
        writes += (balances.map(\.key) + journal.stakeKeys).map {
            .delete(.index, JournalKey.undo($0, journal.height))
        }
        if let kept = journal.part(of: permanent) { return put(kept, in: &writes) }
        writes.append(.delete(.receipts, JournalKey.block(journal.height)))
        writes.append(.delete(.index, JournalKey.time(journal.time)))
    }

    // MARK: Reading

    /// Nil for a block that is pruned or was not recorded.
    public func movements(at height: Height) -> [Movement]? {
        let movements = journal(at: height)?.movements ?? []
        return height > unavailable?.last ?? .genesis ? movements : nil
    }

    func journal(at height: Height) -> BlockJournal? {
        tables.decoded(.receipts, JournalKey.block(height))
    }

    /// The first journal of the blocks in `(start, end]`.
    func firstJournal(after start: Height, through end: Height) -> BlockJournal? {
        tables.rows(
            .receipts, from: JournalKey.block(start) + [0], to: JournalKey.block(end) + [0],
            limit: 1
        )
        .first.flatMap { try? BlockJournal(decoding: $0.value) }
    }

    /// The last block that has a journal, up to a height.
    func lastHeight(through end: Height) -> Height {
        tables.lastRow(.receipts, from: JournalKey.blocks, to: JournalKey.block(end) + [0])
            .map { Height(endOf: $0.key) } ?? .genesis
    }

    /// The last block that has a journal, before a time.
    func lastHeight(before time: Timestamp) -> Height {
        tables.lastRow(.index, from: JournalKey.times, to: JournalKey.time(time))
            .flatMap { try? Height(decoding: $0.value) } ?? .genesis
    }

    /// The last block that changed a state key.
    func lastChange(of key: [UInt8]) -> Height? {
        tables.lastRow(
            .index, from: JournalKey.undo(key, .genesis), to: JournalKey.undo(key, Height(.max))
        )
        .map { Height(endOf: $0.key) }
    }

    /// The first undo row of a state key after a height.
    func firstChange(of key: [UInt8], after height: Height) -> Row? {
        tables.rows(
            .index, prefix: JournalKey.undos + key, after: JournalKey.undo(key, height), limit: 1
        ).first
    }
}

extension Journal: Sendable where Disk: Sendable {}

enum JournalKey {
    static let blocks = [UInt8(ascii: "m")]
    static let times = [UInt8(ascii: "d")]
    static let undos = [UInt8(ascii: "w")]
    static let flows = [UInt8(ascii: "y")]
    static let streams = [UInt8(ascii: "z")]

    static func block(_ height: Height) -> [UInt8] { blocks + bigEndian(height.value) }
    static func time(_ time: Timestamp) -> [UInt8] { times + bigEndian(time.value) }
    static func stream(_ account: Address) -> [UInt8] { streams + account.bytes }
    static func flows(_ asset: AssetID) -> [UInt8] { flows + bigEndian(asset.value) }

    /// Newest first.
    static func flow(_ asset: AssetID, _ time: Timestamp) -> [UInt8] {
        flows(asset) + bigEndian(~time.value)
    }

    static func undo(_ key: [UInt8], _ height: Height) -> [UInt8] {
        var writer = ByteWriter(capacity: key.count + 9)
        writer.writeBytes(undos)
        writer.writeBytes(key)
        writer.write(height.value.byteSwapped)
        return writer.take()
    }
}
