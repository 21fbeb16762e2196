import Chain

/// Why a validator would get no seat, or no turn, if the election were now.
public enum Absence: Hashable, Sendable {
    /// - Parameter since: when it was found down, or its offence proven.
    case jailed(Jail, since: Timestamp?)
    case leaving
    /// Its operator has no stake of its own, so that no other counts either.
    case withoutStake
    /// Every seat goes to somebody with more power; the last of them has so much.
    case outweighed(seats: Int, least: UInt64)
    /// It is one of many newcomers, who get less than a third of the power together.
    case postponed
}

extension Absence {
    /// - Parameters:
    ///   - power: what would count of its stake.
    ///   - downtimes: ascending, as `offences`.
    init?(
        of record: ValidatorRecord, power: UInt64, _ sets: ValidatorIndex, downtimes: [Timestamp],
        offences: [OffenceView]
    ) {
        if let jail = record.jail {
            let since =
                switch jail.reason {
                case .downtime: downtimes.last
                case .equivocation: offences.last?.record.time
                }
            self = .jailed(jail, since: since)
            return
        }
        guard record.status != .leaving else {
            self = .leaving
            return
        }
        guard sets.forecast[record.operatorAddress] == nil else { return nil }
        let least = sets.forecast.values.map(\.power).min() ?? 0
        if power == 0 {
            self = .withoutStake
        } else if sets.forecast.count >= sets.seatsMax {
            self = .outweighed(seats: sets.forecast.count, least: least)
        } else {
            self = .postponed
        }
    }
}
