import Chain
import Cryptography
import Ledger
import Texts

/// Why a validator is not elected, for its operator.
public struct AbsenceNotice: Hashable, Sendable {
    public enum Reason: String, Sendable {
        case jailed
        case leaving
        case withoutStake
        case outweighed
        case postponed
    }

    public let reason: Reason
    /// `jailed for downtime since 2026-11-21T16:40:12Z`.
    public let message: String
    /// What the operator can do about it, and from when on; nil where only waiting helps.
    public let advice: String?
    /// Whether it can do so now.
    public let isActionable: Bool

    public init(reason: Reason, message: String, advice: String?, isActionable: Bool) {
        self.reason = reason
        self.message = message
        self.advice = advice
        self.isActionable = isActionable
    }

    public init?(_ view: ValidatorView, _ chain: ChainDescription, _ dates: DeadlineDates) {
        guard let absence = view.absence else { return nil }
        switch absence {
        case .jailed(let jail, let since):
            self.init(jail, since: since, dates)
        case .leaving:
            self.init(
                reason: .leaving, message: "its operator has retired it", advice: nil,
                isActionable: false)
        case .withoutStake:
            self.init(
                reason: .withoutStake,
                message: "it has no self-bond, so none of its stake counts",
                advice: "add a self-bond from the operator account: althing stake delegate "
                    + "VALIDATOR AMOUNT --from NAME",
                isActionable: true)
        case .outweighed(let seats, let least):
            let amount = { chain.amountText(Amount($0)) }
            let rest = view.counted < view.weight ? " so far, of \(amount(view.weight))" : ""
            self.init(
                reason: .outweighed,
                message: "the \(seats) seats require at least \(amount(least)), and its active "
                    + "stake is \(amount(view.counted))" + rest,
                advice: "add self-bond or delegations: althing stake delegate VALIDATOR AMOUNT "
                    + "--from NAME",
                isActionable: true)
        case .postponed:
            self.init(
                reason: .postponed,
                message: "new validators are limited to less than a third of the voting power per "
                    + "election, and others ranked higher",
                advice: nil, isActionable: false)
        }
    }

    init(_ jail: Jail, since: Timestamp?, _ dates: DeadlineDates) {
        let start = since.map { " since \(TimeText.print(dates.date(of: $0)))" } ?? ""
        let command =
            switch jail.reason {
            case .downtime: "the operator can unjail it: althing validator unjail"
            case .equivocation:
                "the operator can run `validator rotate-key` and then unjail it: althing "
                    + "validator unjail"
            }
        let isOver = dates.isPast(jail.until)
        // A restart jails with the reason `downtime`, but records no offence.
        let isExcluded = jail.reason == .downtime && since == nil
        let cause = isExcluded ? "by a chain restart" : "for \(jail.reason.name)"
        self.init(
            reason: .jailed, message: "jailed \(cause)\(start)",
            advice: (isOver ? "now " : "from \(TimeText.print(dates.date(of: jail.until))), ")
                + command,
            isActionable: isOver)
    }
}
