import Chain
import Cryptography
import Terminal
import Texts

// The `vesting`, `invitations`, `committees` and `community` fields of a genesis file.
extension StrictReader {
    mutating func vesting(_ json: JSON?, prefix: String?) -> [GenesisVesting] {
        items(of: json, at: "vesting", limit: GenesisVesting.countMax).compactMap { item in
            let fields = fields(
                of: item.value, at: item.path, required: ["recipient", "amount", "over"],
                optional: ["cliff", "staked"])
            let recipient = address(
                fields["recipient"], at: item.path + ".recipient", prefix: prefix)
            let amounts = ["amount", "staked"].map { amount(fields[$0], at: "\(item.path).\($0)") }
            let spans = ["over", "cliff"].map { name in
                string(fields[name], at: "\(item.path).\(name)", expected: "a duration like 365d") {
                    try? DurationText.parse($0)
                }
            }
            guard let recipient, let total = amounts[0], let over = spans[0] else { return nil }
            return GenesisVesting(
                VestingPlan(recipient: recipient, amount: total, cliff: spans[1] ?? 0, over: over),
                staked: amounts[1] ?? .zero)
        }
    }

    mutating func invitations(_ json: JSON?) -> [GenesisInvitation] {
        items(of: json, at: "invitations", limit: Genesis.accountsMax).compactMap { item in
            let fields = fields(
                of: item.value, at: item.path, required: ["key", "amount", "lifetime"])
            let key = key(fields["key"], at: item.path + ".key")
            let amount = amount(fields["amount"], at: item.path + ".amount")
            let lifetime = string(
                fields["lifetime"], at: item.path + ".lifetime", expected: "a duration like 90d"
            ) { try? DurationText.parse($0) }
            guard let key, let amount, let lifetime else { return nil }
            return GenesisInvitation(key: key, amount: amount, lifetime: lifetime)
        }
    }

    mutating func committees(_ json: JSON?, prefix: String?) -> [Appointment] {
        items(of: json, at: "committees", limit: Genesis.committeesMax).compactMap { item in
            let fields = fields(
                of: item.value, at: item.path, required: ["name", "members", "threshold"],
                optional: ["term"])
            let name = text(
                fields["name"], at: item.path + ".name", bytesMax: Committee.nameBytesMax)
            let members = items(
                of: fields["members"], at: item.path + ".members", limit: Roster.membersMax
            ).compactMap { address($0.value, at: $0.path, prefix: prefix) }
            let threshold = number(
                fields["threshold"], at: item.path + ".threshold", in: 1...UInt64(Roster.membersMax)
            )
            let term = string(
                fields["term"], at: item.path + ".term",
                expected: "a duration like 365d; omit the field for an unlimited term"
            ) { text in (try? DurationText.parse(text)).flatMap { $0 > 0 ? $0 : nil } }
            guard let name, let threshold else { return nil }
            return Appointment(
                name: name, roster: Roster(members, threshold: UInt8(threshold)), term: term ?? 0)
        }
    }

    mutating func community(_ json: JSON?) -> PublicProfile {
        guard let json else { return PublicProfile() }
        let names = ["name", "statement", "link"]
        let fields = fields(of: json, at: "community", required: [], optional: names)
        let texts = names.map {
            optionalText(
                fields[$0], at: "community.\($0)", bytesMax: PublicProfile.statementBytesMax)
                ?? ""
        }
        return PublicProfile(name: texts[0], statement: texts[1], link: texts[2])
    }
}

extension GenesisVesting {
    func json(prefix: String) -> JSON {
        .object([
            "recipient": .string(plan.recipient.text(prefix: prefix)),
            "amount": .string("\(plan.amount.value)"), "staked": .string("\(staked.value)"),
            "cliff": .string(DurationText.print(plan.cliff)),
            "over": .string(DurationText.print(plan.over)),
        ])
    }
}

extension GenesisInvitation {
    var json: JSON {
        .object([
            "key": .string(key.hex), "amount": .string("\(amount.value)"),
            "lifetime": .string(DurationText.print(lifetime)),
        ])
    }
}

extension Appointment {
    func json(prefix: String) -> JSON {
        .object([
            "name": .string(name),
            "members": .array(roster.members.map { .string($0.text(prefix: prefix)) }),
            "threshold": .number(roster.threshold),
            "term": term == 0 ? nil : .string(DurationText.print(term)),
        ])
    }
}

extension PublicProfile {
    var json: JSON {
        .object(["name": .string(name), "statement": .string(statement), "link": .string(link)])
    }

    public func check() throws(CommandError) {
        guard let (field, rule) = problem else { return }
        throw CommandError("account.profile", "the \(field) \(rule)", exit: .usage)
    }
}

extension Genesis {
    func requireCommunityFeatures() throws(CommandError) {
        guard !revision.hasCommunityFeatures else { return }
        throw CommandError(
            "tx.needs_version",
            "vesting and profiles need protocol version \(Revision.three.name); this draft has "
                + revision.name, exit: .refused)
    }
}
