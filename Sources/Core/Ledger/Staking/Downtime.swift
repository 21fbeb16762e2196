import Chain
import Cryptography
import StateTree

/// Validators that were not there for most of an epoch (<doc:Staking#Downtime>): one test at its
/// end, from the epoch's own counts. From revision two on one that votes and does not lead is as
/// good as not there: each of its turns costs all others their time. And nobody is jailed for the
/// epoch in which its operator fetched it out of jail: it is the same absence.
enum Downtime {
    /// Who was expected less often is not judged.
    static let expectedMin: UInt64 = 10
    /// Offences of so long count for the next one.
    static let window = 30 * Milliseconds.day
    /// The first jail; each one more within the window doubles it.
    static let jailBase = 10 * Milliseconds.minute
    /// On a chain of development, whose epochs last minutes.
    static let jailBaseOfDevelopment = 10 * Milliseconds.second
    static let doublingsMax = 20
    /// From the third offence in the window on, 0.01 % is cut.
    static let slashFrom = 3

    /// Jails who was down in the epoch that ends, unless the others would have no quorum.
    ///
    /// Who is jailed already is not jailed again for the same absence.
    ///
    /// - Returns: the seats that were down and get no rewards.
    static func judge(
        _ clock: StakeClock, rules: Rules, known: [ValidatorSet], in state: inout State
    ) -> SignerBitmap {
        guard
            let counts: ParticipationCounts = state.read(.staking(.participation(clock.epoch))),
            let set = Participations.validators(of: clock.epoch, known: known, in: state),
            set.count == counts.seats.count
        else { return SignerBitmap(count: 0) }
        let none = SignerBitmap(count: set.count)
        var down = none
        var offenders: [ValidatorRecord] = []
        var unjailed: UInt64 = 0
        for (seat, validator) in set.validators.enumerated() {
            let record = state.read(.operatorOfKey(validator.key), as: Address.self)
                .flatMap { state.read(.validator($0), as: ValidatorRecord.self) }
            let isJailed = record.map { $0.jail != nil } ?? true
            let couldLead = couldLead(record, in: clock.epoch, state)
            let rule = DowntimeRule(seat: seat, in: set, rules.revision, couldLead: couldLead)
            if rule.isDown(counts) {
                down.insert(UInt16(seat))
                if let record, !isJailed, rule.canJail {
                    offenders.append(record)
                }
            } else if !isJailed {
                unjailed += validator.power
            }
        }
        if !offenders.isEmpty {
            guard set.isQuorum(unjailed) else { return none }
        }
        for record in offenders { punish(record, clock, rules, in: &state) }
        return down
    }

    static func isDown(_ seat: Int, _ counts: ParticipationCounts) -> Bool {
        let expected = counts.expected(of: seat)
        return expected >= expectedMin && 2 * counts.done(by: seat) < expected
    }

    /// Whether a seat led less than half of its turns, of which it had enough.
    static func missesTurns(_ seat: Int, _ counts: ParticipationCounts) -> Bool {
        let count = counts.seats[seat]
        return count.slots >= expectedMin && 2 * UInt64(count.led) < UInt64(count.slots)
    }

    /// Whether the others let a validator lead: they pass over in the whole epoch who was in jail
    /// as it began (<doc:Leaders#Skipping-leaders>), even if its operator has fetched it out
    /// since.
    static func couldLead(
        _ record: ValidatorRecord?, in epoch: Epoch, _ state: State
    ) -> Bool {
        guard let record, record.jail == nil else { return false }
        let unjailed: Epoch? = state.read(.staking(.unjailed(record.operatorAddress)))
        return unjailed != epoch
    }

    /// How long the jail of an offence is.
    ///
    /// - Parameter earlier: offences that still count.
    private static func jail(after earlier: Int, _ rules: Rules) -> UInt64 {
        let base = rules.parameters.rulesKind == .development ? jailBaseOfDevelopment : jailBase
        return base << UInt64(min(earlier, doublingsMax))
    }

    private static func punish(
        _ record: ValidatorRecord, _ clock: StakeClock, _ rules: Rules, in state: inout State
    ) {
        let validator = record.operatorAddress
        let key = StateKey.staking(.downtimes(validator))
        var history = state.read(key) ?? DowntimeHistory()
        history.times.removeAll { $0.advanced(by: window) <= clock.now }
        let earlier = history.times.count
        history.times = history.times.suffix(DowntimeHistory.timesMax - 1) + [clock.now]
        state.write(key, history)

        let until = clock.now.advanced(by: jail(after: earlier, rules))
        Staking.jail(record, for: .downtime, until: until, in: &state)
        guard earlier + 1 >= slashFrom else { return }
        let cut = Billionths(rules.parameters.downtimeCut)
        let lost = Staking.slash(validator, for: clock.epoch, cut, clock, in: &state)
        // The epoch's last transactions were before this.
        Staking.hold(
            lost, of: validator, for: clock.epoch, holders: clock.height, reporter: nil, clock,
            in: &state)
    }
}
