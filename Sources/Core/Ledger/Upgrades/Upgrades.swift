import Chain
import Cryptography
import StateTree

/// New rules that come into force when the validators are ready for them, and never stop the chain.
///
/// A decision schedules one upgrade at most. Validators signal in their blocks which version they
/// are ready for; what each seat last signalled counts. At each start of an epoch within the window
/// the version becomes active if ready·5 ≥ 4·total, by the power of the set that begins. A window
/// that ends without this is followed by another of its length, twice; then the upgrade is dropped.
/// Until it is active another decision can drop it.
public enum Upgrades {
    /// What the block after the state carries: the number and name of its rules.
    static func version(in state: State) -> ProtocolVersion {
        state.read(.upgrades(.version)) ?? .initial
    }

    /// The rules of the block after the state; nil for those that this software does not have.
    static func revision(in state: State) -> Revision? {
        let version = version(in: state)
        if let revision = Revision(version: version.hash) { return revision }
        // Versions that only development chains are told of have the rules of before.
        return revision(before: version.since, in: state)
    }

    /// The rules of the last block. Queries check them before they read a newer version's records,
    /// because their reads define the proof format.
    static func recordedRevision(in state: State) -> Revision {
        let history: RevisionHistory? = state.read(.revisions)
        guard let version = history?.changes.last?.version else { return .one }
        return Revision(version: version) ?? .newest
    }

    /// The rules that an epoch has or had.
    static func revision(of epoch: Epoch, in state: State) -> Revision? {
        epoch >= version(in: state).since
            ? revision(in: state) : revision(before: epoch.advanced(by: 1), in: state)
    }

    private static func revision(before epoch: Epoch, in state: State) -> Revision? {
        let history: RevisionHistory = state.read(.revisions) ?? RevisionHistory()
        return Revision(version: history.version(of: epoch.lowered(by: 1)))
    }

    /// The first block of new rules writes down since when they hold, and what they expect to find.
    /// The block before, which decided for them, is still one of the old rules: a node that does
    /// not know the new ones has to agree to it before it stops.
    static func beginEpoch(_ context: BlockContext, in state: inout State) {
        let version = version(in: state)
        guard version.since == context.epoch, context.revision >= .two,
            Revision(version: version.hash) == context.revision
        else { return }
        let history: RevisionHistory? = state.read(.revisions)
        guard history?.changes.last?.version != version.hash else { return }
        begin(context.revision, at: context, in: &state)
    }

    static func begin(_ revision: Revision, at block: BlockContext, in state: inout State) {
        var history: RevisionHistory = state.read(.revisions) ?? RevisionHistory()
        // A chain may skip versions, and then needs the migrations of all of them.
        let previous = history.changes.last.flatMap { Revision(version: $0.version) } ?? .one
        history.append(revision, since: block.epoch)
        state.write(.revisions, history)
        if revision.remembersEndedStreams, !previous.remembersEndedStreams {
            Streams.restoreEndedAccounts(in: &state)
        }
        guard var parameters: Parameters = state.read(.parameters) else { return }
        parameters.revision = revision
        if revision.hasSecondCall, !previous.hasSecondCall, block.height > .genesis {
            // An upgrade must not change how a community decides; that takes a constitution vote.
            try? parameters.set(.general(.secondCall), to: .integer(0))
        }
        state.write(.parameters, parameters)
        if previous == .one { Staking.beginRevisionTwo(at: block, parameters, in: &state) }
        if !previous.countsStakePerPosition {
            let clock = StakeClock(block, parameters)
            for record: ValidatorRecord in state.values(in: .validators, limit: .max) {
                CountedStake.startIndex(of: record.operatorAddress, clock, in: &state)
            }
        }
        if revision.honoursEarlierPause,
            let pause = Pauses.table(in: state).entry(stopping: .contracts, revision)
        {
            Pauses.stopContractClock(for: nil, until: pause.until, at: block, in: &state)
        }
        if !previous.suspendsOpeningDelay {
            OpeningDelay.followPauses(replacing: .none, at: block, in: &state)
        }
        if revision.requiresCommitteeDelay {
            Decisions.store(Decisions.parameters(in: state, revision), in: &state)
        }
        if revision.barsCommitteeRepresentatives, !previous.barsCommitteeRepresentatives {
            Representation.removeFromElectedCommittees(at: block, in: &state)
        }
        if revision.countsOpenBusiness, !previous.countsOpenBusiness {
            CountedRange.beginCounting(in: &state)
        }
    }

