import Chain
import Cryptography

// The treasury creates, calls or changes a contract (<doc:Contracts#Proposals>).
extension ContractAction: DecisionRules {
    func need() throws(Rejection) -> DecisionNeed {
        switch self {
        case .store: throw .governance(.actionNotAllowed(actionType.rawValue))
        case .create, .call: DecisionNeed(group: .treasury, track: .parameter)
        // Another keeper could migrate.
        case .migrate, .setKeeper: DecisionNeed(group: .treasury, track: .protocol)
        }
    }

    var gas: UInt64 { GasSchedule.cost(of: .contract(self)) }
    /// A contract may hold what is the treasury's, and give it away on its word.
    var concernsTreasury: Bool { true }

    /// A new contract has no address yet and a deposit comes back, so both name the treasury.
    var outflows: [TreasuryPayment] {
        guard let terms else { return [] }
        var recipient = ModuleAccounts.treasury
        if case .call(let contract, _, _, _) = self { recipient = contract }
        return (terms.payments + [AssetBalance(amount: terms.depositMax)])
            .filter { $0.amount > .zero }
            .map { TreasuryPayment(recipient: recipient, asset: $0.asset, amount: $0.amount) }
    }

    /// The dry run at submission finds whatever is wrong.
    func check(_ context: DecisionContext, in state: State) throws(Rejection) {}

    /// The code that voters can look at; a call after a migration runs the code that they decide.
    func guarded(_ context: DecisionContext, in state: State) -> Decision? {
        guard case .call(let contract, let code, let method, let terms) = self else { return nil }
        for case .contract(.migrate(contract, _, _, _)) in context.earlier {
            return .contract(.call(contract, code: nil, method: method, terms))
        }
        let present = try? Contracts.record(of: contract, in: state).code
        return .contract(.call(contract, code: code ?? present, method: method, terms))
    }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        guard case .call(let contract, let code?, _, _) = self,
            let record = try? Contracts.record(of: contract, in: state), record.code != code
        else { return nil }
        return .contract(.codeChanged(contract))
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        let origin = CallOrigin(
            sender: ModuleAccounts.treasury, block: context.block, parameters: context.parameters,
            place: ActionPlace(sequence: context.proposal.value, index: context.earlier.count),
            eventsEnd: context.eventsEnd)
        try state.spending(atMost: context.gasLeft, limit: context.gasLimit) {
            state throws(Rejection) in
            try Contracts.perform(self, origin, in: &state)
        }
    }
}

/// Stops all that accounts ask of one contract, its keeper included. One that is paused already
/// stays so at least as long as it was.
struct ContractPause: DecisionRules {
    let contract: Address
    let duration: UInt64

    func need() -> DecisionNeed { DecisionNeed(group: .general, track: .fast, isAtOnce: true) }

    var gas: UInt64 { 5_000 }

    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? {
        earlier.pauseOrResumption(of: contract)
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        guard !context.block.revision.removesUnsafeActions else {
            throw .actionRemoved(ActionType.pauseContract.rawValue)
        }
        try Pauses.checkForm(ModulePause(module: .contracts, duration: duration))
        var record = try Contracts.record(of: contract, in: state)
        let now = context.block.now
        let until = max(now.advanced(by: duration), record.pausedUntil ?? now)
        record.pausedUntil = until
        state.write(.contracts(.contract(contract)), record)
        if !context.block.revision.isolatesContractPauses {
            Pauses.stopContractClock(for: contract, until: until, at: context.block, in: &state)
        }
        state.emit(.contract(.paused(contract, until: until)))
    }
}

/// Ends the pause of a contract before its time.
struct ContractResumption: DecisionRules {
    let contract: Address

    func need() -> DecisionNeed { DecisionNeed(group: .general, track: .fast) }

    var gas: UInt64 { 5_000 }

    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? {
        earlier.pauseOrResumption(of: contract)
    }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        guard let record = try? Contracts.record(of: contract, in: state) else {
            return .contract(.unknown(contract))
        }
        return record.pauseEnd(at: context.block.now) == nil ? .contract(.notPaused(contract)) : nil
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        var record = try Contracts.record(of: contract, in: state)
        record.pausedUntil = nil
        state.write(.contracts(.contract(contract)), record)
        Pauses.stopContractClock(
            for: contract, until: context.block.now, at: context.block, in: &state)
        state.emit(.contract(.resumed(contract)))
    }
}

extension ArraySlice<Decision> {
    fileprivate func pauseOrResumption(of contract: Address) -> DecisionObject? {
        for case .pauseContract(contract, _) in self { return .contract(contract) }
        return contains(.resumeContract(contract)) ? .contract(contract) : nil
    }
}
