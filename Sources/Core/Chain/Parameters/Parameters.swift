import Codec

/// The values of everything that holders may change, all of one chain. What only a release may
/// change is in `Limits`; the table of names, defaults and bounds is in `ParameterID`.
///
/// The record in the state holds what was decided. Whatever an epoch fixes is copied into that
/// epoch's own record (`ParameterEffect.epochAfterNext`); everything else reads this record as the
/// block before left it. The intervals and timeouts of consensus are felt at once: they are local
/// waiting times, and no rule of safety depends on two nodes having the same.
public struct Parameters: CanonicalCodable, Hashable, Sendable {
    /// Replaces the kind's tag for a development chain with mainnet rules.
    private static let rehearsalTag: UInt8 = 4
    /// Encoded only if it is not 0, so that released clients can read a record without it.
    private static let optionalID = ParameterID.general(.committeeDelay)
    /// From version 7, under mainnet rules.
    static let committeeDelayMin = Milliseconds.day

    public private(set) var kind: ChainKind
    /// Whether this is a development chain with mainnet rules. Its clock can still be advanced.
    public private(set) var isRehearsal = false
    /// In the order of `ParameterID.allCases`, each of the form that its row says.
    private var values: [ParameterValue]
    /// The record lists the parameters of this revision, and later ones have their defaults: so
    /// what a chain of older rules has stored keeps its bytes. A decoded record has the oldest
    /// revision with that list; see `under`.
    public var revision = Revision.one

    /// The defaults of a kind of chain.
    ///
    /// - Parameter decimals: of the native asset, at most 9: amounts are declared in tokens.
    public init(kind: ChainKind, decimals: UInt8 = 6) {
        precondition(decimals <= 9, "the defaults fit 64 bits")
        var scale: UInt64 = 1
        for _ in 0..<decimals {
            scale *= 10
        }
        self.kind = kind
        values = ParameterID.allCases.map { id in
            let definition = id.definition
            let value =
                kind == .development ? definition.development : definition.standard
            // A byte costs far less than a token, so its row declares base units.
            guard id != .general(.byteDeposit) else { return value }
            switch (definition.unit, value) {
            case (.baseUnits, .integer(let tokens)): return .integer(tokens * scale)
            case (_, .integer), (_, .ratio): return value
            }
        }
    }

    /// The defaults of a new chain. From version 3 on, fees and deposits cost as many tokens
    /// whatever the decimals, as far as base units can express that.
    public init(kind: ChainKind, decimals: UInt8, for revision: Revision) {
        self.init(kind: kind, decimals: decimals)
        guard revision.boundsCosts else { return }
        self.revision = revision
        let scale = FeeScale(decimals: decimals)
        values[ParameterID.general(.priceFloor).index] = ParameterValue(scale.priceFloor)
        values[ParameterID.general(.byteDeposit).index] = .integer(scale.byteDeposit)
        raiseCommitteeDelay(for: revision)
    }

    /// Those of a main chain whose asset has six decimals.
    public static let standard = Parameters(kind: .main)

