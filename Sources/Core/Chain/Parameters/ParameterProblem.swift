/// A rule that a set of parameters breaks.
public struct ParameterProblem: Error, Hashable, Sendable, CustomStringConvertible {
    public enum Rule: Hashable, Sendable {
        case unknown
        /// The value must have this form.
        case number, ratio
        case bounds(ParameterValue, least: ParameterValue, most: ParameterValue)
        /// Compared with another parameter.
        case above(String), aboveHalf(String), aboveTwice(String), below(String)
        /// Less than a vote of this period and its delay take.
        case belowVote(period: String)
        /// An epoch may last too long.
        case epochLength
        /// A deposit of so many base units is too great a part of the supply.
        case deposit(UInt64)
    }

    /// The parameter's name, as it was given.
    public let parameter: String
    public let rule: Rule

    public init(_ parameter: String, _ rule: Rule) {
        self.parameter = parameter
        self.rule = rule
    }

    public var description: String { "\(parameter): \(message)" }

    /// What a genesis is refused for.
    public var message: String {
        switch rule {
        case .unknown: "unknown parameter"
        case .number: "the value must be a number"
        case .ratio: "the value must be a ratio"
        case .bounds(let value, let least, let most):
            "\(value) is outside the range \(least)...\(most)"
        case .above(let other): "is above \(other)"
        case .aboveHalf(let other): "is above half of \(other)"
        case .aboveTwice(let other): "is above twice \(other)"
        case .below(let other): "is below \(other)"
        case .belowVote(let period): "is below \(period) + Delay"
        case .epochLength: "an epoch may last longer than 6 hours"
        case .deposit(let amount):
            "times gov.depositBase is \(amount), above 0.1 % of the supply"
        }
    }

    /// What a proposal is refused for: the word for the rule, and whom it is about.
    var facts: [Fact] {
        let broken = Fact("broken", .parameter(parameter))
        func rule(_ word: String) -> Fact { Fact("rule", .word(word)) }
        func compared(_ word: String, with other: String) -> [Fact] {
            [rule(word), broken, Fact("other", .parameter(other))]
        }
        return switch self.rule {
        case .unknown: [rule("unknown")]
        case .number: [rule("number")]
        case .ratio: [rule("ratio")]
        case .bounds(let value, let least, let most):
            [rule("bounds"), broken]
                + [("value", value), ("least", least), ("most", most)].map {
                    Fact($0, .setting($1, of: parameter))
                }
        case .above(let other): compared("above", with: other)
        case .aboveHalf(let other): compared("aboveHalf", with: other)
        case .aboveTwice(let other): compared("aboveTwice", with: other)
        case .below(let other): compared("below", with: other)
        case .belowVote(let period): compared("belowVote", with: period)
        case .epochLength: [rule("epochLength"), broken]
        case .deposit(let amount):
            [rule("deposit"), broken, Fact("deposit", .amount(Amount(amount)))]
        }
    }
}
