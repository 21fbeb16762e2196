import API
import Chain
import Texts

/// One entry for each moment of recent proposals, motions and terms (RFC 4287).
struct AtomFeed {
    private struct Entry {
        let key: String
        let time: Timestamp
        let title: String
        let summary: String
        let category: String
        let path: String
    }

    let source: FeedSource

    var text: String {
        let entries =
            (source.proposals.sorted { $0.id < $1.id }.flatMap(entries) + committeeEntries)
            .sorted { $0.time < $1.time }.reversed()
        let query = source.account.map { "?account=" + $0.text } ?? ""
        let address = source.origin + Routes.feed.description.path + query
        let subject = source.account == nil ? "proposals" : "proposals and motions"
        let updated = entries.first?.time ?? source.chain.genesisTime
        return """
            <?xml version="1.0" encoding="utf-8"?>
            <feed xmlns="http://www.w3.org/2005/Atom">
              <id>\(source.identifier(source.account?.text ?? "proposals"))</id>
              <title>\(escaped(source.name)): \(subject)</title>
              <updated>\(TimeText.print(updated))</updated>
              <author><name>\(escaped(source.name))</name></author>
              <link rel="self" href="\(escaped(address))"/>
              <link href="\(escaped(source.origin))/#/proposals"/>
            \(entries.map(element).joined())</feed>

            """
    }

    private func entries(of proposal: ProposalJSON) -> [Entry] {
        proposal.moments(at: source.now, lead: Milliseconds.day).map { moment in
            let summary = ["Track: \(proposal.track.text).", moment.details].filter { !$0.isEmpty }
            return Entry(
                key: moment.key, time: moment.time, title: "\(moment.headline), \(proposal.title)",
                summary: summary.joined(separator: " "),
                category: moment.step?.status.text ?? moment.kind.rawValue,
                path: "proposals/\(proposal.id)")
        }
    }

    private var committeeEntries: [Entry] {
        var moments = source.elected.compactMap(\.termReminder).filter { $0.due <= source.now }
        moments += source.waiting.moments(at: source.now)
        for (motion, opened) in source.motions {
            moments.append(("motion:\(motion.id)", opened, motion.opening))
            guard let end = motion.endedAtMs else { continue }
            let ending = CommitteeMoment.ending(
                motion.id, of: motion.committee, title: motion.title, as: motion.status)
            moments.append(("motion:\(motion.id):end", end, ending))
        }
        return moments.map { key, time, moment in
            Entry(
                key: key, time: time,
                title: moment.headline + (moment.title.map { ", " + $0 } ?? ""),
                summary: moment.details, category: moment.kind.rawValue, path: moment.path)
        }
    }

    private func element(_ entry: Entry) -> String {
        """
          <entry>
            <id>\(source.identifier(entry.key))</id>
            <title>\(escaped(entry.title))</title>
            <updated>\(TimeText.print(entry.time))</updated>
            <link href="\(escaped(source.link(to: entry.path)))"/>
            <category term="\(entry.category)"/>
            <summary>\(escaped(entry.summary))</summary>
          </entry>

        """
    }

    private func escaped(_ text: String) -> String {
        text.feedText(escaping: ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;"])
    }
}
