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
                    message: "The node at \(facts.node) has not answered for "
                        + "\(DurationText.print(max(1, seconds) * 1_000)).",
                    advice: "See why: " + Shell.command(["doctor"]))
            ]
        }
        return ofNode(facts) + ofValidator(facts) + ofMachine(facts) + ofProposals(facts)
    }

    private static func ofNode(_ facts: MonitorFacts) -> [Attention] {
        let halt = facts.status?.halt.map {
            Attention(message: printable($0.message), advice: printable($0.advice))
        }
        let missing = facts.metrics?.integer("consensus_missing_validators") ?? 0
        let absent =
            missing > 0 && facts.status?.standstill == nil
            ? [
                Attention(
                    message: "\(missing) of the validators did not vote for the last blocks. "
                        + "Without a third of the power no block comes.",
                    advice: "Who it is: " + Shell.command(["validator", "list"]))
            ] : []
        let failed = facts.checks.filter { !$0.ok && ($0.name != "halt" || halt == nil) }
        return (halt.map { [$0] } ?? []) + absent
            + failed.map {
                Attention(
                    message: printable($0.reason ?? $0.name), advice: ReadinessAdvice.of($0.name))
            }
    }

    /// Of its turns in an epoch a validator may miss less than half; this much is worth a look.
    private static let doneMin: (numerator: UInt64, denominator: UInt64) = (7, 10)
    private static let expectedMin: UInt64 = 20

    private static func ofValidator(_ facts: MonitorFacts) -> [Attention] {
        var found: [Attention] = []
        if let absence = facts.status?.validator.absence {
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
                    message: "The validator has done \(uptime.done.value) of "
                        + "\(uptime.expected.value) votes and blocks in this epoch; with less than "
                        + "half it is jailed.",
                    advice: "Look at peers, clock and disk: " + Shell.command(["doctor"])))
        }
        if facts.metrics?.integer("consensus_refused_votes_total") ?? 0 > 0 {
            found.append(
                Attention(
                    message: "The signer has refused votes since the start.",
                    advice: "Is this home from a backup? " + Shell.command(["doctor"])))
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
                    advice: "Make room: the node ends when it is full."))
        }
        if let lead = metrics.milliseconds("p2p_clock_offset_seconds"),
            lead.magnitude > ChainCheck.clockMillisecondsMax
        {
            found.append(
                Attention(
                    message: "The clock is \(lead.magnitude) ms "
                        + (lead < 0 ? "behind" : "ahead of") + " the others'.",
                    advice: "timedatectl set-ntp true"))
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

/// What helps against each failing check of `/readyz`.
enum ReadinessAdvice {
    static func of(_ check: String) -> String? {
        switch check {
        case "started": "Wait a moment."
        case "behind":
            "It fetches blocks by itself; see whether it gets on. A checkpoint that the others "
                + "have not come to either is wrong: take what `node status` prints of one that "
                + "you trust."
        case "peers": "Can others reach the port of p2p.listen? Is it open in the firewall?"
        case "finality": "Talk to the operators of who is missing."
        case "version": "Install a release that knows them, and restart the node."
        case "disk": "Make room on the disk."
        case "halt": "See what to do: " + Shell.command(["node", "status"])
        case "genesis": "Wait until then."
        default: nil
        }
    }
}