    /// Times of seconds instead of days: votes last 20 s and delays 5 s.
    public static let development = Parameters(kind: .development)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let tag = try reader.readUInt8()
        isRehearsal = tag == Self.rehearsalTag
        guard let kind = isRehearsal ? .development : ChainKind(rawValue: tag) else {
            throw .unknownTag(type: "ChainKind", tag: UInt64(tag))
        }
        self.kind = kind
        let ids = ParameterID.allCases
        let count = try reader.readLength(limit: ids.count, minimumElementSize: 11)
        // Only a genesis lists the optional parameter, with all others.
        let listed = Revision.allCases.first { revision in
            ids.count { $0.revision <= revision } == count
        }
        guard let listed else { throw .invalidValue(type: "Parameters") }
        revision = listed
        values = []
        values.reserveCapacity(ids.count)
        for id in ids {
            guard id.revision <= listed else {
                values.append(id.definition.standard)
                continue
            }
            let raw = try reader.readUInt16()
            guard raw == id.rawValue else { throw .unknownTag(type: "Parameter", tag: UInt64(raw)) }
            let value = try ParameterValue(from: &reader)
            guard value.hasForm(of: id.definition.bounds), Self.isEncoded(id, value) else {
                throw .invalidValue(type: "Parameter")
            }
            values.append(value)
        }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(isRehearsal ? Self.rehearsalTag : kind.rawValue)
        let listed = all.filter(Self.isEncoded)
        writer.writeLength(listed.count)
        for (id, value) in listed {
            writer.write(id.rawValue, value)
        }
    }

    private static func isEncoded(_ id: ParameterID, _ value: ParameterValue) -> Bool {
        id != optionalID || value != .integer(0)
    }

    /// The same record under the rules in force, if they list the same parameters. The encoding
    /// cannot tell such versions apart.
    public func under(_ rules: Revision) -> Parameters {
        guard rules > revision,
            !ParameterID.allCases.contains(where: {
                $0 != Self.optionalID && $0.revision > revision && $0.revision <= rules
            })
        else { return self }
        var parameters = self
        parameters.revision = rules
        return parameters
    }

    /// Versions that list the same parameters do not differ, as in the encoding.
    public static func == (a: Parameters, b: Parameters) -> Bool {
        a.kind == b.kind && a.isRehearsal == b.isRehearsal && a.values == b.values
            && a.under(b.revision).revision == b.under(a.revision).revision
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(values) }

    /// Replaces a delay that these rules do not allow with their default.
    public mutating func raiseCommitteeDelay(for rules: Revision) {
        guard rules.requiresCommitteeDelay, rulesKind != .development,
            committeeDelay < Self.committeeDelayMin
        else { return }
        committeeDelay = 3 * Milliseconds.day
        revision = max(revision, Self.optionalID.revision)
    }

    /// The kind of chain whose bounds, periods and rate limits apply.
    public var rulesKind: ChainKind { isRehearsal ? .main : kind }

    /// The same values for a development chain with mainnet rules.
    public var rehearsal: Parameters {
        var parameters = self
        (parameters.kind, parameters.isRehearsal) = (.development, true)
        return parameters
    }

    public subscript(id: ParameterID) -> ParameterValue { values[id.index] }

    /// Every listed parameter with its value, in the order of the table.
    public var all: [(id: ParameterID, value: ParameterValue)] {
        zip(ParameterID.allCases, values).map { (id: $0, value: $1) }
            .filter { $0.id.revision <= revision }
    }

    /// Sets one value. The form is checked here; the bounds are a matter of `validate`, since only
    /// the merged whole can be judged.
    ///
    /// - Throws: for an unknown name, a ratio for a number or the reverse, a denominator of 0.
    public mutating func set(
        _ name: String, to value: ParameterValue
    ) throws(ParameterProblem) {
        guard let id = ParameterID(name: name) else {
            throw ParameterProblem(name, .unknown)
        }
        try set(id, to: value)
    }

    public mutating func set(
        _ id: ParameterID, to value: ParameterValue
    ) throws(ParameterProblem) {
        guard value.hasForm(of: id.definition.bounds) else {
            throw ParameterProblem(id.name, id.definition.unit == .ratio ? .ratio : .number)
        }
        values[id.index] = value
        revision = max(revision, id.revision)
    }

    func integer(_ id: ParameterID) -> UInt64 {
        guard case .integer(let value) = values[id.index] else {
            preconditionFailure("the form of \(id.name) was checked when it was set")
        }
        return value
    }

    private func ratio(_ id: ParameterID) -> Ratio {
        guard case .ratio(let numerator, let denominator) = values[id.index] else {
            preconditionFailure("the form of \(id.name) was checked when it was set")
        }
        return Ratio(numerator, denominator)
    }
}

extension ParameterValue {
    fileprivate func hasForm(of bounds: ParameterBounds) -> Bool {
        switch (self, bounds) {
        case (.integer, .integer): true
        case (.ratio(_, let denominator), .ratio): denominator > 0
        case (.integer, .ratio), (.ratio, .integer): false
        }
    }
}

