import Chain

extension GovernanceKinds {
    /// From protocol version 3.
    static let community: [KindJSON] = [
        KindJSON(
            "budget", "budget", "Fund a manager who can then pay anyone without another vote.",
            .treasury, nil, spendRule,
            [
                .account("manager", "the manager, usually a committee or multisig"), .asset,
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

    /// From protocol version 4.
    static let committees: [KindJSON] = [
        KindJSON(
            "election", "electCommittee", "Elect a committee from self-nominated candidates.",
            .people, nil, membershipRule,
            [
                committeeName, count("seats", "the number of seats"),
                count("threshold", "the approvals that a motion needs; a majority of the seats"),
                term,
            ]),
        KindJSON(
            "appoint", "appointCommittee", "Create an elected committee, or replace its members.",
            .people, nil, membershipRule,
            [
                committeeName,
                .list("members", "the members", 1...Roster.membersMax, [.account("", "a member")]),
                count("threshold", "the approvals that a motion needs"), term,
            ]),
    ]

    /// From protocol version 6.
    static let oversight: [KindJSON] = [
        KindJSON(
            "suspend", "suspendCommittee",
            "Hold an elected committee's waiting motions, and suspend it for 60 days.", .people,
            .spendSmall, "as for a recall", [committeeName])
    ]

    /// From protocol version 7.
    static let polls: [KindJSON] = [
        KindJSON(
            "charter", "amendCharter",
            "Amend the community's charter: `gov propose text --charter`.",
            .protocol, .constitution, "always", []),
        KindJSON(
            "poll", "approvalPoll", "Hold a poll in which several options can win.", .general,
            .text, "always",
            [
                .list("options", "the options", 2...ApprovalTally.optionsMax, [label]),
                count("winners", "the most options that can win", max: ApprovalTally.optionsMax),
            ]),
        KindJSON(
            "round", "fundingRound", "Fund the most approved bids that fit a budget.", .treasury,
            nil, "as for a spend of the whole budget",
            [
                .asset, .amount("budget", "the most that the winners get together"),
                .list(
                    "bids", "the bids", 1...ApprovalTally.optionsMax,
                    [
                        label, .account("recipient", "the recipient"),
                        .amount("amount", "the amount"),
                        span("over", "the period of a stream; 0 pays at once", required: false),
                    ]),
            ]),
    ]

    private static let membershipRule =
        "the strictest of people and the tracks that gave the committee its funds and roles"
    private static let committeeName = text(
        "name", "the committee's name: lowercase letters, digits and hyphens",
        Committee.nameBytesMax, required: true)
    private static let term = FieldJSON(
        name: "term", type: .duration, description: "the term of office; 0 for no limit",
        unit: "ms", required: false, min: "0", max: String(Committee.termMax))

    private static func count(_ name: String, _ text: String, max: Int = Roster.membersMax)
        -> FieldJSON
    {
        FieldJSON(name: name, type: .integer, description: text, min: "1", max: String(max))
    }

    private static let label = text(
        "label", "a unique name", ProposalOption.labelBytesMax, required: true)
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
