import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension GovernanceCommand {
    struct Diff: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "diff", abstract: "Show what changed between revisions of a draft.",
            discussion: "Examples:\n  althing gov diff 1\n  althing gov diff 1 --old 1 --new 2")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Option(help: "The revision to start from; 1 is the original (default: the previous one).")
        var old: UInt64?

        @Option(help: "The revision to compare it with (default: the latest).")
        var new: UInt64?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let proposal = try await client.get(Routes.proposal, id).value
            let count = proposal.revisions?.count.value ?? 1
            guard count > 1 || old ?? 1 != 1 || new ?? 1 != 1 else {
                return options.output.show(JSON.object(["diff": .array([])]), id: "1") {
                    [.sentence("proposal \(id) has not been revised")]
                }
            }
            let all = try await client.revisions(of: proposal, chain)
            let new = try revision(new ?? count, in: all, of: count)
            let old = try revision(old ?? max(new.number.value - 1, 1), in: all, of: count)
            var view = ProposalView(chain, home: options.home)
            view.interfaces = await client.interfaces(for: old.actions + new.actions)
            view.book = try await view.book.adding(
                in: old.actions + new.actions, view.interfaces, client)
            let diff = LineDiff.lines(
                from: lines(of: old, view.text), to: lines(of: new, view.text))
            let json = JSON.object([
                "old": JSON(sent: old), "new": JSON(sent: new), "diff": JSON(sent: diff),
            ])
            options.output.show(json, id: String(new.number.value)) {
                let same =
                    old.contentHash == new.contentHash
                    ? "no changes" : "only invisible characters or guards differ; see -o json"
                let heading = zip(["---", "+++"], [old, new]).map {
                    "\($0) revision \($1.number.value) of \(count), \(WhenText.time($1.timeMs))"
                }
                return (heading + (diff.isEmpty ? [same] : diff)).map(Line.text)
            }
        }

        private func revision(_ number: UInt64, in all: [RevisionJSON], of count: UInt64) throws
            -> RevisionJSON
        {
            if let found = all.first(where: { $0.number.value == number }) { return found }
            guard number > 0, number <= count else {
                throw CommandError(
                    "revision.not_found", "proposal \(id) has no revision \(number)",
                    hint: "revision 1 is the original, and \(count) is the latest", exit: .notFound)
            }
            throw CommandError(
                "revision.missing", "this node has \(all.count) of \(count) revisions",
                hint: "it may have joined from a snapshot; try another --node", exit: .notFound)
        }

        private func lines(of revision: RevisionJSON, _ text: ActionText) -> [String] {
            var lines = [Line.field("title", printable(revision.title)), .quote(revision.body)]
            let options = revision.options.map(\.value)
            for (index, actions) in options.split(revision.actions).enumerated() {
                if !options.isEmpty {
                    lines.append(.field("option", printable(options[index].label)))
                }
                lines += actions.map { .field("action", text.action($0)) }
            }
            lines += revision.conditions.map { .field("only if", text.condition($0)) }
            lines += revision.documents.map {
                .cells("document", [printable($0.name), "\($0.length) bytes", "\($0.root)"])
            }
            // No line's layout may depend on another, or an unchanged line would differ.
            return lines.flatMap { Renderer().render([$0], after: [.field("document", "")]) }
                .map { String($0.trimmingPrefix("  ")) }
        }
    }
}
