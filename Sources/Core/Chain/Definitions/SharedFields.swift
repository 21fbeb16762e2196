// The fields and types that the definitions of actions share.

extension ActionFields {
    static let funds: ActionFields = ["asset": .u64, "amount": .u64]
    static let motionVote: ActionFields = ["motion": .u64, "contentHash": .hash]
    static let provenKey: ActionFields = ["consensusKey": .hash, "proof": .fixed(64)]
    static let custody: ActionFields = ["signers": .signers, "guardians": .optional(.guardians)]
    static let roster: ActionFields = [
        "members": .list(.address, max: Roster.membersMax), "threshold": .u8,
    ]
    static let namedRoster = (["name": .committeeName] as ActionFields).then(roster)

    static let draft: ActionFields = [
        "title": .text(max: ProposalDraft.titleBytesMax),
        "body": .text(max: ProposalDraft.bodyBytesMax),
        "actions": .list(.action(in: .proposal), max: ProposalDraft.decisionsMax),
        "conditions": .list(.condition, max: ProposalCondition.countMax), "deposit": .u64,
    ]
    static let submission = draft.then(["documents": .documents, "options": .options])

    static let newAsset: ActionFields = [
        "name": .text(max: AssetCreation.nameBytesMax), "symbol": .text(max: Asset.symbolBytesMax),
        "decimals": .u8,
    ]
    static let publicProfile: ActionFields = [
        "name": .text(max: PublicProfile.nameBytesMax),
        "statement": .text(max: PublicProfile.statementBytesMax),
        "link": .text(max: PublicProfile.linkBytesMax),
    ]

    static func funds(after first: ActionFields) -> ActionFields { first.then(funds) }

    static func callTerms(after first: ActionFields) -> ActionFields {
        first.then([
            "arguments": .bytes(max: Limits.Contract.inputBytesMax),
            "payments": .list(.record(funds), max: Limits.Contract.paymentsMax), "depositMax": .u64,
        ])
    }
}

extension ActionFieldType {
    static let reason = text(max: BallotCast.reasonBytesMax)
    static let committeeName = text(max: Committee.nameBytesMax)
    static let module = named("module", .choice(PausableModule.allCases.map(\.name)))

    // MARK: Accounts

    static let key = named("key", accountKey(with: [:]))
    static let signers = named(
        "signers",
        .record([
            "keys": .list(accountKey(with: ["weight": .u32]), max: Authority.keysMax),
            "threshold": .u32,
        ]))
    static let guardians = named(
        "guardians",
        .record([
            "accounts": .list(.address, max: Guardians.counts.upperBound), "needed": .u8,
            "delayMs": .u64,
        ]))

    private static func accountKey(with more: ActionFields) -> ActionFieldType {
        let kinds = AccountKey.Kind.allCases.map { kind -> Variant in
            let key: ActionFields = ["publicKey": .fixed(kind == .ed25519 ? 32 : 33)]
            return (kind.name, [UInt32(kind.rawValue)], key.then(more))
        }
        return variants(by: "kind", kinds)
    }

    // MARK: Staking

    static let profile = named(
        "profile",
        .record([
            "networkKey": .hash, "endpoint": .text(max: GenesisEntry.endpointBytesMax),
            "moniker": .text(max: GenesisEntry.monikerBytesMax),
            "website": .text(max: ValidatorProfile.websiteBytesMax),
            "contact": .text(max: ValidatorProfile.contactBytesMax),
        ]))
    static let quantity = named("quantity", .optional(.u64))
    static let origin = named("origin", .record(["validator": .address, "exitEpoch": .u64]))
    static let position = named(
        "position",
        .variants(
            by: "kind",
            [
                ("pool", [0], ["validator": .address]),
                ("lot", [1], ["validator": .address, "origin": origin]),
            ]))

    // MARK: Governance

    static let parameterValue = named(
        "parameterValue",
        .variants(
            by: "kind",
            [
                ("integer", [0], ["value": .u64]),
                ("ratio", [1], ["numerator": .u32, "denominator": .u32]),
            ]))
    static let condition = named(
        "condition",
        .variants(
            by: "type",
            [
                ("treasuryAtLeast", [0], .funds), ("heightAtMost", [1], ["height": .u64]),
                ("executed", [2], ["proposal": .u64]),
            ]))
    static let documents = named(
        "documents",
        .list(
            .record(["name": .text(max: Document.nameBytesMax), "length": .u32, "root": .hash]),
            max: Document.countMax))
    static let options = named(
        "optionList",
        .list(
            .record(["label": .text(max: ProposalOption.labelBytesMax), "actionCount": .u8]),
            max: ProposalOption.counts.upperBound))
    static let milestones = named(
        "milestones",
        .list(
            .record(
                .funds(after: ["label": .text(max: Milestone.labelBytesMax)])
                    .then(["after": .u64])),
            max: StreamSchedule.tranchesMax))

    static let schedule = named(
        "schedule",
        .variants(
            by: "kind",
            [
                ("linear", [0], ["amount": .u64, "startMs": .u64, "cliffMs": .u64, "endMs": .u64]),
                ("tranches", [1], tranches(at: "timeMs")),
                (
                    "relativeLinear", [2, 0],
                    [
                        "amount": .u64, "startAfterMs": .u64, "cliffAfterMs": .u64,
                        "endAfterMs": .u64,
                    ]
                ),
                ("relativeTranches", [2, 1], tranches(at: "afterMs")),
            ]))

    private static func tranches(at time: String) -> ActionFields {
        ["tranches": .list(.record([time: .u64, "amount": .u64]), max: StreamSchedule.tranchesMax)]
    }
}
