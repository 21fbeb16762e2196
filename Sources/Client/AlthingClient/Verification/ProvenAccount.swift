import Chain
import Codec
import Cryptography
import Ledger
import LightClient
import StateTree

/// An account's sequences after a finalized block.
struct ProvenAccount: Sendable {
    let header: Header
    /// The encoded records. Nil where their absence is proven.
    let account: [UInt8]?
    let lanes: [UInt8]?

    func nextSequence(inLane number: UInt16) -> UInt64 {
        guard number != 0 else {
            return account.flatMap { try? Account(decoding: $0) }?.sequence ?? 0
        }
        let table = lanes.flatMap { try? LaneTable(decoding: $0) }
        let live = table?.lanes.first { $0.number == number && $0.validUntil > header.height }
        return live?.nextSequence ?? 0
    }

    /// Whether no later block may contain the transaction.
    func isPastExpiry(of transaction: Transaction) -> Bool {
        header.height >= transaction.validUntil
            || transaction.expiresAt.map { header.timestamp >= $0 } == true
    }

    /// Whether this proves that the transaction was not executed up to this block.
    func hasNotExecuted(_ transaction: Transaction) -> Bool {
        Lanes.ruleOut(transaction, through: header.height, account: account, lanes: lanes)
    }

    func rulesOut(_ transaction: Transaction) -> Bool {
        isPastExpiry(of: transaction) && hasNotExecuted(transaction)
    }
}

extension ProvenAccount {
    /// Nil if the proof lacks a record.
    init?(_ address: Address, in state: ProvenState, after header: Header) {
        guard let account = state.entry(for: StateKey.account(address).bytes),
            let lanes = state.entry(for: StateKey.lanes(address).bytes)
        else { return nil }
        self.init(header: header, account: account.value, lanes: lanes.value)
    }
}
