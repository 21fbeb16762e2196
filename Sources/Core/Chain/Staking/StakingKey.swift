import Codec
import Cryptography

extension StakingKey {
    /// The time in a penalty's key.
    public static func penaltyTime(_ key: [UInt8]) -> Timestamp {
        Timestamp(UInt64(keyField: key.dropFirst(3).prefix(8)))
    }

    /// The number in an escrow's key.
    public static func escrowID(_ key: [UInt8]) -> EscrowID {
        EscrowID(endOf: key)
    }

    /// The height at the end of a trace's key.
    public static func traceHeight(_ key: [UInt8]) -> Height {
        Height(~UInt64(keyField: key.suffix(8)))
    }
}

extension StakeOrigin?: StateKeyField {
    public func append(to writer: inout ByteWriter) {
        writer.write(self != nil)
        self?.validator.append(to: &writer)
        self?.exit.append(to: &writer)
    }
}

extension StakeHolding: StateKeyField {
    public func append(to writer: inout ByteWriter) {
        switch self {
        case .place(.pool(let validator)): writer.write(UInt8(0), validator)
        case .bucket(let id):
            writer.write(UInt8(1), id.exit.value.byteSwapped, id.validator)
            id.origin.append(to: &writer)
        case .place(.lot(let id)):
            writer.write(
                UInt8(2), id.origin.exit.value.byteSwapped, id.validator, id.origin.validator)
        }
    }
}

extension StakePlace: StateKeyField {
    public func append(to writer: inout ByteWriter) { StakeHolding.place(self).append(to: &writer) }
}

extension StakeHolding {
    /// What a key of `StakingKey.position` names; nil for any other bytes.
    public init?(positionKey key: [UInt8]) {
        // Module, kind and account come first.
        self.init(fields: key.dropFirst(3 + 32))
    }

    fileprivate init?(fields: ArraySlice<UInt8>) {
        var rest = fields
        func take(_ count: Int) -> ArraySlice<UInt8>? {
            guard rest.count >= count else { return nil }
            defer { rest = rest.dropFirst(count) }
            return rest.prefix(count)
        }
        func address() -> Address? {
            take(32).flatMap { field in
                var reader = ByteReader(field.span.bytes)
                return try? Address(from: &reader)
            }
        }
        func epoch() -> Epoch? {
            take(8).map { Epoch(UInt64(keyField: $0)) }
        }
        switch take(1)?.first {
        case 0:
            guard let validator = address() else { return nil }
            self = .place(.pool(validator))
        case 1:
            guard let exit = epoch(), let validator = address(), let flag = take(1)?.first else {
                return nil
            }
            var origin: StakeOrigin?
            if flag == 1 {
                guard let source = address(), let sourceExit = epoch() else { return nil }
                origin = StakeOrigin(validator: source, exit: sourceExit)
            }
            self = .bucket(BucketID(validator: validator, exit: exit, origin: origin))
        case 2:
            guard let exit = epoch(), let validator = address(), let source = address() else {
                return nil
            }
            self = .place(
                .lot(
                    LotID(
                        validator: validator, origin: StakeOrigin(validator: source, exit: exit))))
        default: return nil
        }
    }
}

extension StakePlace {
    /// What a key of `StakingKey.positionTrace` names; nil for any other bytes.
    public init?(positionTraceKey key: [UInt8]) {
        guard case .place(let place) = StakeHolding(fields: key.dropFirst(3 + 32)) else {
            return nil
        }
        self = place
    }
}

extension StakeHolding {
    /// What a key of `StakingKey.escrowPart` names; nil for any other bytes.
    public init?(escrowPartKey key: [UInt8]) {
        self.init(fields: key.dropFirst(3 + 8))
    }
}

extension BucketID {
    /// What a key of `StakingKey.bucketTrace` names; nil for any other bytes.
    public init?(bucketTraceKey key: [UInt8]) {
        guard case .bucket(let id) = StakeHolding(fields: key.dropFirst(3 + 32)) else {
            return nil
        }
        self = id
    }

