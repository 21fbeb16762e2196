// Limits on what a vote may change (<doc:Governance#Parameters>). They do not bind a genesis,
// which holders can read before they join, and a value beyond a limit may stay or move towards it.
extension Parameters {
    /// The values that a proposal may set: the hard bounds, narrowed by the limits on votes.
    public func voteBounds(of id: ParameterID, supply: Amount, decimals: UInt8) -> ParameterBounds {
        let hard = bounds(of: id, revision, decimals: decimals)
        switch hard {
        case .integer(let range, let developmentMinimum):
            let current = integer(id)
            let floor = protectsDefences ? min(current, voteMinimum(of: id, supply, decimals)) : 0
            let ceiling = revision.boundsCosts ? max(current, voteMaximum(of: id, supply)) : .max
            return .integer(
                (floor...ceiling).clamped(to: range), developmentMinimum: developmentMinimum)
        case .ratio(_, let most):
            guard protectsDefences, id == .track(.fast, .minYes) else { return hard }
            // A minority could otherwise pause the chain and cancel every attempt to stop it.
            let (current, half) = (row(.fast).minYes, Ratio(1, 2))
            return .ratio(current.isLess(than: half) ? current : half, most)
        }
    }

    /// Why no vote may change these parameters to `new`. What is broken already, because the supply
    /// shrank or the rules changed, does not keep holders from changing anything else.
    public func problem(changingTo new: Parameters, supply: Amount, decimals: UInt8)
        -> ParameterProblem?
    {
        let known = validate(supply: supply, revision, decimals: decimals)
        var problems = new.validate(supply: supply, revision, decimals: decimals)
        for (id, value) in all where new[id] != value {
            let bounds = voteBounds(of: id, supply: supply, decimals: decimals)
            guard let rule = boundProblem(of: new[id], within: bounds) else { continue }
            problems.append(ParameterProblem(id.name, rule))
        }
        for track in Track.allCases
        where protectsDefences && track != .text && new.unlockedTime(track) > unlockedTime(track) {
            let period = ParameterID.track(track, .period)
            problems.append(ParameterProblem(period.name, .above("staking.unbonding")))
        }
        return problems.first { !known.contains($0) }
    }

    private var protectsDefences: Bool { revision.keepsModulesUsable && rulesKind != .development }

    /// For how long a vote stays open after stake that was bonded at its opening can be paid out.
    private func unlockedTime(_ track: Track) -> UInt64 {
        max(row(track).period, unbonding) - unbonding
    }

    /// Higher values would keep new validators or delegators out.
    private func voteMaximum(of id: ParameterID, _ supply: Amount) -> UInt64 {
        if id == .general(.minSelfBond) { return supply.value / 100 }
        return id == .general(.minDelegation) ? supply.value / 10_000 : .max
    }

    /// Lower values would switch a defence off.
    private func voteMinimum(of id: ParameterID, _ supply: Amount, _ decimals: UInt8) -> UInt64 {
        // Missed turns count only from ten per epoch. This is six hours at the longest interval.
        if id == .general(.epochLength) { return 360 }
        // Against buying votes and last-second ballots: the most that the shortest periods allow.
        if id == .general(.warmUp) { return 12 * Milliseconds.hour }
        if case .track(let track, .confirm) = id, track != .fast { return 30 * Milliseconds.minute }
        let spamPrices: [GeneralParameter] = [.minSelfBond, .minDelegation, .depositBase]
        guard case .general(let parameter) = id, spamPrices.contains(parameter),
            case .integer(let tokens) = id.definition.standard
        else { return 0 }
        // A hundredth of the default, and proportionally less below a supply of 10,000,000 tokens.
        let base = min(supply.value, 10_000_000 * FeeScale(decimals: decimals).token)
        return base / (1_000_000_000 / tokens)
    }
}
