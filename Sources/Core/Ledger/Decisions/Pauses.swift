import Chain
import Cryptography
import StateTree

/// Modules that holders stopped for a while (<doc:Governance#Pauses>).
///
/// A pause stops what accounts ask for, not what the chain does by itself and not what holders
/// decide; it is felt by the transactions of the block after the one that decides it, as a change
/// of a parameter is.
enum Pauses {
    static func table(in state: State) -> PauseTable {
        state.read(.pauses) ?? .none
    }

    /// Refuses what waits for a block while its module is paused.
    static func check(_ transaction: Transaction, rules: Rules) throws(Rejection) {
        guard !rules.pauses.entries.isEmpty else { return }
        for action in transaction.actions {
            guard let module = action.pausableModule,
                let entry = rules.pauses.entry(stopping: module, rules.revision)
            else { continue }
            throw .pause(.paused(entry.module, until: entry.until))
        }
    }

    /// Refuses an action of a block's transaction.
    static func check(_ action: Action, _ context: ActionContext) throws(Rejection) {
        guard !context.rules.pauses.entries.isEmpty, let module = action.pausableModule else {
            return
        }
        try check(module, in: context.rules.pauses, at: context.block)
    }

    static func check(
        _ module: PausableModule, in pauses: PauseTable, at block: BlockContext
    ) throws(Rejection) {
        guard let entry = pauses.entry(stopping: module, block.revision), block.now < entry.until
        else { return }
        throw .pause(.paused(entry.module, until: entry.until))
    }

    static func checkForm(_ pause: ModulePause) throws(Rejection) {
        guard (1...ModulePause.durationMax).contains(pause.duration) else {
            throw .pause(.pauseDuration(pause.duration))
        }
    }

    /// Ends the pauses whose time is over.
    static func end(at block: BlockContext, in state: inout State) {
        var table = table(in: state)
        let ended = table.entries.filter { $0.until <= block.now }
        guard !ended.isEmpty else { return }
        for entry in ended {
            table.remove(entry.module)
            state.emit(.governance(.pauseEnded(entry.proposal, entry.module)))
        }
        write(table, at: block, in: &state)
    }

    /// - Parameter contract: nil for the whole module.
    static func stopContractClock(
        for contract: Address?, until end: Timestamp, at block: BlockContext, in state: inout State
    ) {
        guard block.revision.stopsContractClock else { return }
        var clock = state.read(.contracts(.clock)) ?? ContractClock()
        clock.setPause(of: contract, until: end, at: block.now)
        state.write(.contracts(.clock), clock)
    }

    /// Call this after a decision has paused or resumed a module.
    fileprivate static func updateContractClock(
        after module: PausableModule, at block: BlockContext, in state: inout State
    ) {
        let causes = PausableModule.contracts.stoppedBy(block.revision)
        guard causes.contains(module) else { return }
        let end = table(in: state).entry(stopping: .contracts, block.revision)?.until
        stopContractClock(for: nil, until: end ?? block.now, at: block, in: &state)
    }

    fileprivate static func write(
        _ table: PauseTable, at block: BlockContext, in state: inout State
    ) {
        let old = self.table(in: state)
        state.write(.pauses, table, removingIf: table.entries.isEmpty)
        OpeningDelay.followPauses(replacing: old, at: block, in: &state)
    }
}

extension ModulePause: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .general, track: .fast, isAtOnce: true) }

    var gas: UInt64 { 5_000 }
    var turn: CheckTurn { .second }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        try Pauses.checkForm(self)
    }

    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? {
        module.contradiction(to: earlier)
    }

    /// Pauses a module from now on. One that is paused already stays so at least as long as it was.
    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try Pauses.checkForm(self)
        var table = Pauses.table(in: state)
        var until = context.block.now.advanced(by: duration)
        if let present = table[module] { until = max(until, present.until) }
        table.set(PauseTable.Entry(module: module, until: until, proposal: context.proposal))
        Pauses.write(table, at: context.block, in: &state)
        Pauses.updateContractClock(after: module, at: context.block, in: &state)
        state.emit(.governance(.modulePaused(context.proposal, module, until: until)))
    }
}

/// Ends a pause before its time.
struct ModuleResumption: DecisionRules {
    let module: PausableModule

    func need() -> DecisionNeed { DecisionNeed(group: .general, track: .fast) }

    var gas: UInt64 { 5_000 }

    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? {
        module.contradiction(to: earlier)
    }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        Pauses.table(in: state)[module] == nil
            ? .pause(.notPaused(module)) : nil
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        var table = Pauses.table(in: state)
        guard table[module] != nil else { throw .pause(.notPaused(module)) }
        table.remove(module)
        Pauses.write(table, at: context.block, in: &state)
        Pauses.updateContractClock(after: module, at: context.block, in: &state)
        state.emit(.governance(.moduleResumed(context.proposal, module)))
    }
}

extension PausableModule {
    fileprivate func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? {
        let isNamed = earlier.contains { decision in
            if case .pause(let pause) = decision { return pause.module == self }
            return decision == .resume(self)
        }
        return isNamed ? .module(self) : nil
    }
}
