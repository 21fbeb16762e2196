import Chain

/// Strangers with a seat and next to no power, who vote and never lead.
enum IdlerScenarios {
    static let all = [strangers]

    /// Four have nearly all of the power. Where turns follow seats, sixteen of twenty views time
    /// out, and the timeouts grow with them: that is what a chain of revision one has to show here.
    private static let strangers = Scenario(
        "S53", "Sixteen with hardly any power vote and never lead: nearly every view has its block."
    ) { random, setting in
        var plan = setting.plan(validators: 20, milliseconds: 60_000)
        plan.heals = false
        let nodes = Array(0..<plan.validators).shuffled(using: &random)
        let strangers = nodes.dropFirst(4)
        plan.powers = (0..<plan.validators).map { strangers.contains($0) ? 1 : 1_000 }
        plan.corrupted = strangers.map { Corruption(node: $0, behaviour: "idler") }
        return plan
    } judge: { outcome, judge in
        let plan = outcome.plan
        let heights = outcome.timeline.height(at: plan.milliseconds)
        judge.requireNoTimeouts(but: plan.corrupted.map(\.node))
        // Without strangers it is two blocks a second.
        if plan.revision >= .two {
            judge.require(heights >= 105, "only \(heights) heights")
        } else {
            judge.require(heights <= 30, "as many as \(heights) heights")
        }
    }
}