// Typed access. Times are in milliseconds, amounts in base units of the native asset.
extension Parameters {
    /// How long an elected committee's approved motions wait.
    public var committeeDelay: UInt64 {
        get { integer(.general(.committeeDelay)) }
        set { values[ParameterID.general(.committeeDelay).index] = .integer(newValue) }
    }
    public var blockInterval: UInt64 { integer(.general(.blockInterval)) }
    /// 0: no idle blocks are held back.
    public var idleInterval: UInt64 { integer(.general(.idleInterval)) }
    /// t_l = blockInterval + this.
    public var leaderTimeoutExtra: UInt64 { integer(.general(.leaderTimeoutExtra)) }
    /// t_a = t_l + this.
    public var advanceTimeoutExtra: UInt64 { integer(.general(.advanceTimeoutExtra)) }
    /// t_r.
    public var retryInterval: UInt64 { integer(.general(.retryInterval)) }
    /// L, in blocks.
    public var epochLength: UInt64 { integer(.general(.epochLength)) }
    public var blockGasLimit: UInt64 { integer(.general(.blockGasLimit)) }
    /// Base units per gas.
    public var priceFloor: Ratio { ratio(.general(.priceFloor)) }
    public var minSelfBond: Amount { Amount(integer(.general(.minSelfBond))) }
    public var minDelegation: Amount { Amount(integer(.general(.minDelegation))) }
    public var minValidators: UInt64 { integer(.general(.minValidators)) }
    public var maxValidators: UInt64 { integer(.general(.maxValidators)) }
    public var unbonding: UInt64 { integer(.general(.unbonding)) }
    public var warmUp: UInt64 { integer(.general(.warmUp)) }
    /// p, in epochs.
    public var exitPeriod: UInt64 { integer(.general(.exitPeriod)) }
    /// Of what is minted and of all fees.
    public var treasuryShare: Ratio { ratio(.general(.treasuryShare)) }
    public var commissionFloor: Ratio { ratio(.general(.commissionFloor)) }
    /// Of the supply, a year.
    public var inflationMin: Ratio { ratio(.general(.inflationMin)) }
    public var inflationMax: Ratio { ratio(.general(.inflationMax)) }
    /// What the rate changes by in a year if nothing is bonded.
    public var inflationChange: Ratio { ratio(.general(.inflationChange)) }
    /// The bonded part of the supply at which the rate stands still.
    public var bondedGoal: Ratio { ratio(.general(.bondedGoal)) }
    /// What an equivocation costs at least.
    public var equivocationCut: Ratio { ratio(.general(.equivocationCut)) }
    public var downtimeCut: Ratio { ratio(.general(.downtimeCut)) }
    /// Of the bonded stake, a year.
    public var yieldMax: Ratio { ratio(.general(.yieldMax)) }
    public var allowsSecondCall: Bool { integer(.general(.secondCall)) != 0 }
    public var depositBase: Amount { Amount(integer(.general(.depositBase))) }
    public var depositPeriod: UInt64 { integer(.general(.depositPeriod)) }
    /// What spends on rows below spend-L may take in 30 days, whatever the treasury has.
    public var outflowFloorSmall: Amount { Amount(integer(.general(.outflowFloorSmall))) }
    /// The same on the row spend-L.
    public var outflowFloorLarge: Amount { Amount(integer(.general(.outflowFloorLarge))) }
    public var executionWindow: UInt64 { integer(.general(.executionWindow)) }
    public var petitionPeriod: UInt64 { integer(.general(.petitionPeriod)) }
    /// For each byte that a contract or a token takes in the state.
    public var byteDeposit: Amount { Amount(integer(.general(.byteDeposit))) }

    /// The rules of a track as they are now.
    public func row(_ track: Track) -> TrackRow {
        TrackRow(
            deposit: integer(.track(track, .deposit)), period: integer(.track(track, .period)),
            confirm: integer(.track(track, .confirm)), quorum: ratio(.track(track, .quorum)),
            approve: ratio(.track(track, .approve)), minYes: ratio(.track(track, .minYes)),
            delay: integer(.track(track, .delay)), places: integer(.track(track, .places)))
    }
}

extension Parameters {
    /// Every rule that these values break together, in the order of the table; empty if they are
    /// valid.
    ///
    /// - Parameter supply: of the native asset; nil leaves out the rule that needs it.
    public func validate(supply: Amount? = nil) -> [ParameterProblem] {
        validate(supply: supply, revision, decimals: 6)
    }

