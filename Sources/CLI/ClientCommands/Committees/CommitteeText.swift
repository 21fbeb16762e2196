import API
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

/// Committees and motions as a terminal shows them.
struct CommitteeText {
    private static let tasksMax = 20

    let chain: ChainInfo
    let names: NameBook

    func lines(_ committee: CommitteeJSON) -> [Line] {
        var lines = [
            Line.field("committee", committee.markedName),
            .field("threshold", "\(committee.threshold) of \(committee.members.count)"),
        ]
        lines += committee.members.map {
            Line.field(
                "member", names.long($0.account.text) + ($0.active ? "" : ", has not acted yet"))
        }
        if let creator = committee.creator, let deposit = committee.deposit {
            lines.append(
                .field("creator", "\(names.short(creator.text)), deposit \(chain.text(deposit))"))
        } else {
            let term = committee.termEndMs.map { "until \(WhenText.print(at: $0))" }
            let tracks = ["people"] + committee.tracks.map(\.text).filter { $0 != "people" }
            if let seats = committee.seats {
                let kind = committee.appointed == true ? "appointment" : "election"
                lines.append(.field("seats", "\(seats), filled by \(kind)"))
            }
            lines += [
                Line.field("term", term ?? "unlimited"),
                .field(
                    "tracks",
                    "a proposal to change its members must meet the voting rules of: "
                        + printable(tracks.joined(separator: ", "))),
            ]
            lines += delayText(committee).map { [Line.field("delay", $0)] } ?? []
        }
        if committee.frozen {
            lines.append(.warning("it has fewer members than its threshold", label: "FROZEN"))
        }
        if !committee.elected, committee.members.count == committee.threshold {
            lines.append(
                .warning("the loss of one member freezes its funds permanently", label: "AT RISK"))
        }
        if committee.termEnded {
            lines.append(.warning("it cannot act until it is seated again", label: "ENDED"))
        }
        if let end = committee.suspendedUntilMs {
            let text = "until \(WhenText.print(at: end)), or until it is seated again"
            lines.append(.warning(text, label: "SUSPENDED"))
        }
        return lines + [
            Line.field("motions", committee.queue.isEmpty ? "none open" : committee.queue.listed)
        ]
    }

    private func delayText(_ committee: CommitteeJSON) -> String? {
        guard let delay = committee.delay?.value, delay > 0 else { return nil }
        return "approved motions wait \(DurationText.print(delay)), so that holders can object"
    }

    func lines(_ motion: MotionJSON, _ dryRun: MotionDryRunJSON? = nil) -> [Line] {
        func list(_ members: [AddressJSON]) -> String {
            members.map { names.short($0.text) }.joined(separator: ", ")
        }
        let rows: KeyValuePairs<String, String> = [
            "committee": names.long(motion.committee.text),
            "author": names.short(motion.author.text),
            "status": motion.isApproved ? motion.statusText(dryRun) : motion.statusText,
            "approvals": motion.approvalsText,
            "approved by": list(motion.approvals), "rejected by": list(motion.rejections),
            motion.isApproved ? "not voted" : "awaiting": list(motion.awaiting),
            motion.wait == nil ? "expires" : "run by": motion.status == .open
                && motion.wait?.heldBy == nil
                ? WhenText.print(at: motion.wait?.lapseMs ?? motion.expiresMs) : "",
            "ended": motion.endedHeight.map {
                "\(WhenText.print(at: motion.endedAtMs)), at height \($0)"
            } ?? "",
            "content": motion.contentHash.hex,
            "unverified": motion.unverified == true
                ? "a peer supplied this record, and the chain has no hash of it" : "",
            "actions": motion.actions == nil ? "missing from this node's archive" : "",
        ]
        return [.title("motion \(motion.id) “\(printable(motion.title))”")]
            + rows.filter { !$1.isEmpty }.map { .field($0, $1) }
    }

