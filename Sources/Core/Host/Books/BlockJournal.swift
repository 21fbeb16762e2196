import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// The movements of one block, with all that a statement needs once the block has been pruned.
struct BlockJournal: CanonicalCodable {
    struct Source: CanonicalCodable {
        let id: Digest
        let memo: [UInt8]
    }

    let height: Height
    let time: Timestamp
    var movements: [Movement] = []
    /// Indexed by `Movement.transaction`.
    var transactions: [Source] = []
    /// The state keys of the stake records that the block changed.
    var stakeKeys: [[UInt8]] = []

    /// Every balance that had a movement, even if it ended unchanged.
    var balances: [BalanceID] {
        var all = Set<BalanceID>(minimumCapacity: movements.count)
        for movement in movements {
            if let from = movement.from { all.insert(BalanceID(from, movement.asset)) }
            if let to = movement.to { all.insert(BalanceID(to, movement.asset)) }
        }
        return all.sorted()
    }

    func source(of movement: Movement) -> Source? {
        movement.transaction.flatMap { transactions.dropFirst(Int($0)).first }
    }

    /// Nil if none of the accounts had a movement.
    func part(of accounts: Set<Address>) -> BlockJournal? {
        var part = BlockJournal(height: height, time: time)
        for var movement in movements where movement.leaves(accounts) || movement.enters(accounts) {
            if let source = source(of: movement) {
                if source.id != part.transactions.last?.id { part.transactions.append(source) }
                movement.transaction = UInt32(part.transactions.count - 1)
            }
            part.movements.append(movement)
        }
        return part.movements.isEmpty ? nil : part
    }
}

extension BlockJournal {
    init(_ final: FinalBlock) {
        let header = final.block.header
        self.init(final.execution, height: header.height, time: header.timestamp)
        transactions = final.block.body.transactions.map {
            Source(id: $0.id, memo: $0.transaction.memo)
        }
    }

    init(_ execution: BlockExecution, height: Height, time: Timestamp) {
        let writes = execution.changes.writeList
        self.init(
            height: height, time: time, movements: execution.movements,
            stakeKeys: StateKeyRange.stakeRecords.flatMap {
                writes.places(from: $0.lower, to: $0.upper).map(writes.rows.key)
            })
    }

    init(from reader: inout ByteReader) throws(DecodeError) {
        (height, time) = try reader.read()
        movements = try reader.readList(limit: reader.remaining)
        transactions = try reader.readList(limit: reader.remaining)
        while reader.remaining > 0 {
            stakeKeys.append(try reader.readByteVector(limit: StateLimits.keyBytesMax))
        }
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(height, time)
        writer.writeList(movements)
        writer.writeList(transactions)
        for key in stakeKeys { writer.writeByteVector(key) }
    }
}

extension BlockJournal.Source {
    init(from reader: inout ByteReader) throws(DecodeError) {
        id = try reader.read()
        memo = try reader.readByteVector(limit: reader.remaining)
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(id)
        writer.writeByteVector(memo)
    }
}

extension Movement {
    func leaves(_ accounts: Set<Address>) -> Bool { from.map(accounts.contains) ?? false }
    func enters(_ accounts: Set<Address>) -> Bool { to.map(accounts.contains) ?? false }
}
