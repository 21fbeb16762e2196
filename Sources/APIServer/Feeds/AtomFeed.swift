import API
import Chain
import Texts

/// One entry for each moment of recent proposals (RFC 4287).
struct AtomFeed {
    let source: FeedSource

    var text: String {
        let entries = source.proposals.sorted { $0.id < $1.id }
            .flatMap { proposal in
                proposal.moments(at: source.now, lead: Milliseconds.day).map { (proposal, $0) }
            }
            .sorted { $0.1.time < $1.1.time }.reversed()
        let updated = entries.first?.1.time ?? source.chain.genesisTime
        return """
            <?xml version="1.0" encoding="utf-8"?>
            <feed xmlns="http://www.w3.org/2005/Atom">
              <id>\(source.identifier("proposals"))</id>
              <title>\(escaped(source.name)): proposals</title>
              <updated>\(TimeText.print(updated))</updated>
              <author><name>\(escaped(source.name))</name></author>
              <link rel="self" href="\(escaped(source.origin + Routes.feed.description.path))"/>
              <link href="\(escaped(source.origin))/#/proposals"/>
            \(entries.map(entry).joined())</feed>

            """
    }

    private func entry(_ proposal: ProposalJSON, _ moment: ProposalMoment) -> String {
        let summary = ["Track: \(proposal.track.text).", moment.details].filter { !$0.isEmpty }
        return """
              <entry>
                <id>\(source.identifier(moment.key))</id>
                <title>\(escaped("\(moment.headline), \(proposal.title)"))</title>
                <updated>\(TimeText.print(moment.time))</updated>
                <link href="\(escaped(source.link(to: proposal)))"/>
                <category term="\(moment.step?.status.text ?? moment.kind.rawValue)"/>
                <summary>\(escaped(summary.joined(separator: " ")))</summary>
              </entry>

            """
    }

    private func escaped(_ text: String) -> String {
        text.feedText(escaping: ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;"])
    }
}
