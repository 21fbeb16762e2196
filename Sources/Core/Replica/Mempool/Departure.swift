import Chain
import Codec
import Cryptography

/// Why a transaction that was taken waits no more, though no block that is known here contains it.
public enum Departure: Hashable, Sendable {
    /// No block can contain it any more.
    case expired(validUntil: Height)
    case expiredAt(Timestamp)
    /// Another transaction took its sequence in the pool; only once that one is in a final block it
    /// is certain which of the two happens.
    case replaced(by: Digest, isFinal: Bool)
    /// The keys that signed it are no longer those of this account, its sender or its fee payer.
    case lostRight(Address)
    /// This node has let go of it. It is still valid: it can be sent again, and another node may
    /// still have it.
    case dropped(DropReason)

    /// For a transaction that the door refuses when it is asked again; nil if that says nothing.
    init?(_ rejection: Rejection) {
        if case .wrongSigners(let account) = rejection {
            self = .lostRight(account)
        } else if case .expiredAt(let time) = rejection {
            self = .expiredAt(time)
        } else if case .cannotPayFee = rejection {
            self = .dropped(.refused)
        } else if case .account = rejection {
            self = .dropped(.refused)
        } else {
            return nil
        }
    }

    /// What the sender is told.
    var refusal: Refusal { Refusal(reason, mayBeCuredByWaiting: mayStillHappen) }

    private var reason: Reason {
        switch self {
        case .expired(let validUntil): Reason("tx.expired", ["validUntil": .height(validUntil)])
        case .expiredAt(let time): Rejection.expiredAt(time).reason
        case .replaced(let other, let isFinal):
            Reason(isFinal ? "tx.superseded" : "tx.replaced", ["other": .word(other.hex)])
        case .lostRight(let account): Reason("tx.wrong_signers", ["changed": .account(account)])
        case .dropped(let cause): Reason("tx.dropped", cause.facts)
        }
    }

    /// Whether a block may still contain it, from this node's pool or another's.
    public var mayStillHappen: Bool {
        switch self {
        case .expired, .expiredAt, .lostRight, .replaced(_, isFinal: true): false
        case .replaced(_, isFinal: false), .dropped: true
        }
    }
}

/// Why the pool has let go of a transaction that is still valid.
public enum DropReason: Hashable, Sendable {
    /// What stands before it in its lane did not come.
    case missingSequence(UInt64)
    /// The pool was full, and others offered more or could be included earlier.
    case outbid
    /// It was in no block for as long as the pool keeps anything.
    case waitedTooLong(heights: UInt64)
    /// It could not be executed when a block was built.
    case refused

    fileprivate var facts: KeyValuePairs<String, FactValue> {
        switch self {
        case .missingSequence(let sequence):
            ["cause": .word("missingSequence"), "sequence": .number(sequence)]
        case .outbid: ["cause": .word("outbid")]
        case .waitedTooLong(let heights):
            ["cause": .word("waitedTooLong"), "blocks": .number(heights)]
        case .refused: ["cause": .word("notExecutable")]
        }
    }
}

/// What left the pool and is not to be read from the disk: what final blocks contain that are not
/// written yet, and what no block contains.
struct Departures: Sendable {
    private struct Unwritten {
        let height: Height
        let transactions: [SignedTransaction]
        let places: HashSlots
    }

    /// Ascending by height. Each has an index of its own, which goes with it at no cost.
    private var blocks: [Unwritten] = []
    private var departures: RecentValues<Digest, Departure>

    init(capacity: Int) {
        departures = RecentValues(capacity: capacity)
    }

    /// A transaction of a final block that is not written yet.
    func unwritten(_ id: Digest) -> SignedTransaction? {
        let hash = id.quickHash
        for block in blocks {
            let place = block.places.number(of: hash) { block.transactions[$0].id == id }
            if let place { return block.transactions[place] }
        }
        return nil
    }

    subscript(id: Digest) -> Departure? { departures[id] }

    mutating func note(_ id: Digest, _ departure: Departure) {
        departures.set(id, to: departure)
    }

    mutating func finalized(_ transactions: [SignedTransaction], at height: Height) {
        guard !transactions.isEmpty else { return }
        var places = HashSlots(capacity: transactions.count)
        for place in transactions.indices {
            places.insert(place, for: transactions[place].id.quickHash)
        }
        blocks.append(Unwritten(height: height, transactions: transactions, places: places))
    }

    /// The disk has the blocks up to a height.
    mutating func written(through height: Height) {
        blocks.removeAll { $0.height <= height }
    }
}