    /// What a key of `StakingKey.bucket` names; nil for any other bytes.
    public init?(bucketKey key: [UInt8]) {
        // Module and kind, validator, exit; then the fields of a position as they stand.
        let fields = key.dropFirst(3)
        guard fields.count > 40 else { return nil }
        let reordered =
            [1] + fields.dropFirst(32).prefix(8) + fields.prefix(32)
            + fields.dropFirst(40)
        guard case .bucket(let id) = StakeHolding(fields: reordered[...]) else { return nil }
        self = id
    }
}

extension LotID {
    /// What a key of `StakingKey.lot` names; nil for any other bytes.
    public init?(lotKey key: [UInt8]) {
        // Module and kind; source, exit, destination.
        let fields = key.dropFirst(3)
        guard fields.count == 72 else { return nil }
        let reordered =
            [2] + fields.dropFirst(32).prefix(8) + fields.suffix(32)
            + fields.prefix(32)
        guard case .place(.lot(let id)) = StakeHolding(fields: reordered[...]) else { return nil }
        self = id
    }
}

extension StateKeyRange {
    public static let pools = StateKeyRange(.pool)
    public static let buckets = StateKeyRange(.bucket)
    public static let lots = StateKeyRange(.lot)
    public static let stakePositions = StateKeyRange(.position)
    public static let positionHistory = StateKeyRange(.positionTrace)

    /// Every position of an account: pools, then buckets and lots by exit.
    public static func positions(of account: Address) -> StateKeyRange {
        StateKeyRange(.position, account)
    }

    /// An account's positions in pools.
    public static func poolPositions(of account: Address) -> StateKeyRange {
        StateKeyRange(.position, account, UInt8(0))
    }

    /// An account's positions in buckets, by exit.
    public static func bucketPositions(of account: Address) -> StateKeyRange {
        StateKeyRange(.position, account, UInt8(1))
    }

    /// An account's positions in lots, by exit.
    public static func lotPositions(of account: Address) -> StateKeyRange {
        StateKeyRange(.position, account, UInt8(2))
    }

    /// Everything that is remembered of an account's positions.
    public static func positionTraces(of account: Address) -> StateKeyRange {
        StateKeyRange(.positionTrace, account)
    }

    /// The buckets of a validator whose exit is at least `exit`.
    public static func buckets(of validator: Address, from exit: Epoch) -> StateKeyRange {
        StateKeyRange(.bucket, validator).from(exit)
    }

    /// The lots that left a validator at `exit` or later.
    public static func lots(from validator: Address, since exit: Epoch) -> StateKeyRange {
        StateKeyRange(.lot, validator).from(exit)
    }

    /// The buckets of stake that left a validator through a lot at `exit` or later.
    public static func bucketsOfOrigin(_ validator: Address, since exit: Epoch) -> StateKeyRange {
        StateKeyRange(.bucketOfOrigin, validator).from(exit)
    }

    /// The penalties that became worse at or after a time.
    public static func penalties(from time: Timestamp) -> StateKeyRange {
        StateKeyRange(.penalty).from(time)
    }

    public static let escrows = StateKeyRange(.escrow)

    /// The escrows that a block looks at.
    public static func escrows(until time: Timestamp) -> StateKeyRange {
        StateKeyRange(.escrowDue).before(time.advanced(by: 1))
    }

    public static func parts(of escrow: EscrowID) -> StateKeyRange {
        StateKeyRange(.escrowPart, escrow)
    }

    public static func claims(from escrow: EscrowID) -> StateKeyRange {
        StateKeyRange(.escrowClaim, escrow)
    }

    public static func proposals(toReturn escrow: EscrowID) -> StateKeyRange {
        StateKeyRange(.escrowProposal, escrow)
    }

    /// The lots that rest with a validator and left theirs at `exit` or later.
    public static func lots(at validator: Address, since exit: Epoch) -> StateKeyRange {
        StateKeyRange(.lotAt, validator).from(exit)
    }

    public static func bucketTraces(of account: Address) -> StateKeyRange {
        StateKeyRange(.bucketTrace, account)
    }

    /// Everything that is remembered of an account's positions in buckets whose exit is at least
    /// `exit`.
    public static func bucketTraces(of account: Address, from exit: Epoch) -> StateKeyRange {
        bucketTraces(of: account).from(UInt8(1)).from(exit)
    }
}

extension StateKeyRange {
    /// Pools, buckets, lots and positions, which determine the value of all stake.
    public static let stakeRecords = [pools, buckets, lots, stakePositions]
}