    // MARK: Steps of a block

    /// Writes down what the block's leader signals; an empty header takes it back.
    static func take(_ context: BlockContext, in state: inout State) {
        let key = StateKey.upgrades(.readiness(context.epoch))
        let old: ReadinessTable? = state.read(key)
        guard old != nil || context.readiness != nil else { return }
        var table = old ?? ReadinessTable()
        guard table.version(of: context.proposer) != context.readiness else { return }
        table.set(context.readiness, of: context.proposer)
        write(table, of: context.epoch, in: &state)
    }

    private static func write(_ table: ReadinessTable, of epoch: Epoch, in state: inout State) {
        state.write(.upgrades(.readiness(epoch)), table, removingIf: table.signals.isEmpty)
    }

    /// The last block of an epoch decides about the rules of the next one.
    ///
    /// - Parameters:
    ///   - epoch: the one that ends.
    ///   - next: the set of the one that begins.
    static func endEpoch(_ epoch: Epoch, next: ValidatorSet, in state: inout State) {
        let beginning = epoch.advanced(by: 1)
        let old: ReadinessTable? = state.read(.upgrades(.readiness(epoch)))
        var table = ReadinessTable()
        if let old {
            state.remove(.upgrades(.readiness(epoch)))
            if let set = Epochs.validators(of: epoch, in: state) {
                table = old.moved(from: set, to: next)
            }
        }
        guard let upgrade: ScheduledUpgrade = state.read(.upgrades(.upgrade)) else { return }
        // Signals of other versions are nobody's concern.
        table = ReadinessTable(
            signals: table.signals.filter { $0.version == upgrade.plan.version })
        let isDecided = decide(upgrade, table, at: beginning, of: next, in: &state)
        if !isDecided, !table.signals.isEmpty {
            write(table, of: beginning, in: &state)
        }
    }

    /// Whether the upgrade is over, active or dropped.
    private static func decide(
        _ scheduled: ScheduledUpgrade, _ table: ReadinessTable, at epoch: Epoch,
        of set: ValidatorSet, in state: inout State
    ) -> Bool {
        var upgrade = scheduled
        guard epoch >= upgrade.firstEpoch else { return false }
        let ready = table.power(readyFor: upgrade.plan.version, in: set)
        let isTimed = upgrade.plan.isTimed
        if isTimed || epoch <= upgrade.lastEpoch, UInt128(ready) * 5 >= UInt128(set.totalPower) * 4
        {
            let before = version(in: state)
            let version = ProtocolVersion(
                // A chain has fewer upgrades than this number has values.
                number: before.number == .max ? .max : before.number + 1,
                hash: upgrade.plan.version, since: epoch)
            state.write(.upgrades(.version), version)
            state.remove(.upgrades(.upgrade))
            state.emit(.governance(.upgradeActivated(upgrade.proposal, version)))
            return true
        }
        let now = Staking.start(of: epoch, in: state)
        guard isTimed ? now >= upgrade.windowEnd : epoch >= upgrade.lastEpoch else { return false }
        guard upgrade.postponements < ScheduledUpgrade.postponementsMax else {
            state.remove(.upgrades(.upgrade))
            state.emit(
                .governance(
                    .upgradeDropped(upgrade.proposal, version: upgrade.plan.version)))
            return true
        }
        upgrade.postponements += 1
        openWindow(&upgrade, after: epoch, now, in: state)
        state.write(.upgrades(.upgrade), upgrade)
        state.emit(
            .governance(
                .upgradePostponed(
                    upgrade.proposal, firstEpoch: upgrade.firstEpoch, lastEpoch: upgrade.lastEpoch))
        )
        return false
    }
}
