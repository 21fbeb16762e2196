import API
import Chain
import Texts

/// One entry for each step in the history of recent proposals (RFC 4287).
struct AtomFeed {
    let source: FeedSource

    var text: String {
        let steps = source.proposals
            .flatMap { proposal in proposal.history.indices.map { (proposal, $0) } }
            .sorted {
                ($0.0.history[$0.1].height, $0.0.id, $0.1) > (
                    $1.0.history[$1.1].height, $1.0.id, $1.1
                )
            }
        let updated = steps.first.map { $0.history[$1].timeMs } ?? source.chain.genesisTime
        return """
            <?xml version="1.0" encoding="utf-8"?>
            <feed xmlns="http://www.w3.org/2005/Atom">
              <id>\(source.identifier("proposals"))</id>
              <title>\(escaped(source.name)): proposals</title>
              <updated>\(TimeText.print(updated))</updated>
              <author><name>\(escaped(source.name))</name></author>
              <link rel="self" href="\(escaped(source.origin + Routes.feed.description.path))"/>
              <link href="\(escaped(source.origin))/#/proposals"/>
            \(steps.map(entry).joined())</feed>

            """
    }

    private func entry(_ proposal: ProposalJSON, step index: Int) -> String {
        let step = proposal.history[index]
        let title = "\(headline(step)): proposal \(proposal.id), \(proposal.title)"
        var facts = ["Track: \(proposal.track.text).", step.reason]
        if step.status == .voting, let end = proposal.endsAt {
            facts.append("End of voting: \(end.text).")
        }
        return """
              <entry>
                <id>\(source.identifier(proposal.id, step.height, index))</id>
                <title>\(escaped(title))</title>
                <updated>\(step.time.text)</updated>
                <link href="\(escaped(source.link(to: proposal)))"/>
                <category term="\(step.status.text)"/>
                <summary>\(escaped(facts.filter { !$0.isEmpty }.joined(separator: " ")))</summary>
              </entry>

            """
    }

    private func headline(_ step: StepJSON) -> String {
        switch step.status.value {
        case .draft: "Open for discussion"
        case .deposit: "Awaiting a vote"
        case .voting: "Voting is open"
        case .queued: step.code == nil ? "Passed" : "Passed, execution delayed"
        case .executed, .expired, .rejected, .vetoed, .failed, .cancelled, nil:
            step.status.text.prefix(1).uppercased() + step.status.text.dropFirst()
        }
    }

    private func escaped(_ text: String) -> String {
        text.feedText(escaping: ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;"])
    }
}
