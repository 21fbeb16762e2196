import Chain
import Codec
import Cryptography
import StateTree

/// Who sits where, by operator: of the set that votes, the next one, and the one that an election
/// would give now. All of it is of one state, and holding an election for it is its cost.
public struct ValidatorIndex: Sendable {
    let present: [Address: StakeSeat]
    let next: [Address: StakeSeat]
    let forecast: [Address: StakeSeat]
    let uptime: [Address: UptimeView]
    let lastUptime: [Address: UptimeView]
    let offences: [OffenceView]
    /// How many seats an election gives at most.
    let seatsMax: Int
    /// Whether new stake counts little by little.
    let keepsCounted: Bool

    public init(over reader: some StateReader) {
        let state = State(over: reader)
        let current = Queries.currentEpoch(over: reader)
        let records: [ValidatorRecord] = state.values(in: .validators, limit: .max)
        let rules = Rules(over: reader)
        let parameters = rules.parameters
        var contenders = Staking.contenders(records, after: current.nextValidators, in: state)
        // The first block of the rules writes down what counts.
        keepsCounted =
            CountedStake.isKept(rules.revision, rules.parameters.rulesKind)
            && state.contains(.revisions)
        if keepsCounted {
            // As if the epoch ended at the pace of busy blocks.
            let length = multiplyDividingDown(
                parameters.epochLength, parameters.blockInterval, by: 1)
            contenders = CountedStake.raise(contenders, elapsed: length ?? .max, in: state)
        }
        seatsMax = Int(clamping: parameters.maxValidators)
        let elected = StakeElection.elect(
            contenders, minimum: Int(clamping: parameters.minValidators), maximum: seatsMax,
            revision: rules.revision)
        let epoch = current.epoch
        present = ValidatorIndex.seats(of: current.validators, epoch, in: state)
        next = ValidatorIndex.seats(of: current.nextValidators, epoch.advanced(by: 1), in: state)
        // Keys of records were checked when they came.
        forecast =
            (try? ValidatorSet(trustingKeysOf: elected)).map {
                ValidatorIndex.seats(of: $0, epoch.advanced(by: 2), in: state)
            } ?? [:]
        uptime = ValidatorIndex.uptime(of: present, epoch, over: reader)
        lastUptime =
            epoch > .zero
            ? ValidatorIndex.uptime(in: epoch.lowered(by: 1), over: reader) : [:]
        offences = Queries.offences(over: reader)
    }

    /// By operator; nothing for an epoch that the state has forgotten.
    static func uptime(
        in epoch: Epoch, over reader: some StateReader
    ) -> [Address: UptimeView] {
        guard let set = Queries.validatorSet(of: epoch, over: reader) else { return [:] }
        return uptime(of: seats(of: set, epoch, in: State(over: reader)), epoch, over: reader)
    }

    private static func uptime(
        of seats: [Address: StakeSeat], _ epoch: Epoch, over reader: some StateReader
    ) -> [Address: UptimeView] {
        guard let counts = Queries.participation(in: epoch, over: reader) else { return [:] }
        // Beside a validator that is a quorum by itself no votes are expected of the others.
        let quorum = seats.values.first { 3 * UInt128($0.power) > 2 * UInt128($0.totalPower) }
        return seats.compactMapValues { seat in
            guard Int(seat.index) < counts.seats.count else { return nil }
            let own = counts.seats[Int(seat.index)]
            let expectsVotes = quorum == nil || quorum?.index == seat.index
            return UptimeView(
                epoch: epoch, votes: UInt64(own.named),
                blocks: UInt64(expectsVotes ? counts.blocks : own.named),
                led: UInt64(own.led), slots: UInt64(own.slots))
        }
    }

    private static func seats(
        of set: ValidatorSet, _ epoch: Epoch, in state: State
    ) -> [Address: StakeSeat] {
        var seats: [Address: StakeSeat] = [:]
        for (index, seat) in set.validators.enumerated() {
            guard let address: Address = state.read(.operatorOfKey(seat.key)) else { continue }
            seats[address] = StakeSeat(
                epoch: epoch, index: UInt16(index), power: seat.power,
                totalPower: set.totalPower, key: seat.key)
        }
        return seats
    }
}
