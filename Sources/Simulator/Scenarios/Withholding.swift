import Chain

/// Leaders that keep one validator from a block which the others have, while nobody can do without
/// that one: less than a third of the power, silent but for this.
enum WithholdingScenarios {
    static let all = [repeated, phantoms]

    /// Of four, three are a quorum.
    private static let repeated = Scenario(
        "repeated",
        "A leader names what it gives to nobody, again and again: others give the block."
    ) { _, setting in
        var plan = setting.plan(validators: 4, milliseconds: 30_000)
        plan.load.perSecondThousandths = 8_000
        plan.corrupted = [
            Corruption(node: Int(setting.seed) % plan.validators, behaviour: "repeater")
        ]
        return plan
    } judge: { outcome, judge in
        judge.requireShare(percent: 50)
        judge.requireHeal()
        let missing = outcome.honest.reduce(0) { $0 + outcome.nodes[$1].missingTransactions }
        judge.require(missing >= 10, "\(missing) transactions were missing")
    }

    /// Most leaders have next to no power, and half and more of the coming views. Three of the four
    /// others and one of them are a quorum; without any of them it takes all four.
    private static let phantoms = Scenario(
        "phantoms", "Leaders vote for blocks that do not exist: what exists is asked for first."
    ) { random, setting in
        var plan = setting.plan(validators: 10, milliseconds: 120_000)
        // Later on turns follow the power.
        plan.revision = .one
        let nodes = Array(0..<plan.validators).shuffled(using: &random)
        let phantoms = nodes.prefix(plan.validators * 6 / 10)
        plan.powers = (0..<plan.validators).map { phantoms.contains($0) ? 1 : 10 }
        plan.corrupted = phantoms.map { Corruption(node: $0, behaviour: "phantom") }
        // A phantom's view costs a leader's timeout, and they grow where few views are final.
        plan.progressHeights = 4
        return plan
    } judge: { outcome, judge in
        let made = outcome.timeline.height(at: outcome.plan.milliseconds)
        judge.require(made >= 20, "only \(made) heights")
    }
}