    /// The same under a protocol version, for a native asset with any number of decimals.
    public func validate(supply: Amount?, _ revision: Revision, decimals: UInt8)
        -> [ParameterProblem]
    {
        var problems: [ParameterProblem] = []
        for (id, value) in under(revision).all {
            let bounds = bounds(of: id, revision, decimals: decimals)
            if let rule = boundProblem(of: value, within: bounds) {
                problems.append(ParameterProblem(id.name, rule))
            }
        }
        problems += consensusProblems() + stakingProblems() + trackProblems(supply: supply)
        return problems
    }

    func boundProblem(
        of value: ParameterValue, within bounds: ParameterBounds
    ) -> ParameterProblem.Rule? {
        switch (bounds, value) {
        case (.integer(let range, let developmentMinimum), .integer(let number)):
            let least = rulesKind == .development ? developmentMinimum : range.lowerBound
            guard number < least || number > range.upperBound else { return nil }
            return .bounds(
                value, least: .integer(least), most: .integer(range.upperBound))
        case (.ratio(let least, let most), .ratio(let numerator, let denominator)):
            let ratio = Ratio(numerator, denominator)
            guard ratio.isLess(than: least) || most.isLess(than: ratio) else { return nil }
            return .bounds(value, least: ParameterValue(least), most: ParameterValue(most))
        case (.integer, .ratio): return .number
        case (.ratio, .integer): return .ratio
        }
    }

    private func consensusProblems() -> [ParameterProblem] {
        var problems: [ParameterProblem] = []
        // <doc:ConsensusMessages#Parameters>: an idle chain must not look like one that stands
        // still.
        let (twice, isTooMuch) = retryInterval.multipliedReportingOverflow(by: 2)
        if !isTooMuch && idleInterval > twice {
            problems.append(
                ParameterProblem(
                    "consensus.idleInterval", .aboveTwice("consensus.retryInterval")))
        }
        if idleInterval != 0 && idleInterval < blockInterval {
            problems.append(
                ParameterProblem(
                    "consensus.idleInterval", .below("consensus.blockInterval")))
        }
        // <doc:Governance#Parameters>; a development chain may have an epoch that does not end.
        let slowest = max(blockInterval, idleInterval)
        let (length, overflow) = epochLength.multipliedReportingOverflow(by: slowest)
        if rulesKind != .development && (overflow || length > 6 * Milliseconds.hour) {
            problems.append(
                ParameterProblem("consensus.epochLength", .epochLength))
        }
        return problems
    }

    private func stakingProblems() -> [ParameterProblem] {
        var problems: [ParameterProblem] = []
        if minValidators > maxValidators {
            problems.append(
                ParameterProblem("staking.minValidators", .above("staking.maxValidators")))
        }
        if inflationMax.isLess(than: inflationMin) {
            problems.append(
                ParameterProblem("staking.inflationMin", .above("staking.inflationMax")))
        }
        if warmUp > unbonding / 2 {
            problems.append(
                ParameterProblem("staking.warmUp", .aboveHalf("staking.unbonding")))
        }
        // Voters stay bonded until a change of staking takes effect (<doc:Governance#Parameters>).
        for track in [Track.parameter, .people, .protocol] {
            let row = row(track)
            let (sum, overflow) = row.period.addingReportingOverflow(row.delay)
            if overflow || sum > unbonding {
                problems.append(
                    ParameterProblem(
                        "staking.unbonding",
                        .belowVote(period: "gov.\(track.parameterPrefix)Period")))
            }
        }
        return problems
    }

    private func trackProblems(supply: Amount?) -> [ParameterProblem] {
        var problems: [ParameterProblem] = []
        for track in Track.allCases {
            let row = row(track)
            let prefix = "gov." + track.parameterPrefix
            if row.confirm > row.period / 2 {
                problems.append(
                    ParameterProblem(prefix + "Confirm", .aboveHalf(prefix + "Period")))
            }
            guard let supply else { continue }
            let (deposit, overflow) = depositBase.value.multipliedReportingOverflow(
                by: row.deposit)
            if overflow || deposit > supply.value / 1_000 {
                problems.append(
                    ParameterProblem(prefix + "Deposit", .deposit(deposit)))
            }
        }
        return problems
    }
}
