import Chain

extension GovernanceKinds {
    /// From protocol version 3.
    static let community: [KindJSON] = [
        KindJSON(
            "budget", "budget", "Fund a manager who can then pay anyone without another vote.",
            .treasury, nil, spendRule,
            [
                .account("manager", "the manager, usually a multisig"), .asset,
                .amount("amount", "the total"),
                span("over", "the period over which the funds become available", required: false),
                expires,
            ]),
        KindJSON(
            "grant", "grant", "Fund milestones that a reviewer approves.", .treasury, nil,
            spendRule,
            [
                .account("recipient", "the recipient"), .account("reviewer", "the reviewer"),
                .list(
                    "milestones", "the milestones, in order", 1...StreamSchedule.tranchesMax,
                    [
                        text("label", "the name", Milestone.labelBytesMax, required: true), .asset,
                        .amount("amount", "the amount"),
                        span("after", "the time until it can be paid", required: false),
                    ]), expires,
            ]),
        KindJSON(
            "vesting", "vesting", "Give tokens irrevocably; they can be staked while they vest.",
            .treasury, nil, spendRule,
            [
                .account("recipient", "the recipient"), .amount("amount", "the total"),
                span("cliff", "the time until the first claim", required: false),
                span("over", "the vesting period"),
            ]),
        KindJSON(
            "describe", "describe", "Replace the community's name, statement and link.", .general,
            .parameter, "always",
            [
                text("name", "the community's name", PublicProfile.nameBytesMax),
                text("statement", "its purpose", PublicProfile.statementBytesMax),
                text("link", "an https URL", PublicProfile.linkBytesMax),
            ]),
    ]

    private static let expires = span("expires", "the time until unspent funds return")

    private static func span(_ name: String, _ text: String, required: Bool = true) -> FieldJSON {
        FieldJSON(
            name: name, type: .duration, description: text, unit: "ms", required: required,
            min: required ? "1" : "0", max: String(StreamSchedule.spanMax))
    }

    private static func text(_ name: String, _ text: String, _ limit: Int, required: Bool = false)
        -> FieldJSON
    {
        FieldJSON(
            name: name, type: .text, description: text, required: required, bytesMax: Number(limit))
    }
}
