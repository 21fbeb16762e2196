import API
import Chain
import CommandSupport
import Terminal

/// Verified comments, interleaved with the reasons that voters gave.
struct CommentThread: Encodable {
    /// Of all comments on the chain, including those that are not in `items`.
    let count: Number
    let items: [CommentJSON]
    let reasons: [BallotJSON]

    func lines(of proposal: ProposalJSON, _ view: ProposalView) -> [Line] {
        let comments = threads.map { thread in
            (thread[0].height, thread.flatMap { lines(of: $0, on: proposal, view) })
        }
        let votes = reasons.map { ballot in
            let answer = RepresentationText(chain: view.chain, names: view.names).answer(
                ballot, proposal.ballotLabels)
            let heading =
                "\(view.names.long(ballot.voter.text)) voted \(answer) with "
                + view.chain.text(ballot.power)
            return (ballot.height, [Line.text(heading), .quote(ballot.reason), .gap])
        }
        return (comments + votes).sorted { $0.0 < $1.0 }.flatMap(\.1)
    }

    func summary(isLimited: Bool) -> String {
        guard count.value > 0 else { return "no comments" }
        let part = "\(items.count) of \(count.value) comments"
        let hidden = items.count { $0.text == nil }
        guard hidden == 0 else { return part + ", \(hidden) of them hidden; try another --node" }
        if items.count == count.value {
            return part + ", complete and verified by the proposal's hash"
        }
        return part + (isLimited ? " shown; raise --limit" : " available; try another --node")
    }

    /// Each comment whose parent is not shown, followed by all replies below it.
    private var threads: [[CommentJSON]] {
        var (threads, indices) = ([[CommentJSON]](), [UInt64: Int]())
        for comment in items.sorted(by: { $0.number.value < $1.number.value }) {
            let index = comment.replyTo.flatMap { indices[$0.value] } ?? threads.count
            if index == threads.count { threads.append([]) }
            threads[index].append(comment)
            indices[comment.number.value] = index
        }
        return threads
    }

    private func lines(of comment: CommentJSON, on proposal: ProposalJSON, _ view: ProposalView)
        -> [Line]
    {
        let facts = [
            WhenText.time(comment.timeMs), "reported stake " + view.chain.text(comment.stake),
            comment.author == proposal.proposer ? "proposer" : nil,
            comment.replyTo.map { "reply to #\($0.value)" },
            comment.contentHash == proposal.contentHash ? nil : "on an older revision",
        ]
        return [
            .title("#\(comment.number.value) \(view.names.long(comment.author.text))"),
            .text("  " + facts.compactMap(\.self).joined(separator: ", ")),
            comment.text.map { .quote($0) } ?? .text("  hidden by this node's operator"), .gap,
        ]
    }
}
