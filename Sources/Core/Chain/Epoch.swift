/// A run of heights with one validator set, numbered from 0.
public struct Epoch: Quantity {
    public let value: UInt64

    public init(_ value: UInt64) {
        self.value = value
    }

    public static let zero = Epoch(0)

    /// The first epoch that is not old, or this one if all before it are. The search halves, so
    /// that `isOld` must hold up to some epoch and for none after it.
    public func firstEpochWhereNot(_ isOld: (Epoch) -> Bool) -> Epoch {
        // Old are the epochs below `low`, and not those from `high` on.
        var low: UInt64 = 0
        var high = value
        while low < high {
            let middle = low + (high - low) / 2
            if isOld(Epoch(middle)) { low = middle + 1 } else { high = middle }
        }
        return Epoch(low)
    }
}
