/// A record which proves that the state has no linked key between `previous` and `key`
/// (<doc:StateAndEncoding#Key-links>).
///
/// The state tree is ordered by hash, so its proofs alone cannot show that a list is complete.
public struct KeyLink: Hashable, Sendable {
    /// The `key` of the last link once every linked key has a link.
    public static let end: [UInt8] = [0xff]
    /// The `key` of the last link until then. That link proves nothing.
    public static let frontier: [UInt8] = [0xfe]

    /// Stake positions and the histories that voting power is computed from, in key order.
    public static let linkedRanges = [
        StateKeyRange(
            lower: StateKeyRange.stakePositions.lower,
            upper: StateKeyRange(.lotTrace).upper),
        StateKeyRange(.representativesTrace),
        StateKeyRange(.receivedTrace),
    ]

    /// Where the links are stored.
    public static let records = StateKeyRange(.keyLink)

    public let key: [UInt8]
    /// Empty in the first link.
    public let previous: [UInt8]

    public init(key: [UInt8], previous: [UInt8]) {
        (self.key, self.previous) = (key, previous)
    }

    /// - Parameter recordKey: a key in `records`.
    public init(recordKey: [UInt8], value: [UInt8]) {
        self.init(key: Array(recordKey.dropFirst(Self.records.lower.count)), previous: value)
    }

    public static func recordKey(of key: [UInt8]) -> [UInt8] { StateKey.keyLink(key).bytes }

    /// Every write asks this, so it compares bytes instead of searching `linkedRanges`.
    public static func isLinked(_ key: [UInt8]) -> Bool {
        guard key.count >= 3, key[1] == 0 else { return false }
        return switch StateModule(rawValue: UInt16(key[0])) {
        case .staking: (StateKeyKind.position.number...StateKeyKind.lotTrace.number) ~= key[2]
        case .governance:
            key[2] == StateKeyKind.representativesTrace.number
                || key[2] == StateKeyKind.receivedTrace.number
        case .chain, .accounts, .bank, .parameters, .contracts, nil: false
        }
    }

    /// Whether all keys with `lower <= key < upper` are linked.
    public static func isLinked(from lower: [UInt8], to upper: [UInt8]) -> Bool {
        linkedRanges.contains {
            !lower.lexicographicallyPrecedes($0.lower) && !$0.upper.lexicographicallyPrecedes(upper)
        }
    }

    /// Whether `key` is the first linked key from `lower` on.
    public func isFirst(from lower: [UInt8]) -> Bool {
        key != Self.frontier && previous.lexicographicallyPrecedes(lower)
            && !key.lexicographicallyPrecedes(lower)
    }
}
