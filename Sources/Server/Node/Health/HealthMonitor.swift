import API
import APIServer
import Chain
import Cryptography
import Host
import Ledger
import Logging
import Networking
import Replica
import ServiceLifecycle
import Storage
import Synchronization

/// Assesses a node's health (`HealthJSON`) for the probe, the metrics and the log.
final class HealthMonitor: Sendable {
    /// What is too expensive to read for every request.
    private struct Survey {
        var absence: AbsenceNotice?
        var upgrades: [PendingUpgrade] = []
        var isUnverified = false
    }

    /// Each of these means that the node is not effectively voting.
    private static let obstacles: [HealthCause] = [
        .started, .genesis, .behind, .peers, .version, .halt, .watching, .signerDown,
        .missingVotes,
    ]

    private let parts: AccessParts
    private let trust: HistoryTrust
    private let identity: ValidatorIdentity
    private let survey = Mutex(Survey())

    init(_ parts: AccessParts, _ trust: HistoryTrust, _ identity: ValidatorIdentity) {
        self.identity = identity
        self.parts = parts
        self.trust = trust
        parts.metrics.update { $0.isHistoryVerified = trust.isVouched }
    }

    var current: HealthJSON {
        let (status, survey) = (parts.status(), survey.withLock { $0 })
        let validator = ValidatorHealth(parts, identity)
        var problems = signingProblems(status) + nodeProblems(status, survey)
        // An old state says nothing about today's keys, jails or proposals.
        if !problems.has(.behind) {
            problems += validator?.problems ?? [unregistered].compactMap(\.self)
            problems += survey.absence.map { [$0.problem] } ?? []
            problems += survey.upgrades.flatMap(\.problems)
        }
        if problems.has(.genesis) { problems = problems.map(\.beforeLaunch) }
        return HealthJSON(
            role: parts.signing.isStandby ? "standby" : validator != nil ? "validator" : "follower",
            shouldVote: validator?.shouldVote ?? false,
            voting: status.validatorIndex != nil && !Self.obstacles.contains(where: problems.has),
            problems: problems)
    }

    /// A node that is paired with a signer is meant to be more than a follower.
    private var unregistered: HealthJSON.Issue? {
        guard let signer = parts.signing.remote?.connection else { return identity.lostSigner }
        guard signer.lastStatus != nil else { return nil }
        return .init(
            .notElected, "No validator is registered with the remote signer's keys.",
            advice: "Check signer.remote, or register with `validator create`.")
    }

    private func signingProblems(_ status: NodeStatus) -> [HealthJSON.Issue] {
        var problems: [HealthJSON.Issue] = []
        if let failure = parts.signing.remote?.connection.failure {
            problems.append(
                .init(.signerDown, "The remote signer \(failure.message).", advice: failure.advice))
        }
        if parts.signing.remote?.connection.isKeyInUse == true {
            problems.append(
                .init(
                    .keyInUse,
                    "The chain has a vote that is not in the signer's record: another host uses "
                        + "the key, or the signer runs on an old copy of its directory."))
        }
        if let problem = parts.signing.remote?.connection.keyProblem {
            problems.append(.init(.signerKey, "The remote signer's HSM has failed: \(problem)."))
        }
        if let problem = parts.signing.keys?.problem {
            problems.append(.init(.keyUnreadable, "Cannot load a consensus key: \(problem)."))
        }
        if status.isWatching {
            problems.append(.init(.watching, "Checking for a duplicate signer before voting."))
        }
        return problems
    }

    private func nodeProblems(_ status: NodeStatus, _ survey: Survey) -> [HealthJSON.Issue] {
        let validators = parts.view.current.instance.validators.count
        var problems = ReadinessJSON(status, validatorCount: validators, isVerbose: true).problems
        if status.haltedAt != nil, status.halt == nil {
            // Lag and old blocks are only consequences.
            return problems.filter { $0.cause == HealthCause.halt.rawValue }
                .map { .init(.halt, $0.message, advice: HealthCause.haltHeight.advice) }
        }
        if let halt = status.halt {
            problems.removeAll { $0.cause == HealthCause.halt.rawValue }
            problems.insert(.init(.halt, halt.message, advice: halt.advice), at: 0)
        }
        if parts.fetching.blockedAt.withLock({ $0 }) == status.height {
            let message =
                "The node cannot sync: no peer serves the next block, and state sync needs a "
                + "recent checkpoint."
            problems.insert(.init(.checkpointMissing, message), at: 0)
        } else if survey.isUnverified {
            let message =
                "No recent checkpoint vouches for this node's history, so former validators "
                + "could have forged it (a long-range attack)."
            problems.append(.init(.historyUnverified, message))
        }
        if let failure = parts.blocks.tables.database.treeStatus.failure {
            problems.append(
                .init(
                    .treeUnwritable,
                    "Memory use grows, because the tree files cannot be written to \(failure)."))
        }
        // Each explains a stall better than a list of the validators that seem to be offline.
        let isStalled = problems.has(.finality) && !problems.has(.halt)
        let causes = [parts.clockProblem, isStalled ? missingBlock : nil].compactMap(\.self)
        if parts.isHeadInFuture,
            let index = problems.firstIndex(where: { $0.cause == HealthCause.finality.rawValue })
        {
            problems[index] = .init(
                .finality, problems[index].message, advice: "See the problem `clock`.")
        }
        problems.insert(contentsOf: causes, at: isStalled ? 0 : problems.count)
        if let height = parts.machinery.haltHeight {
            problems.append(.init(.haltHeight, "The node will stop after block \(height)."))
        }
        return problems
    }

