import Chain
import StateTree

// A new value for a parameter. All changes of a proposal come together, after its other decisions.
extension ParameterChange: DecisionRules {
    func need() throws(Rejection) -> DecisionNeed {
        guard let id = ParameterID(name: name) else { throw .governance(.unknownParameter(name)) }
        let track = id.definition.track
        return DecisionNeed(group: track == .people ? .people : .protocol, track: track)
    }

    var gas: UInt64 { 10_000 }
    var turn: CheckTurn { .second }
    /// Of what guards it.
    var concernsTreasury: Bool { name.hasPrefix("treasury.") }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        guard let id = ParameterID(name: name) else { throw .governance(.unknownParameter(name)) }
        for case .setParameter(let other) in context.earlier where other.name == name {
            throw .governance(.duplicateParameter(name))
        }
        guard expected == nil || expected == context.parameters[id] else {
            throw .governance(
                .expectedDiffers(name, expected: expected, current: context.parameters[id]))
        }
        var changed = context.parameters
        try set(in: &changed)
    }

    /// The value that the change replaces.
    func guarded(_ context: DecisionContext, in state: State) -> Decision? {
        var change = self
        change.expected = ParameterID(name: name).map { context.parameters[$0] }
        return .setParameter(change)
    }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        let current = ParameterID(name: name).map { context.parameters[$0] }
        guard let current, current == expected else {
            return .governance(.expectedDiffers(name, expected: expected, current: current))
        }
        return nil
    }

    /// `ParameterChanges.enact` does it.
    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {}

    /// The new value, if this change sets that parameter to a number.
    func integer(of parameter: GeneralParameter) -> UInt64? {
        guard name == ParameterID.general(parameter).name, case .integer(let number) = value else {
            return nil
        }
        return number
    }

    /// The expected value counts too, because the delay may return to it before the execution.
    func lowersCommitteeDelay(from parameters: Parameters) -> Bool {
        guard let new = integer(of: .committeeDelay) else { return false }
        if case .integer(let old) = expected, new < old { return true }
        return new < parameters.committeeDelay
    }

    fileprivate func set(in parameters: inout Parameters) throws(Rejection) {
        do {
            try parameters.set(name, to: value)
        } catch {
            throw .governance(.parameterInvalid(name, error))
        }
    }
}

/// The changes of one proposal together.
enum ParameterChanges {
    /// The parameters as a proposal leaves them; nil if it changes none.
    static func changed(
        by decisions: [Decision], _ current: Parameters, in state: State
    ) throws(Rejection) -> Parameters? {
        var merged = current
        var first: String?
        for case .setParameter(let change) in decisions {
            try change.set(in: &merged)
            first = first ?? change.name
        }
        guard let first else { return nil }
        let supply = state.supply()
        let decimals = state.read(.asset(.native), as: Asset.self)?.decimals ?? 6
        let problem = current.problem(changingTo: merged, supply: supply, decimals: decimals)
        guard let problem else { return merged }
        throw .governance(.parameterInvalid(first, problem))
    }

    /// The transactions of this block still follow the rules that were read before it.
    static func enact(
        _ merged: Parameters, over current: Parameters, of id: ProposalID, in state: inout State
    ) {
        Decisions.store(merged, in: &state)
        for (before, after) in zip(current.all, merged.all) where before.value != after.value {
            state.emit(
                .governance(
                    .parameterChanged(
                        id, name: before.id.name, from: before.value, to: after.value)))
        }
    }
}
