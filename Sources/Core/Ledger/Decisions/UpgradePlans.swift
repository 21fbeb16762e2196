import Chain
import Cryptography
import StateTree

// What holders decide of new rules. When they come into force the rest of `Upgrades` says.
extension Upgrades {
    static func check(_ plan: UpgradePlan, in state: State) throws(Rejection) {
        guard isPlainText(plan.name, bytesMax: UpgradePlan.nameBytesMax) else {
            throw .upgrade(.upgradeName)
        }
        guard plan.version != .zero else {
            throw .upgrade(.upgradeWithoutVersion)
        }
        let current = Epochs.current(in: state)
        let (first, last) = (plan.firstEpoch, plan.lastEpoch)
        let isTimed = plan.isTimed && revision(in: state)?.countsFromExecution == true
        guard first <= last, last > current || isTimed,
            first <= current.advanced(by: UpgradePlan.aheadMax),
            last.value - first.value < UpgradePlan.windowMax
        else {
            throw .upgrade(.upgradeWindow(firstEpoch: first, lastEpoch: last, current: current))
        }
        guard version(in: state).hash != plan.version, !isPassed(plan.version, in: state) else {
            throw .upgrade(.upgradeActive)
        }
        if let scheduled: ScheduledUpgrade = state.read(.upgrades(.upgrade)) {
            throw .upgrade(.upgradeScheduled(version: scheduled.plan.version))
        }
    }

    /// Whether the chain has had these rules, or has newer ones: there is no way back.
    private static func isPassed(_ version: Digest, in state: State) -> Bool {
        guard let present = revision(in: state), present >= .two,
            let wanted = Revision(version: version)
        else { return false }
        return wanted <= present
    }

    static func schedule(
        _ plan: UpgradePlan, of proposal: ProposalID, at now: Timestamp, in state: inout State
    ) throws(Rejection) {
        try check(plan, in: state)
        var upgrade = ScheduledUpgrade(plan: plan, proposal: proposal)
        if plan.isTimed { openWindow(&upgrade, after: Epochs.current(in: state), now, in: state) }
        state.write(.upgrades(.upgrade), upgrade)
        state.emit(.governance(.upgradeScheduled(proposal, plan)))
    }

    /// Starts a window of the plan's length with the next epoch.
    static func openWindow(
        _ upgrade: inout ScheduledUpgrade, after epoch: Epoch, _ now: Timestamp, in state: State
    ) {
        let plan = upgrade.plan
        upgrade.firstEpoch = epoch.advanced(by: 1)
        if plan.isTimed {
            upgrade.windowEnd = now.advanced(by: Decisions.parameters(in: state).executionWindow)
        } else {
            let length = plan.lastEpoch.value - plan.firstEpoch.value
            upgrade.lastEpoch = upgrade.firstEpoch.advanced(by: length)
        }
    }

    static func isScheduled(_ version: Digest, in state: State) -> Bool {
        let scheduled: ScheduledUpgrade? = state.read(.upgrades(.upgrade))
        return scheduled?.plan.version == version
    }

    /// Drops the upgrade before it is active. What seats have signalled goes with the epoch.
    static func cancel(
        _ version: Digest, by proposal: ProposalID, in state: inout State
    ) throws(Rejection) {
        guard isScheduled(version, in: state) else {
            throw .upgrade(.upgradeNotScheduled(version: version))
        }
        state.remove(.upgrades(.upgrade))
        state.emit(.governance(.upgradeCancelled(proposal, version: version)))
    }
}

extension UpgradePlan: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .protocol, track: .protocol) }

    var gas: UInt64 { 10_000 }
    var turn: CheckTurn { .first }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        try Upgrades.check(self, in: state)
        for case .upgrade(let other) in context.earlier {
            throw .upgrade(.upgradeScheduled(version: other.version))
        }
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try Upgrades.schedule(self, of: context.proposal, at: context.block.now, in: &state)
    }
}

/// Drops the scheduled upgrade to a version before it is active.
struct UpgradeCancellation: DecisionRules {
    let version: Digest

    func need() -> DecisionNeed { DecisionNeed(group: .protocol, track: .protocol) }

    var gas: UInt64 { 10_000 }

    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? {
        earlier.contains(.cancelUpgrade(version)) ? .upgrade(version) : nil
    }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        Upgrades.isScheduled(version, in: state)
            ? nil : .upgrade(.upgradeNotScheduled(version: version))
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try Upgrades.cancel(version, by: context.proposal, in: &state)
    }
}
