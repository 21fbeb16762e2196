import Codec
import Cryptography

/// The part of the schema that stake is kept under; see `StateKey`.
///
/// Exit epochs stand where a scan needs them: what is liable for a fault, and what an account has
/// that may be free, are ranges. Heights are complemented, so that the first entry at or after a
/// height's key is the last one that was written up to it.
public enum StakingKey: Hashable, Sendable {
    /// `ValidatorPool`.
    case pool(Address)
    /// `ShareRecord` in tokens.
    indirect case bucket(BucketID)
    /// `StakeLot`, by source, exit and destination.
    indirect case lot(LotID)
    /// `LotID`: a lot by the validator where it rests, and its exit.
    indirect case lotAt(LotID)
    /// `BucketID`: a bucket whose stake came from a lot, by the lot's origin.
    indirect case bucketOfOrigin(StakeOrigin, BucketID)
    /// `StakeAccount`.
    case account(Address)
    /// `StakePosition`.
    indirect case position(Address, StakeHolding)
    /// `PositionTrace`.
    indirect case positionTrace(Address, StakePlace, Height)
    /// `PositionTrace`.
    indirect case bucketTrace(Address, BucketID, Height)
    /// `ShareRecord`.
    case poolTrace(Address, Height)
    /// `StakeLot`.
    indirect case lotTrace(LotID, Height)
    /// `Amount`: what all pools had.
    case bondedTrace(Height)
    /// `UInt64`: the last generation that was given.
    case lastGeneration
    /// `Address`: the operator whose node has this network key.
    case operatorOfNetworkKey(PublicKey)
    /// `Penalty`, by the time at which evidence last showed another key or a larger share.
    case penalty(Timestamp, PublicKey)
    /// `EscrowID`: the last number of an escrow.
    case lastEscrow
    /// `StakeEscrow`.
    case escrow(EscrowID)
    /// `EscrowID`: an escrow that a block looks at from a time on.
    case escrowDue(Timestamp, EscrowID)
    /// `EscrowPart`: what a record lost, or of a pool's loss what a lot in it lost.
    indirect case escrowPart(EscrowID, StakeHolding)
    /// `Amount`: what an account got back.
    case escrowClaim(EscrowID, Address)
    /// `ProposalID`: a proposal to return it that was submitted in time.
    case escrowProposal(EscrowID, ProposalID)
    /// `Height`: what is remembered from before it, nobody can ask for.
    case traceHorizon
    /// `RecentBlock`, by the low byte of its height: a ring of the last 256.
    case recentBlock(UInt8)
    /// `ParticipationCounts` of an epoch that is not paid for yet.
    case participation(Epoch)
    /// `UInt64`: the rate of inflation, in 10⁻¹² of the supply a year; absent before the first
    /// epoch's end.
    case inflationRate
    /// `RewardPot` of an epoch that has ended and is not paid yet.
    case rewardPot(Epoch)
    /// `DowntimeHistory`, by the operator's address.
    case downtimes(Address)
    /// `UInt64`: what elections count of a validator's weight.
    case countedStake(Address)
    /// `ActivationIndex`; absent unless the chain counts stake per position.
    case activationIndex(Address)
    /// `ActivationCheckpoint` of an account's position; absent if it follows the baseline.
    indirect case positionActivation(Address, StakePlace)
    /// `ActivationCheckpoint` of a whole lot; absent if it follows the baseline.
    indirect case lotActivation(LotID)
    /// `Epoch`: ends the current exit period early, because epochs are long.
    case earlyExit
    /// `Epoch`: the last one in which a validator was fetched out of jail.
    case unjailed(Address)
    /// `Address`: the operator whose validator has this name.
    case operatorOfMoniker(String)

