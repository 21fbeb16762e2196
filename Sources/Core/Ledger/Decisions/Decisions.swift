import Chain
import Cryptography
import StateTree

/// All decisions of one proposal: what is said of them together, and how they are executed.
enum Decisions {
    /// The parameters as decided so far, executions of this block included, but without
    /// `gov.committeeDelay`.
    static func parameters(in state: State) -> Parameters {
        guard let parameters: Parameters = state.read(.parameters) else {
            corruptStorage("a state has parameters")
        }
        return parameters
    }

    /// All parameters, under the given rules.
    static func parameters(in state: State, _ revision: Revision) -> Parameters {
        var parameters = parameters(in: state).under(revision)
        guard revision.overseesCommittees else { return parameters }
        parameters.committeeDelay = state.read(.committees(.delay)) ?? 0
        // The first block of version 7 reads its rules before its migration stores this.
        parameters.raiseCommitteeDelay(for: revision)
        return parameters
    }

    static func store(_ parameters: Parameters, in state: inout State) {
        var record = parameters
        record.committeeDelay = 0
        state.write(.parameters, record)
        if parameters.committeeDelay > 0 {
            state.write(.committees(.delay), parameters.committeeDelay)
        } else {
            state.removeIfPresent(.committees(.delay))
        }
    }

    // MARK: A draft

    /// Checks the form of a draft's decisions and conditions and that they would work today, and
    /// writes the guards: the value that each change of a parameter replaces, the code of a call.
    static func prepared(
        _ decisions: [Decision], _ conditions: [ProposalCondition] = [], at block: BlockContext,
        in state: State
    ) throws(Rejection) -> [Decision] {
        let parameters = parameters(in: state, block.revision)
        let contexts = decisions.indices.map { index in
            DecisionContext(
                proposal: ProposalID(0), block: block, parameters: parameters,
                earlier: decisions[..<index])
        }
        for turn in CheckTurn.allCases {
            for (decision, context) in zip(decisions, contexts) where decision.rules.turn == turn {
                try decision.rules.check(context, in: state)
            }
            switch turn {
            case .first: try Assets.checkSupply(of: decisions, in: state)
            case .second: try checkTogether(decisions, parameters, in: state)
            case .third: try Conditions.check(conditions, in: state)
            case .last: break
            }
        }
        if block.revision.refusesLostPayments {
            for recipient in decisions.flatMap(recipients) {
                try Transfers.checkCanSpend(recipient, in: state)
            }
        }
        return zip(decisions, contexts).map { $0.rules.guarded($1, in: state) ?? $0 }
    }

    /// A call is the way to pay a contract.
    private static func recipients(of decision: Decision) -> [Address] {
        decision.isOnContract ? [] : CommitteeRoles.beneficiaries(of: decision)
    }

    /// Refuses decisions of which one undoes the other, or says the same again.
    static func checkContradictions(in decisions: [Decision]) throws(Rejection) {
        for (index, decision) in decisions.enumerated() {
            guard let object = decision.rules.contradiction(to: decisions[..<index]) else {
                continue
            }
            throw .decision(.contradictory(object))
        }
    }

    /// Refuses contradictions, parameters that do not go together, and spends that the treasury
    /// could not pay.
    private static func checkTogether(
        _ decisions: [Decision], _ parameters: Parameters, in state: State
    ) throws(Rejection) {
        try checkContradictions(in: decisions)
        _ = try ParameterChanges.changed(by: decisions, parameters, in: state)
        for (asset, sum) in Tracks.sums(of: Tracks.outflows(of: decisions)) {
            let balance = Treasury.balance(of: asset, in: state)
            guard sum <= UInt128(balance.value) else {
                throw .treasury(.treasuryTooSmall(asset: asset, balance: balance, needed: sum))
            }
        }
    }

    // MARK: Guards

    /// The first guard of a proposal that does not hold: the world is not the one that was voted on
    /// (<doc:Governance#Guards>). Nil if all do.
    static func firstFalse(
        of alternative: Alternative, at block: BlockContext, in state: State
    ) -> Rejection? {
        let context = DecisionContext(
            proposal: alternative.proposal, block: block,
            parameters: parameters(in: state, block.revision))
        for turn in CheckTurn.allCases {
            for decision in alternative.decisions where decision.rules.turn == turn {
                if let reason = decision.rules.falseGuard(context, in: state) { return reason }
            }
        }
        if Elections.hasSettledConditions(alternative, in: state) { return nil }
        return Conditions.firstFalse(of: alternative.conditions, at: block, in: state)
    }

    // MARK: Execution

    /// All decisions in order. The caller's checkpoint undoes them if one fails.
    ///
    /// - Parameter gas: what they have used so far is added.
    static func perform(
        _ decisions: [Decision], of id: ProposalID, at block: BlockContext, gas: inout UInt64,
        limit: UInt64 = GasSchedule.proposalLimit, in state: inout State
    ) throws(Rejection) {
        let parameters = parameters(in: state, block.revision)
        var context = DecisionContext(proposal: id, block: block, parameters: parameters)
        context.gasLimit = limit
        // All proposals that one transaction executes share its receipt.
        context.eventsEnd = min(
            state.events.count + Limits.Contract.proposalEventsMax,
            state.hasBudget ? Limits.Contract.eventsMax : .max)
        for (index, decision) in decisions.enumerated() {
            let spent = state.spentGas
            gas += decision.rules.gas
            context.earlier = decisions[..<index]
            context.gasLeft = limit - min(gas, limit)
            do {
                try decision.rules.perform(context, in: &state)
                if block.revision.hasCommittees {
                    try CommitteeRoles.record(decision, context, in: &state)
                }
            } catch {
                // A contract may have run long before it failed, and nodes charge clients by it.
                if block.revision >= .two { gas += state.spentGas - spent }
                throw error
            }
            try charge(since: spent, to: &gas, limit: limit, in: state)
        }
        let changed = try ParameterChanges.changed(by: decisions, parameters, in: state)
        guard let changed else { return }
        let spent = state.spentGas
        if block.revision.raisesFloorsGradually {
            try OutflowFloors.recordRaises(from: parameters, to: changed, at: block.now, in: &state)
        }
        ParameterChanges.enact(changed, over: parameters, of: id, in: &state)
        try charge(since: spent, to: &gas, limit: limit, in: state)
    }

    private static func charge(
        since spent: UInt64, to gas: inout UInt64, limit: UInt64, in state: State
    ) throws(Rejection) {
        gas += state.spentGas - spent
        guard gas <= limit else {
            throw .outOfGas(limit: limit)
        }
        try state.checkBudget()
    }
}
