/// Situations that expose one rule each, where in a mixture of faults other rules would make up for
/// it: what the mutation check goes through beside the swarm.
extension ScenarioTable {
    static let directed: [Scenario] = [
        hailstorm, unsynced, awayForEpochs, stalled, failures, slowNetwork, remoteSigner,
    ]

    static let hailstorm = Scenario(
        "hailstorm", "Power cuts in quick succession, while syncs are slow and messages get lost."
    ) { _, setting in
        var plan = WorldPlan(seed: setting.seed, validators: setting.validators ?? 4)
        plan.latency = 20
        plan.load = WorldPlan.Load(perSecondThousandths: 2_000)
        plan.faults = [
            .crashes(perMinuteThousandths: 20_000), .slowSyncs(100), .loss(permille: 100),
        ]
        // A file of the log that goes too early shows only if a crash comes before the next floor.
        plan.logSegmentBytes = 512
        plan.milliseconds = 20_000
        return plan
    }

    static let unsynced = Scenario(
        "unsynced", "Nodes die between a write of their log and its sync, and keep their word."
    ) { _, setting in
        var plan = WorldPlan(seed: setting.seed, validators: setting.validators ?? 4)
        (plan.latency, plan.blockInterval, plan.milliseconds) = (5, 50, 5_000)
        // Each record closes the file before it, so that pruning always has something to delete.
        plan.logSegmentBytes = 1
        // Counts that follow each other meet every kind of write that a view has.
        plan.faults = (0..<2 * plan.validators).map {
            .crashAt(.logAppended, node: $0 % plan.validators, count: 4 + $0)
        }
        return plan
    } judge: { outcome, judge in
        let planned = 2 * outcome.plan.validators
        judge.require(outcome.crashes == planned, "\(outcome.crashes) of \(planned) crashes came")
    }

    static let awayForEpochs = Scenario(
        "away", "Short epochs, lost messages, and a node that is away for several of them."
    ) { _, setting in
        var plan = WorldPlan(seed: setting.seed, validators: setting.validators ?? 5)
        plan.latency = 20
        plan.blockInterval = 100
        plan.epochs = WorldPlan.Epochs(length: 12, seats: plan.validators)
        plan.faults = [
            .loss(permille: 150),
            .crash(
                node: Int(setting.seed) % plan.validators, at: 2_000,
                downMilliseconds: 12_000),
        ]
        plan.milliseconds = 20_000
        return plan
    }

    static let stalled = Scenario(
        "stalled", "Threads stand still one by one, while their nodes catch up by ranges."
    ) { random, setting in
        var plan = WorldPlan(seed: setting.seed, validators: setting.validators ?? 4)
        (plan.latency, plan.blockInterval, plan.milliseconds) = (2, 20, 8_000)
        plan.followers = 3
        plan.load = WorldPlan.Load(perSecondThousandths: 4_000)
        plan.epochs = WorldPlan.Epochs(length: random.pick([8, 12, 16]), seats: plan.validators)
        // The chain has to go on meanwhile, so only the followers and one validator stall.
        plan.faults = (plan.validators - 1..<plan.nodes).map {
            .stalls(node: $0, millisecondsMax: random.pick([200, 500, 1_000]))
        }
        plan.faults.append(.jitter(random.within(1...20)))
        return plan
    } judge: { outcome, judge in
        judge.require(outcome.nodes.contains { $0.rangesReplayed > 0 }, "nobody fetched a range")
    }

    static let remoteSigner = Scenario(
        "remote-signer", "Remote signers crash and lose replies while their nodes fail over."
    ) { random, setting in
        var plan = WorldPlan(seed: setting.seed, validators: setting.validators ?? 4)
        (plan.latency, plan.blockInterval, plan.milliseconds) = (10, 100, 40_000)
        plan.epochs = WorldPlan.Epochs(length: 16, seats: plan.validators)
        plan.signerRowsMax = 16
        plan.faults = (0..<plan.validators).map { .remoteSigner(node: $0, lossPermille: 100) }
        plan.faults += [.lostLog(node: 0), .crashes(perMinuteThousandths: 2_000)]
        plan.faults += (1...8).map {
            .crash(node: 0, at: $0 * 4_000 + random.within(0...999), downMilliseconds: 50)
        }
        return plan
    } judge: { outcome, judge in
        judge.require(outcome.nodes.contains { $0.signerCrashes > 0 }, "no signer crashed")
        judge.require(outcome.nodes.contains { $0.lostSignerReplies > 0 }, "no reply was lost")
        judge.require(outcome.nodes.contains { $0.fencedRequests > 0 }, "no request was fenced")
        judge.require(outcome.evidence == 0, "a validator double-signed")
    }

    static let failures = Scenario(
        "failures", "Many transactions of few accounts, of which many fail."
    ) { _, setting in
        var plan = WorldPlan(seed: setting.seed, validators: setting.validators ?? 4)
        plan.load = WorldPlan.Load(
            perSecondThousandths: 20_000, invalidPermille: 300, accounts: 4)
        plan.milliseconds = 20_000
        return plan
    }

    static let slowNetwork = Scenario(
        "slow", "Messages take four times the timeouts, which must grow until blocks are final."
    ) { random, setting in
        var plan = WorldPlan(seed: setting.seed, validators: setting.validators ?? 4)
        plan.latency = random.within(6_000...8_000)
        plan.heals = false
        plan.milliseconds = 600_000
        return plan
    } judge: { outcome, judge in
        judge.require(
            outcome.height >= 3, "only \(outcome.height) heights in ten minutes", rule: "2.8")
    }
}
