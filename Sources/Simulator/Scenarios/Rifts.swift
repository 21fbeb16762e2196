/// Views that have both a notarization and a nullification (S07).
extension PartitionScenarios {
    /// In odd seeds no proposal has a justification: what it rests on must be asked for.
    static let bothCertificates = Scenario(
        "S07b",
        "One node certified a view that the others gave up, and the next leader builds on either."
    ) { random, setting in
        var plan = setting.plan(validators: random.pick([4, 7]), milliseconds: 120_000)
        for (index, start) in stride(from: 5_000, to: 110_000, by: 15_000).enumerated() {
            plan.faults.append(
                .scripted(
                    .bothCertificates(
                        at: UInt64(start) + random.below(2_000 as UInt64),
                        isReverse: index % 2 == 1)))
        }
        if setting.seed % 2 == 1 { plan.faults += plan.bareProposals }
        return plan
    } judge: { outcome, judge in
        let plan = outcome.plan
        let isBare = plan.hasBareProposals
        let wanted = plan.faults.count { fault in
            if case .scripted(.bothCertificates) = fault { true } else { false }
        }
        let rifts = outcome.timeline.rifts
        judge.require(
            rifts.count == wanted && rifts.contains(where: \.isReverse),
            "\(rifts.count) views of \(wanted) were to have both certificates")
        judge.require(
            !isBare || outcome.timeline.happened >= wanted,
            "\(outcome.timeline.happened) justifications were withheld")
        for rift in rifts { check(rift, isBare: isBare, outcome, &judge) }
        judge.requireHeal()
    }

    private static func check(
        _ rift: Timeline.Rift, isBare: Bool, _ outcome: Outcome, _ judge: inout Judge
    ) {
        let view = rift.view
        let timeline = outcome.timeline
        guard let next = timeline.proposals.first(where: { $0.at > rift.at && $0.view > view })
        else { return judge.fail("nothing was proposed after view \(view)") }
        // Both certificates are there: only by one of them does a node come into the next view.
        // A node must get there without the proposal, so before the proposal arrives. It cannot
        // always get there before the proposal is sent: the leader's own vote may complete the
        // certificate, and the leader proposes while that vote is still in flight.
        let arrival = next.at + outcome.plan.latency * WorldPlan.nanosecondsPerMillisecond
        for node in outcome.honest {
            let left = timeline.entries.first { $0.node == node && $0.view > view }
            judge.require(
                left.map { $0.at < arrival } ?? false,
                "node \(node) is in view \(view) when the next proposal arrives")
        }
        judge.require(
            next.view == view + 1 && (next.parentView == view) == rift.isReverse,
            "view \(next.view) builds on \(next.parentView), next to \(view)")
        judge.require(
            rift.isReverse || !timeline.commits.contains { $0.view == view },
            "view \(view) is final and was passed over")
        let final = timeline.commits.first { $0.view > view }?.view ?? 0
        judge.require(
            final <= view + (isBare ? 2 : 1) && final > view,
            "after view \(view) view \(final) is the next final one")
        guard !isBare else { return }
        for node in outcome.honest {
            let isAccepted = timeline.signings.contains {
                $0.node == node && $0.view == next.view && !$0.isNullify
            }
            judge.require(isAccepted, "node \(node) did not accept view \(next.view)")
        }
    }
}