    /// For `account show`: a committee's members, or a member's committees and open motions.
    static func lines(
        of account: AccountJSON, _ names: NameBook, _ client: Client, _ chain: ChainInfo
    )
        async throws -> [Line]
    {
        guard chain.revision.hasCommittees else { return [] }
        let own = account.address
        if account.isCommittee {
            guard let committee = try await client.find(Routes.committee, own.text) else {
                return [
                    .warning(
                        "this committee can no longer act or receive transfers", label: "DISSOLVED")
                ]
            }
            let names = await names.adding(in: committee, client, chain)
            return Self(chain: chain, names: names).lines(committee)
        }
        let seats = try await client.list(
            Routes.committees, query: [("member", own.text)], limit: tasksMax
        )
        .filter { $0.members.contains { $0.account == own && $0.active } }.map(\.address.text)
        guard !seats.isEmpty else { return [] }
        let names = await names.adding(in: seats, client, chain)
        let motions = try await client.list(Routes.accountMotions, own.text, limit: tasksMax + 1)
        var lines = seats.map { Line.field("member of", names.short($0)) }
        let tasks = motions.prefix(tasksMax).map(\.value)
        let outlooks = await client.outlooks(of: tasks.filter(\.isApproved))
        for motion in tasks {
            let dryRun = outlooks[motion.id]
            let isAwaited = motion.awaiting.contains(own) && !motion.isApproved
            let subject =
                "\(motion.id) “\(printable(motion.title))” of \(names.short(motion.committee.text))"
            let state = isAwaited ? "awaits this member's vote" : motion.statusText(dryRun)
            lines.append(.field("motion", "\(subject): \(state)"))
        }
        if motions.count > tasksMax {
            lines.append(.more("`committee queue` lists the older ones"))
        }
        return lines
    }
}

extension Client {
    /// The node's dry runs, as far as it makes them.
    func outlooks(of motions: [MotionJSON]) async -> [MotionID: MotionDryRunJSON] {
        var outlooks: [MotionID: MotionDryRunJSON] = [:]
        for motion in motions {
            outlooks[motion.id] = try? await unverified(
                Routes.motionDryRun, motion.id, query: motion.dryRunQuery
            ).marked.value
        }
        return outlooks
    }
}

extension CommitteeJSON {
    var markedName: String {
        elected ? "\(printable(name)) (elected)" : "\"\(printable(name))\" (self-declared)"
    }

    /// The dry run adds a warning if the committee would freeze.
    var resignationWarnings: [String] {
        queue.isEmpty ? [] : ["this voids the open motions: \(queue.listed)"]
    }
}

extension MotionJSON {
    var isApproved: Bool { approvals.count >= threshold.map(Int.init) ?? .max }

    /// Reviews show the wait separately, so their dry run skips it.
    var dryRunQuery: [(String, String)] { due == nil ? [] : [("afterWait", "1")] }

    /// Whether it has enough approvals, but needs one again to start its wait.
    var needsWait: Bool { isApproved && delay != nil && wait == nil }

    var statusText: String {
        if isReady { return "ready to execute" }
        if let wait, let hold = wait.heldBy {
            // An older suspension may end before this motion's wait does.
            let isCovered = wait.ended || wait.suspension == hold
            return "held by proposal \(hold)"
                + (isCovered ? "" : "; object by \(WhenText.print(at: wait.endMs))")
        }
        if let wait, !wait.ended { return "waiting until \(WhenText.print(at: wait.endMs))" }
        return needsWait ? "in need of a new wait; approve it again" : printable(status.text)
    }

    func statusText(_ dryRun: MotionDryRunJSON?) -> String {
        guard status == .open, let dryRun else {
            return statusText + (unverified == true ? " (unverified)" : "")
        }
        if dryRun.first.deadline?.passed == true { return "cannot succeed" }
        return dryRun.second.code == "ok" ? statusText : "would fail now"
    }

    var approvalsText: String { "\(approvals.count)" + (threshold.map { " of \($0)" } ?? "") }
}

extension [MotionID] {
    var listed: String { map(\.description).joined(separator: ", ") }
}
