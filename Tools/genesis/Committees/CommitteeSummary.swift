import Chain
import Cryptography
import Ledger
import Terminal
import Texts

/// What founders must review about a committee in the genesis.
struct CommitteeSummary {
    private let entry: Appointment
    private let genesis: Genesis

    init(_ entry: Appointment, in genesis: Genesis) {
        self.entry = entry
        self.genesis = genesis
    }

    /// Its balance, stake and vesting tokens.
    var funds: Amount {
        let address = entry.committee
        return genesis.allocations.filter { $0.owner == address }.map(\.amount).clampedSum
    }

    /// A vote on its members takes the strictest rules of these.
    private var tracks: [Track] {
        [.people, genesis.track(ofCommitteeFunds: funds)].compactMap(\.self)
    }

    private var vote: TrackRow {
        tracks.map(genesis.parameters.row).reduce(genesis.parameters.row(.people)) {
            $0.strictest($1)
        }
    }

    private var quorum: String {
        PercentText.print(UInt64(vote.quorum.numerator), of: UInt64(vote.quorum.denominator))
    }

    private var termEnd: String? {
        entry.term == 0 ? nil : TimeText.print(genesis.time.advanced(by: entry.term))
    }

    var lines: [Line] {
        let roster = entry.roster
        let term = termEnd.map { "\(DurationText.print(entry.term)), until \($0)" }
        let approvals = "\(roster.threshold) of \(roster.members.count) must approve"
        let rules = tracks.map(\.name).joined(separator: " and ")
        return [
            .field("committee", "\(entry.name): \(approvals)"), .more(text(entry.committee)),
            .field("term", term ?? "unlimited"), .field("funds", genesis.print(funds)),
            .field("election", "quorum \(quorum) (\(rules))"),
        ] + roster.members.map { .field("member", text($0)) }
    }

    var json: JSON {
        .object([
            .init("name", .string(entry.name)), .init("address", .string(text(entry.committee))),
            .init("members", .array(entry.roster.members.map { .string(text($0)) })),
            .init("threshold", .number(entry.roster.threshold)),
            .init("termEnd", termEnd.map(JSON.string) ?? .null),
            .init("funds", .string("\(funds.value)")),
            .init("tracks", .array(tracks.map { .string($0.name) })),
        ])
    }

    var warnings: [String] {
        var lines = entry.roster.members.filter { member in
            !genesis.accounts.contains { $0.address == member && !$0.balances.isEmpty }
        }.map { "\(text($0)) has no tokens for fees; check the address, and give it a balance" }
        if vote.quorum != genesis.parameters.row(.people).quorum {
            lines.append(
                "its funds permanently raise the quorum for replacing its members to \(quorum)")
        }
        let waits = [genesis.parameters.warmUp, genesis.parameters.warmUp, vote.period, vote.delay]
        let earliest = UInt64(clamping: waits.map { UInt128($0) }.reduce(0, +))
        if entry.term > 0, entry.term < earliest {
            lines.append(
                "its term ends before a vote can seat it again, which takes at least "
                    + DurationText.print(earliest))
        }
        return lines.map { "committee \(entry.name): \($0)" }
    }

    private func text(_ address: Address) -> String { address.text(prefix: genesis.prefix) }
}

extension Genesis {
    var committeeSummaries: [CommitteeSummary] { committees.map { CommitteeSummary($0, in: self) } }
}
