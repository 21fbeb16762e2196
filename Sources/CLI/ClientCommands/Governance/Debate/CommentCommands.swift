import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension GovernanceCommand {
    struct Comment: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "comment", abstract: "Post a public, permanent comment on a proposal.",
            discussion: """
                Examples:
                  althing gov comment 1 "Why not 300?" --from bob
                  althing gov comment 1 "Agreed." --reply-to 1 --from alice
                """)

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Argument(help: "Plain text, at most 4,096 bytes.")
        var text: String?

        @Option(help: "A file with the text; - is standard input.")
        var file: String?

        @Option(help: "The number of the comment that you answer.")
        var replyTo: UInt64?

        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard (text == nil) != (file == nil) else {
                throw ValidationError("pass either the text or --file")
            }
        }

        func run() async throws {
            let text = try text ?? GivenText.read(fileOrInput: file ?? "", missing: "file.read")
            guard !text.allSatisfy(\.isWhitespace) else {
                throw CommandError("gov.comment_empty", "the comment is empty", exit: .usage)
            }
            guard text.utf8.count <= CommentPost.textBytesMax else {
                throw CommandError(
                    "comment.too_long",
                    "a comment is limited to \(CommentPost.textBytesMax) bytes, but this one has "
                        + "\(text.utf8.count)", hint: "shorten it, or post it in parts",
                    exit: .usage)
            }
            let builder = try await TransactionBuilder(options)
            let proposal = try await builder.client.get(Routes.proposal, id).value
            let post = CommentPost(
                proposal: ProposalID(id), contentHash: proposal.contentHash, replyTo: replyTo,
                text: text)
            let charge = CommentPost.charge(forBytes: text.utf8.count, builder.chain.parameters)
            let results = try await builder.send(
                [.community(.comment(post))],
                summary: (replyTo.map { "reply to comment \($0)" } ?? "comment")
                    + " on proposal \(id): \(printable(proposal.title))",
                effects: [
                    .quote(text), .field("charge", "\(builder.chain.text(charge)) to the treasury"),
                ])
            for case .commentPosted(_, let number, _, _) in results.flatMap(\.events) {
                options.note("posted comment \(number.value)")
            }
        }
    }

    struct Comments: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "comments", abstract: "Read a proposal's comments and voters' reasons.",
            discussion: """
                Comments are checked against the hash in the proposal's record.

                Example:
                  althing gov comments 1
                """)

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Option(help: "The maximum number of comments (the latest), and of ballots to search.")
        var limit = 1_000

        @OptionGroup var options: ClientOptions

        func validate() throws {
            guard limit > 0 else { throw ValidationError("--limit must be at least 1") }
        }

        func run() async throws {
            let (client, chain) = try await options.connect()
            let proposal = try await client.get(Routes.proposal, id).value
            let comments = try await client.comments(on: proposal, limit: limit, chain)

            let ballots = try await client.ballots(on: proposal, limit: limit).map(\.value)
            let thread = CommentThread(
                count: proposal.comments?.count ?? 0, items: comments,
                reasons: ballots.filter { !$0.reason.isEmpty })
            let authors = comments.map(\.author) + thread.reasons.map(\.voter)
            let names = await options.names(in: authors + proposal.candidates, client, chain)
            options.output.show(JSON(sent: thread), id: String(comments.count)) {
                thread.lines(of: proposal, ProposalView(chain, names))
                    + [.sentence(thread.summary(isLimited: comments.count >= limit))]
            }
            if proposal.tally.ballots.value > limit {
                Console.note("only \(limit) ballots were searched for reasons; raise --limit")
            }
        }
    }
}
