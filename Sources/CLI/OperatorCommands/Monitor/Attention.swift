import API
import Chain
import Terminal
import Texts

/// Something that a person should look at, with what to do about it.
struct Attention: Equatable, Sendable {
    let message: String
    let advice: String?

    /// The most urgent first.
    static func list(_ facts: MonitorFacts, now: Timestamp) -> [Attention] {
        if let since = facts.silentSince {
            let seconds = now.lowered(by: since.value).value / 1_000
            return [
                Attention(
                    message: "The node at \(facts.node) has not responded for "
                        + "\(DurationText.print(max(1, seconds) * 1_000)).",
                    advice: "Diagnose it: " + Shell.command(["doctor"]))
            ]
        }
        return ofNode(facts) + ofValidator(facts) + ofMachine(facts) + ofProposals(facts)
    }

    private static func ofNode(_ facts: MonitorFacts) -> [Attention] {
        let missing = facts.metrics?.integer("consensus_missing_validators") ?? 0
        let absent =
            missing > 0 && facts.status?.standstill == nil
            ? [
                Attention(
                    message: "\(missing) of the validators missed recent blocks. The chain stalls "
                        + "if a third of the voting power is offline.",
                    advice: "List them: " + Shell.command(["validator", "list"]))
            ] : []
        return facts.problems.map {
            Attention(message: printable($0.message), advice: printable($0.advice))
        } + absent
    }

    /// Of its turns in an epoch a validator may miss less than half; this much is worth a look.
    private static let doneMin: (numerator: UInt64, denominator: UInt64) = (7, 10)
    private static let expectedMin: UInt64 = 20

    private static func ofValidator(_ facts: MonitorFacts) -> [Attention] {
        var found: [Attention] = []
        if let absence = facts.status?.validator.absence,
            !facts.problems.contains(where: { $0.message.contains(absence.message) })
        {
            found.append(
                Attention(
                    message: "The validator is not elected: \(printable(absence.message)).",
                    advice: absence.advice.map(printable)))
        }
        if let uptime = facts.ownValidator?.uptime, uptime.expected.value >= expectedMin,
            uptime.done.value * doneMin.denominator < uptime.expected.value * doneMin.numerator
        {
            found.append(
                Attention(
                    message: "The validator delivered \(uptime.done.value) of "
                        + "\(uptime.expected.value) expected votes and blocks in this epoch. "
                        + "Below half, it will be jailed.",
                    advice: "Check peers, clock and disk: " + Shell.command(["doctor"])))
        }
        if facts.metrics?.integer("consensus_refused_votes_total") ?? 0 > 0 {
            found.append(
                Attention(
                    message: "The signer has refused to sign votes since the node started.",
                    advice: "Was this home restored from a backup? " + Shell.command(["doctor"])))
        }
        return found
    }

    private static let diskBytesMin: Int64 = 2 << 30

    private static func ofMachine(_ facts: MonitorFacts) -> [Attention] {
        guard let metrics = facts.metrics else { return [] }
        var found: [Attention] = []
        if let free = metrics.integer("node_disk_free_bytes"), free < diskBytesMin {
            found.append(
                Attention(
                    message: "The disk has \(free >> 20) MiB left.",
                    advice: "Free some disk space: the node stops when the disk is full."))
        }
        return found
    }

    private static func ofProposals(_ facts: MonitorFacts) -> [Attention] {
        facts.proposals.filter { $0.isAnswered == false }.map { proposal in
            let id = String(proposal.content.id.value)
            let title = printable(proposal.content.title)
            return Attention(
                message: "You have not voted on proposal \(id), \(title).",
                advice: Shell.command(
                    ["gov", "vote", id, "yes"] + (facts.voter.map { ["--from", $0] } ?? [])))
        }
    }
}
