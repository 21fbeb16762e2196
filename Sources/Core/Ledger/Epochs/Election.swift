import Chain

/// What an election may know.
public struct ElectionFacts: Sendable {
    /// The epoch whose set is elected.
    public let epoch: Epoch
    /// The set of the epoch before it.
    public let previous: ValidatorSet
    /// Of all validators, by the order of their operators' addresses.
    public let records: [ValidatorRecord]
    /// The same validators with their stake.
    public let contenders: [Contender]
    public let seatsMin: Int
    public let seatsMax: Int
    public let revision: Revision

    public init(
        epoch: Epoch, previous: ValidatorSet, records: [ValidatorRecord],
        contenders: [Contender] = [], seatsMin: Int = 1, seatsMax: Int = Limits.validatorsMax,
        revision: Revision = .newest
    ) {
        self.epoch = epoch
        self.previous = previous
        self.records = records
        self.contenders = contenders
        self.seatsMin = seatsMin
        self.seatsMax = seatsMax
        self.revision = revision
    }
}

/// Who votes in an epoch: a pure function, asked when the last block of the epoch two before ends.
/// An answer that is not a set leaves the set as it was: no election halts a chain.
public struct Election: Sendable {
    public let elect: @Sendable (ElectionFacts) -> [Validator]

    public init(_ elect: @escaping @Sendable (ElectionFacts) -> [Validator]) {
        self.elect = elect
    }

    /// By stake, with bounded churn (<doc:Staking#Election>).
    public static let byStake = Election { facts in
        StakeElection.elect(
            facts.contenders, minimum: facts.seatsMin, maximum: facts.seatsMax,
            revision: facts.revision)
    }

    /// The same validators again.
    public static let standing = Election { $0.previous.validators }
}

extension Election {
    /// What was elected, or nil unless it is a set of at least `countMin` validators (or as many as
    /// there were), all of whom have a record.
    func set(_ facts: ElectionFacts, countMin: UInt64) -> ValidatorSet? {
        let elected = elect(facts)
        let known = Set(facts.records.map(\.consensusKey))
        guard UInt64(elected.count) >= min(countMin, UInt64(facts.previous.count)),
            // Keys of records were checked when they came.
            elected.allSatisfy({ known.contains($0.key) }),
            let set = try? ValidatorSet(trustingKeysOf: elected)
        else { return nil }
        return set
    }
}