    private var missingBlock: HealthJSON.Issue? {
        let current = parts.view.current
        // After a restart, the record's last votes can be for blocks that it dropped.
        let isInEpoch = parts.signing.history?.lastVote(in: current.instance.id) != nil
        guard parts.genesis.continuation == nil || isInEpoch else { return nil }
        let isMissing = parts.signing.history?.lacksFinalizedBlock(
            after: (current.instance.epoch, current.instance.lastView(at: current.head)),
            in: parts.blocks)
        guard isMissing == true else { return nil }
        return .init(
            .blocksMissing,
            "This validator voted to finalize a block after block \(current.head.height), which "
                + "the node lacks and no peer has supplied.")
    }

    /// Refreshes the survey and writes the log, once a second until the node stops.
    func run(_ node: NodeAccess) async {
        await cancelWhenGracefulShutdown { [self] in
            var (trust, upgrades, log, start) = (trust, UpgradeWatch(), HealthLog(), StartLog())
            var version = Queries.protocolVersion(over: parts.view.current.snapshot)
            repeat {
                let (status, state) = (parts.status(), parts.view.current.snapshot.forOthers())
                let isSynced = !status.isSyncing && status.lag <= NodeStatus.lagMax
                parts.signing.keys?.reload()
                trust.update(parts, isSynced: isSynced)
                parts.metrics.update { [trust] in $0.isHistoryVerified = trust.isVouched }
                let next = Survey(
                    absence: await node.absence(after: status),
                    upgrades: upgrades.pending(over: state, parts.epochs.software),
                    isUnverified: trust.isUnverified)
                survey.withLock { $0 = next }
                announce(Queries.protocolVersion(over: state), after: &version)
                let (health, validator) = (current, ValidatorHealth(parts, identity))
                let problems = health.problems
                for line in start.note(health, on: parts.genesis.chainID, at: status.height) {
                    parts.machinery.logger.notice("\(line)")
                }
                if let validator { identity.remember(validator.record.consensusKey) }
                reportToSigner(status, problems, validator)
                for line in log.note(problems, at: MonotonicClock.now()) {
                    parts.machinery.logger.log(
                        level: line.level, "\(line.message)", metadata: line.metadata)
                }
            } while (try? await Task.sleep(for: .seconds(1))) != nil
        }
    }

    private func reportToSigner(
        _ status: NodeStatus, _ problems: [HealthJSON.Issue], _ validator: ValidatorHealth?
    ) {
        guard let signer = parts.signing.remote else { return }
        parts.network.setDialsValidators(signer.connection.failsOver)
        var report = NodeReport()
        report.height = status.height
        report.isSynced = ![.started, .behind, .version, .halt].contains(where: problems.has)
        report.isWatching = status.isWatching
        report.hasQuorum = true
        validator?.add(to: &report, status)
        let isObserving =
            report.isSynced && status.peerCount > 0
            && parts.metrics.current.liveBlocks >= Replica.watchedBlocksMin
        signer.report.withLock { [report] in $0 = (report, isObserving) }
    }

    private func announce(_ version: ProtocolVersion, after previous: inout ProtocolVersion) {
        guard version != previous else { return }
        previous = version
        let name = Revision(version: version.hash)?.name ?? version.hash.hex
        parts.machinery.logger.notice(
            "Protocol version \(name) is active.", metadata: ["epoch": "\(version.since)"])
    }

    var metrics: [MetricFamily] {
        let health = current
        let causes = HealthCause.allCases.map(\.rawValue)
        let upgrades = survey.withLock { $0.upgrades }.map {
            MetricSample(
                .init(1),
                labels: [
                    ("proposal", "\($0.proposal)"), ("version", $0.name), ("stage", $0.stage),
                    ("supported", "\($0.isSupported)"),
                ])
        }
        return [
            .flag("health_should_vote", "1 while the validator has a seat.", health.shouldVote),
            .flag("health_voting", "1 while the validator is voting.", health.voting),
            MetricFamily(
                name: "health_problem", help: "1 while /healthz reports this cause.",
                content: .gauge(health.samples(of: causes))),
            MetricFamily(
                name: "upgrade_pending", help: "1 for each proposed or scheduled upgrade.",
                content: .gauge(upgrades)),
        ]
    }
}

extension [HealthJSON.Issue] {
    fileprivate func has(_ cause: HealthCause) -> Bool { contains { $0.cause == cause.rawValue } }
}

extension HealthJSON.Issue {
    /// The other operators need not have started their nodes yet.
    fileprivate var beforeLaunch: Self {
        let expected: [HealthCause] = [.peers, .validatorsUnreachable]
        guard expected.contains(where: { $0.rawValue == cause }) else { return self }
        return Self(cause: cause, isCritical: false, message, advice: advice)
    }
}

extension HealthJSON {
    /// One sample per cause: 1 if it is among the problems, otherwise 0.
    package func samples(of causes: [String]) -> [MetricSample] {
        causes.map { cause in
            MetricSample(
                .init(problems.contains { $0.cause == cause } ? 1 : 0), labels: [("cause", cause)])
        }
    }
}

extension AbsenceNotice {
    fileprivate var problem: HealthJSON.Issue {
        // Unjailing a validator that still cannot vote only earns a longer term.
        let caution = reason == .jailed ? "Fix any other problem first; " : ""
        return .init(
            reason == .jailed ? .jailed : .notElected, "This validator is not elected: \(message).",
            advice: advice.map { caution + $0 })
    }
}