    static let positionKind: UInt8 = 37
    static let positionTraceKind: UInt8 = 38
    static let bucketTraceKind: UInt8 = 58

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

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .pool(let validator): writer.kind(32, validator)
        case .bucket(let id): writer.kind(33, id.validator, id.exit, id.origin)
        case .lot(let id): writer.kind(34, id.origin.validator, id.origin.exit, id.validator)
        case .bucketOfOrigin(let origin, let id):
            writer.kind(35, origin.validator, origin.exit, id.validator, id.exit)
        case .account(let account): writer.kind(36, account)
        case .position(let account, let holding):
            writer.kind(StakingKey.positionKind, account, holding)
        case .positionTrace(let account, let place, let height):
            writer.kind(
                StakingKey.positionTraceKind, account, StakeHolding.place(place), ~height.value)
        case .poolTrace(let validator, let height): writer.kind(39, validator, ~height.value)
        case .lotTrace(let id, let height):
            writer.kind(40, id.origin.validator, id.origin.exit, id.validator, ~height.value)
        case .bondedTrace(let height): writer.kind(41, ~height.value)
        case .lastGeneration: writer.kind(42)
        case .operatorOfNetworkKey(let key): writer.kind(43, key)
        case .traceHorizon: writer.kind(44)
        case .penalty(let time, let key): writer.kind(45, time, key)
        case .lastEscrow: writer.kind(46)
        case .escrow(let id): writer.kind(47, id)
        case .recentBlock(let place): writer.kind(48, place)
        case .participation(let epoch): writer.kind(49, epoch)
        case .inflationRate: writer.kind(50)
        case .rewardPot(let epoch): writer.kind(51, epoch)
        case .downtimes(let validator): writer.kind(52, validator)
        case .earlyExit: writer.kind(62)
        case .countedStake(let validator): writer.kind(59, validator)
        case .activationIndex(let validator): writer.kind(63, validator)
        case .positionActivation(let account, let place):
            writer.kind(64, account, StakeHolding.place(place))
        case .lotActivation(let id): writer.kind(65, StakeHolding.place(.lot(id)))
        case .unjailed(let validator): writer.kind(61, validator)
        case .operatorOfMoniker(let moniker): writer.kind(60, Array(moniker.utf8))
        case .lotAt(let id): writer.kind(57, id.validator, id.origin.exit, id.origin.validator)
        case .bucketTrace(let account, let id, let height):
            writer.kind(StakingKey.bucketTraceKind, account, StakeHolding.bucket(id), ~height.value)
        case .escrowDue(let time, let id): writer.kind(53, time, id)
        case .escrowPart(let id, let holding): writer.kind(54, id, holding)
        case .escrowClaim(let id, let account): writer.kind(55, id, account)
        case .escrowProposal(let id, let proposal): writer.kind(56, id, proposal)
        }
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
    public static let pools = StateKeyRange(.staking, kind: 32)
    public static let buckets = StateKeyRange(.staking, kind: 33)
    public static let lots = StateKeyRange(.staking, kind: 34)
    public static let stakePositions = StateKeyRange(.staking, kind: StakingKey.positionKind)
    public static let positionHistory = StateKeyRange(.staking, kind: StakingKey.positionTraceKind)

    /// Every position of an account: pools, then buckets and lots by exit.
    public static func positions(of account: Address) -> StateKeyRange {
        StateKeyRange(.staking, kind: StakingKey.positionKind, account)
    }

    /// An account's positions in pools.
    public static func poolPositions(of account: Address) -> StateKeyRange {
        StateKeyRange(.staking, kind: StakingKey.positionKind, account, UInt8(0))
    }

    /// An account's positions in buckets, by exit.
    public static func bucketPositions(of account: Address) -> StateKeyRange {
        StateKeyRange(.staking, kind: StakingKey.positionKind, account, UInt8(1))
    }

    /// An account's positions in lots, by exit.
    public static func lotPositions(of account: Address) -> StateKeyRange {
        StateKeyRange(.staking, kind: StakingKey.positionKind, account, UInt8(2))
    }

    /// Everything that is remembered of an account's positions.
    public static func positionTraces(of account: Address) -> StateKeyRange {
        StateKeyRange(.staking, kind: StakingKey.positionTraceKind, account)
    }

    /// The buckets of a validator whose exit is at least `exit`.
    public static func buckets(of validator: Address, from exit: Epoch) -> StateKeyRange {
        StateKeyRange(.staking, kind: 33, validator).from(exit)
    }

    /// The lots that left a validator at `exit` or later.
    public static func lots(from validator: Address, since exit: Epoch) -> StateKeyRange {
        StateKeyRange(.staking, kind: 34, validator).from(exit)
    }

    /// The buckets of stake that left a validator through a lot at `exit` or later.
    public static func bucketsOfOrigin(_ validator: Address, since exit: Epoch) -> StateKeyRange {
        StateKeyRange(.staking, kind: 35, validator).from(exit)
    }

    /// The penalties that became worse at or after a time.
    public static func penalties(from time: Timestamp) -> StateKeyRange {
        StateKeyRange(.staking, kind: 45).from(time)
    }

    public static let escrows = StateKeyRange(.staking, kind: 47)

    /// The escrows that a block looks at.
    public static func escrows(until time: Timestamp) -> StateKeyRange {
        StateKeyRange(.staking, kind: 53).before(time.advanced(by: 1))
    }

    public static func parts(of escrow: EscrowID) -> StateKeyRange {
        StateKeyRange(.staking, kind: 54, escrow)
    }

    public static func claims(from escrow: EscrowID) -> StateKeyRange {
        StateKeyRange(.staking, kind: 55, escrow)
    }

    public static func proposals(toReturn escrow: EscrowID) -> StateKeyRange {
        StateKeyRange(.staking, kind: 56, escrow)
    }

    /// The lots that rest with a validator and left theirs at `exit` or later.
    public static func lots(at validator: Address, since exit: Epoch) -> StateKeyRange {
        StateKeyRange(.staking, kind: 57, validator).from(exit)
    }

    public static func bucketTraces(of account: Address) -> StateKeyRange {
        StateKeyRange(.staking, kind: StakingKey.bucketTraceKind, account)
    }

    /// Everything that is remembered of an account's positions in buckets whose exit is at least
    /// `exit`.
    public static func bucketTraces(of account: Address, from exit: Epoch) -> StateKeyRange {
        bucketTraces(of: account).from(UInt8(1)).from(exit)
    }
}

extension StateKeyRange {
    /// Pools, buckets, lots and positions, which determine the value of all stake.
    public static let stakeRecords = [32, 33, 34, StakingKey.positionKind].map {
        StateKeyRange(.staking, kind: $0)
    }
}
