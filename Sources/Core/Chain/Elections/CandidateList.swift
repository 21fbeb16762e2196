import Codec
import Cryptography

extension CandidateList {
    /// What a ballot commits to: the addresses in order.
    public var hash: Digest { Digest(.candidates, candidates.flatMap(\.account.bytes)) }

    public var isFull: Bool { candidates.count >= Self.countMax }

    public func index(of account: Address) -> Int? {
        candidates.firstIndex { $0.account == account }
    }

    /// The latest of the smallest deposits; nil while a place is free.
    public var nextDisplaced: Int? {
        guard isFull else { return nil }
        return candidates.indices.reversed().min { candidates[$0].deposit < candidates[$1].deposit }
    }

    /// What a new candidate must deposit.
    public func minimumDeposit(base: Amount) -> Amount {
        guard let smallest = nextDisplaced.map({ candidates[$0].deposit }) else { return base }
        return max(base, smallest.advanced(by: smallest.value))
    }
}
