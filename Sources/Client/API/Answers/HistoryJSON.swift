import Chain
import Cryptography

/// What a person looks for in an account's history.
public enum HistoryKind: String, CaseIterable, Sendable {
    case all, transfers, stake, votes, rewards, keys

    /// nil for everything.
    public var activity: Activity? {
        switch self {
        case .all: nil
        case .transfers: .transfers
        case .stake: .stake
        case .votes: .votes
        case .rewards: .rewards
        case .keys: .keys
        }
    }
}

/// A transaction that concerns an account, or what a block did to it by itself.
public struct HistoryEntryJSON: Codable, Sendable {
    /// Its place among all that happened, as `/v1/events` and `/v1/stream` count.
    public let cursor: Cursor
    public let height: Height
    public let time: TimeJSON
    public let timeMs: Timestamp
    /// null for what the block did by itself.
    @Nullable public var tx: Digest?
    /// `ok`, or why the transaction failed.
    public let code: String
    @Nullable public var sender: AddressJSON?
    /// Their types.
    public let actions: [String]
    /// Those alone that name the account.
    public let events: [EventJSON]

    /// - Parameters:
    ///   - receipt: the transaction's, or the one of what the block did by itself.
    ///   - transaction: nil for the latter.
    public init(
        _ receipt: Receipt, of transaction: Transaction?, at cursor: Cursor, in header: Header,
        for account: Address, _ chain: ChainDescription, _ dates: DeadlineDates
    ) {
        self.cursor = cursor
        height = header.height
        (time, timeMs) = header.timestamp.told
        tx = transaction == nil ? nil : receipt.transactionID
        code = receipt.status.code
        sender = transaction.map { chain.text($0.sender) }
        actions = (transaction?.actions ?? []).map(\.type)
        events = receipt.events.filter { $0.accounts.contains(account) }
            .map { EventJSON($0, chain, dates) }
    }
}

public struct HistoryJSON: Listing {
    public let items: [HistoryEntryJSON]
    public let next: String?
    /// The height from which on nothing is missing: above 1 while the node lists older blocks.
    public let completeFrom: Height

    public init(items: [HistoryEntryJSON], next: Cursor?, completeFrom: Height) {
        self.items = items
        self.next = next?.text
        self.completeFrom = completeFrom
    }
}

extension Action {
    /// The `type` of its JSON.
    public var type: String { actionType.rawValue }
}
