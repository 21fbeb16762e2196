import Chain
import Cryptography

// What the state has to be asked about once more. A leader finds out by building; a node without a
// seat would keep a transaction that no block can contain, and refuse what offers less than it.
extension Mempool {
    /// A transaction that could be in the next block is in one of so many, unless blocks are full.
    private static let overdueHeights: UInt64 = 4

    /// What these accounts send or pay for.
    func waiting(of accounts: [Address]) -> [SignedTransaction] {
        let accounts = Set(accounts)
        return first { entry in
            let content = entry.transaction.value.transaction
            return accounts.contains(content.sender)
                || content.feePayer.map(accounts.contains) == true
        }
    }

    /// Every few blocks: the next ones of their lanes that were here at the last look already.
    mutating func takeOverdue() -> [SignedTransaction] {
        guard height >= lastLook.height.advanced(by: Self.overdueHeights) else { return [] }
        defer { lastLook = (height, nextArrival) }
        return first {
            $0.arrival < lastLook.arrival && ready.head(of: $0.lane) == $0.transaction.value.id
        }
    }
}
