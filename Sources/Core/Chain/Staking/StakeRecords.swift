import Codec
import Cryptography

extension ValidatorPool {
    /// X of a generation that was never cut.
    public static let wholeIndex: UInt64 = 1 << 63

    /// T, in base units. It is part of the supply, so that it fits.
    public var tokens: UInt64 { UInt64(truncatingIfNeeded: stake.amount) }
}

extension StakePlace {
    /// Whose pool it is in.
    public var validator: Address {
        switch self {
        case .pool(let validator): validator
        case .lot(let id): id.validator
        }
    }
}

/// A record of which an account may own shares.
public enum StakeHolding: Hashable, Sendable {
    case place(StakePlace)
    case bucket(BucketID)
}

extension StakePosition {
    public var mode: StakeMode { principal == nil ? .compounding : .paying }
}
