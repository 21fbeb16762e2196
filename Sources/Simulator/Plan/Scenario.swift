import Chain

/// A named simulation: what happens, and what must come out of it beside the rules that hold for
/// all (<doc:Simulator#Scenarios>).
///
/// One entry in `ScenarioTable` for each; a seed varies what the plan leaves to chance.
public struct Scenario: Sendable {
    /// As in <doc:Simulator#Scenarios>: `S15`.
    public let name: String
    /// What it proves, in one sentence.
    public let title: String
    private let makePlan: @Sendable (inout SeededRandom, Setting) -> WorldPlan
    private let judgeOutcome: @Sendable (Outcome, inout Judge) -> Void

    /// What the person who runs a scenario may choose.
    public struct Setting: Sendable {
        public var seed: UInt64
        /// nil: what the scenario thinks best.
        public var validators: Int?
        /// nil: the scenario's own, or else what the seed draws.
        public var revision: Revision?

        public init(seed: UInt64, validators: Int? = nil, revision: Revision? = nil) {
            self.seed = seed
            self.validators = validators
            self.revision = revision
        }
    }

    /// - Parameters:
    ///   - plan: makes the plan of a seed.
    ///   - judge: says what criteria the outcome must meet.
    init(
        _ name: String, _ title: String,
        plan: @escaping @Sendable (inout SeededRandom, Setting) -> WorldPlan,
        judge: @escaping @Sendable (Outcome, inout Judge) -> Void = { _, _ in }
    ) {
        self.name = name
        self.title = title
        makePlan = plan
        judgeOutcome = judge
    }

    public func plan(_ setting: Setting) -> WorldPlan {
        var random = SeededRandom(seed: setting.seed, purpose: name)
        var plan = makePlan(&random, setting)
        plan.revision = setting.revision ?? plan.revision
        return plan
    }

    /// What is wrong with an outcome: the rules for all, and this scenario's own criterion.
    public func violations(of outcome: Outcome) -> [Violation] {
        var judge = Judge(name, of: outcome)
        judgeOutcome(outcome, &judge)
        return judge.violations
    }
}
